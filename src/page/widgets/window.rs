//! The modal dialog component.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::buttons::icon_button;
use crate::page::browser::icon;
use crate::page::state::{Change, use_page};
use monscope_core::view::wording::Phrase;

#[derive(PartialEq, Properties)]
pub struct WindowProps {
    pub title: &'static str,
    /// Whether a click on the backdrop leaves the dialog open, to protect typed input.
    pub keeps: bool,
    pub children: Html,
}

/// A native `<dialog>`, for which the browser traps the focus and handles Escape.
#[component]
pub fn Window(props: &WindowProps) -> Html {
    let page = &use_page();
    let WindowProps { title, keeps, .. } = props;
    let node = use_node_ref();
    let pressed_beside = use_mut_ref(|| false);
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
        let pressed = pressed_beside.clone();
        Callback::from(move |event: MouseEvent| *pressed.borrow_mut() = is_beside(&event))
    };
    let keeps = *keeps;
    let onclick = page.on(move |page, event: MouseEvent| {
        if pressed_beside.take() && is_beside(&event) && !keeps {
            page.dispatch(Change::CloseDialog);
        }
    });
    // `close` fires later, when the next key may already have asked for a dialog. A file input's `cancel` bubbles here.
    let oncancel = page.on(|page, event: Event| {
        if event.target_dyn_into::<HtmlDialogElement>().is_some() {
            page.dispatch(Change::CloseDialog);
        }
    });
    html! {
        <dialog ref={node} aria-label={*title} {onmousedown} {onclick} {oncancel}
            onclose={page.on(|page, _: Event| page.dispatch(Change::CloseDialog))}>
            <div class="head">
                <h2>{ *title }</h2>
                { icon_button(icon::CROSS, page.lang.say(Phrase::PageClose), page.press(Change::CloseDialog)) }
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// Whether the event occurred on the dialog's backdrop.
fn is_beside(event: &MouseEvent) -> bool {
    let Some(window) = event.target_dyn_into::<HtmlDialogElement>() else {
        return false;
    };
    let bounds = window.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    !(bounds.left()..bounds.right()).contains(&x) || !(bounds.top()..bounds.bottom()).contains(&y)
}
