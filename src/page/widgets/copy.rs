//! Buttons that copy text, and show whether the browser allowed it.

use monscope_core::text::Phrase;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::write_to_clipboard;
use crate::phrase;
use crate::state::use_page;

pub(crate) struct CopyHandle {
    /// Whether the last copy succeeded. `None` before a copy, and after a successful copy of another text.
    pub was_copied: Option<bool>,
    pub copy: Callback<()>,
    reset: Callback<FocusEvent>,
}

#[hook]
pub fn use_copy(text: AttrValue) -> CopyHandle {
    // The text of the last attempt, and whether it succeeded.
    let result = use_state(|| None::<(AttrValue, bool)>);

    let was_copied = match &*result {
        Some((copied_text, true)) if *copied_text != text => None,
        Some((_, was_copied)) => Some(*was_copied),
        None => None,
    };

    let setter = result.setter();
    let copy = Callback::from(move |()| {
        let text = text.clone();
        let setter = setter.clone();
        spawn_local(async move {
            let was_copied = write_to_clipboard(&text).await;
            setter.set(Some((text, was_copied)));
        });
    });
    let reset = Callback::from(move |_| result.set(None));

    CopyHandle { was_copied, copy, reset }
}

#[derive(PartialEq, Properties)]
pub(crate) struct CopyButtonProps {
    pub text: AttrValue,
    pub label: Phrase,
    #[prop_or_default]
    pub class: &'static str,
}

/// A button whose label shows the result.
#[component]
pub(crate) fn CopyButton(props: &CopyButtonProps) -> Html {
    let lang = use_page().lang;
    let CopyHandle { was_copied, copy, reset } = use_copy(props.text.clone());

    let label = match was_copied {
        Some(true) => phrase::CephCopied,
        Some(false) => phrase::CaseCopyFailed,
        None => props.label,
    };
    html! {
        <button type="button" class={classes!("copy", props.class)} data-label={lang.text(props.label)}
            onblur={reset} onclick={copy.reform(|_| ())}>
            <span>{ lang.text(label) }</span>
        </button>
    }
}

/// Renders a shell command with a Copy button.
pub(crate) fn copyable_command(command: &str, label: Phrase) -> Html {
    html! {
        <div class="command">
            <code>{ command }</code>
            <CopyButton text={command.to_owned()} {label} class="link" />
        </div>
    }
}
