//! The modal dialog component.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::buttons::icon_button;
use crate::page::browser::icon;
use crate::page::state::{Change, use_page};
use monscope_core::view::wording::Phrase;

#[derive(PartialEq, Properties)]
pub struct ModalProps {
    pub title: &'static str,
    /// Whether a click on the backdrop leaves the dialog open, to protect typed input.
    pub is_sticky: bool,
    pub children: Html,
}

/// A native `<dialog>`, for which the browser traps the focus and handles Escape.
#[component]
pub fn Modal(props: &ModalProps) -> Html {
    let page = &use_page();
    let ModalProps { title, is_sticky, .. } = props;
    let node = use_node_ref();
    let was_backdrop_pressed = use_mut_ref(|| false);
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            let dialog = node.cast::<HtmlDialogElement>();
            // Fails only if the dialog is already open or is not in the document.
            let _ = dialog.as_ref().map(HtmlDialogElement::show_modal);
            // Closing the dialog restores the previous focus.
            move || dialog.iter().for_each(HtmlDialogElement::close)
        });
    }
    // A text selection that ends on the backdrop must not count as a click on it.
    let onmousedown = {
        let was_backdrop_pressed = was_backdrop_pressed.clone();
        Callback::from(move |event: MouseEvent| *was_backdrop_pressed.borrow_mut() = is_on_backdrop(&event))
    };
    let is_sticky = *is_sticky;
    let onclick = page.callback(move |page, event: MouseEvent| {
        if was_backdrop_pressed.take() && is_on_backdrop(&event) && !is_sticky {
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
    html! {
        <dialog ref={node} aria-label={*title} {onmousedown} {onclick} {oncancel}
            onclose={page.callback(|page, _: Event| page.dispatch(Change::CloseDialog))}>
            <div class="head">
                <h2>{ *title }</h2>
                { icon_button(icon::CROSS, page.lang.say(Phrase::PageClose), page.on_click(Change::CloseDialog)) }
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// Whether the event occurred on the dialog's backdrop.
fn is_on_backdrop(event: &MouseEvent) -> bool {
    let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>() else {
        return false;
    };
    let bounds = dialog.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    !(bounds.left()..bounds.right()).contains(&x) || !(bounds.top()..bounds.bottom()).contains(&y)
}
