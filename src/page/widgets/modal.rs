//! The modal dialog component.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::buttons::icon_button;
use crate::browser::host::{close_dialog, open_dialog};
use crate::browser::icon;
use crate::phrase;
use crate::state::{Change, use_page};

#[derive(PartialEq, Properties)]
pub(crate) struct ModalProps {
    pub title: &'static str,
    /// Whether a click on the backdrop leaves the dialog open, to protect typed input.
    pub is_sticky: bool,
    pub children: Html,
}

/// A native `<dialog>`, for which the browser traps the focus and handles Escape.
#[component]
pub(crate) fn Modal(props: &ModalProps) -> Html {
    let page = &use_page();
    let ModalProps { title, is_sticky, .. } = *props;
    let node = use_node_ref();
    let was_backdrop_pressed = use_mut_ref(|| false);
    use_open_dialog(&node);

    // A text selection that ends on the backdrop must not count as a click on it.
    let onmousedown = {
        let was_backdrop_pressed = was_backdrop_pressed.clone();
        Callback::from(move |event: MouseEvent| *was_backdrop_pressed.borrow_mut() = is_on_backdrop(&event))
    };
    let onclick = page.callback(move |page, event: MouseEvent| {
        let began_on_backdrop = was_backdrop_pressed.take();
        if began_on_backdrop && is_on_backdrop(&event) && !is_sticky {
            page.dispatch(Change::CloseDialog);
        }
    });
    // Close on `cancel`, because `close` fires later, when another key press may already have opened a new dialog.
    // Check the target, because a file input's `cancel` event also bubbles here.
    let oncancel = page.callback(|page, event: Event| {
        if event.target_dyn_into::<HtmlDialogElement>().is_some() {
            page.dispatch(Change::CloseDialog);
        }
    });
    let onclose = page.callback(|page, _: Event| page.dispatch(Change::CloseDialog));

    html! {
        <dialog ref={node} aria-label={title} {onmousedown} {onclick} {oncancel} {onclose}>
            <div class="head">
                <h2>{ title }</h2>
                { icon_button(icon::CROSS, page.lang.text(phrase::PageClose), page.on_click(Change::CloseDialog)) }
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// Opens the `<dialog>` on mount, and closes it on unmount.
#[hook]
fn use_open_dialog(node: &NodeRef) {
    let node = node.clone();
    use_effect_with((), move |()| {
        let dialog = node.cast::<HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            open_dialog(dialog);
        }

        move || {
            if let Some(dialog) = &dialog {
                close_dialog(dialog);
            }
        }
    });
}

/// Whether the event occurred on the dialog's backdrop.
fn is_on_backdrop(event: &MouseEvent) -> bool {
    let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>() else {
        return false;
    };
    let bounds = dialog.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    let is_inside = (bounds.left()..bounds.right()).contains(&x) && (bounds.top()..bounds.bottom()).contains(&y);
    !is_inside
}
