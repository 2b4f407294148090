//! Lets a browser's translator change the texts that a student must read.
//!
//! A translator replaces text nodes. yew would then update a node that is no longer shown, or panic when it inserts
//! before one. So an element's root has `translate="no"`, and only [`translatable`] may make an exception.
//! `exposeTranslatableTexts` in `www/element/loader.js` moves the root's attribute off the ancestors of these texts.

use yew::prelude::*;

/// Renders `content` in an element that is replaced, not updated, whenever the text or the structure changes.
///
/// A component in `content` needs a key that identifies its text, and must not update that text itself. Firefox does
/// not translate `content` if an ancestor has text of its own, so put such text in an element.
pub(crate) fn translatable(content: impl Into<Html>) -> Html {
    let content = content.into();
    let mut key = String::new();
    push_outline(&mut key, &content);
    html! {
        <>
            // Google's translator also knows the class.
            <span {key} class="translate" translate="yes">{ content }</span>
            // Without an excluded child, Firefox would translate the parent as a whole, and could replace the span.
            <template translate="no" />
        </>
    }
}

/// Appends everything about `node` except its attributes and listeners, which yew can update safely.
fn push_outline(outline: &mut String, node: &Html) {
    outline.push('<');
    if let Some(key) = node.key() {
        outline.push_str(key);
    }
    match node {
        Html::VText(text) => outline.push_str(&text.text),
        Html::VTag(tag) => {
            outline.push_str(tag.tag());
            if let Some(children) = tag.children() {
                push_outline(outline, children);
            }
        }
        Html::VList(children) => {
            for child in children.iter() {
                push_outline(outline, child);
            }
        }
        _ => {}
    }
    outline.push('>');
}
