//! Buttons, links, dropdowns and their tooltips.

use monscope_core::text::{Lang, Phrase};
use monscope_view::page_url::PageUrl;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

use crate::browser::host::scroll_into_view;
use crate::browser::{Icon, icon};
use crate::phrase;
use crate::state::PageHandle;

/// Whether the event belongs to the second or a later click of a double click.
pub(crate) fn is_repeated_click(event: &MouseEvent) -> bool {
    event.detail() > 1
}

impl PageHandle {
    /// Returns a handler that ignores a repeated click, for buttons whose first click changes what is under it.
    pub(crate) fn on_single_click(&self, handler: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        self.callback(move |page, event: MouseEvent| {
            if !is_repeated_click(&event) {
                handler(page);
            }
        })
    }
}

/// Makes a button also scroll to the cluster view, which a phone cannot show together with a panel or a report.
pub(crate) fn with_stage_in_view(onclick: Callback<MouseEvent>) -> Callback<MouseEvent> {
    onclick.reform(|event: MouseEvent| {
        if let Some(button) = event.target_dyn_into::<Element>()
            && let Ok(Some(root)) = button.closest(".monscope")
            && let Ok(Some(stage)) = root.query_selector(".stage")
        {
            scroll_into_view(&stage);
        }
        event
    })
}

pub(crate) fn icon_button(icon: Icon, label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon-only" aria-label={label.to_owned()} title={label.to_owned()} {onclick}>
            { icon.view() }
        </button>
    }
}

/// Renders a row of mutually exclusive toggle buttons.
pub(crate) fn toggle_group<T: Copy + PartialEq + 'static>(
    options: &[(T, &'static str)],
    selected: T,
    on_select: &Callback<T>,
) -> Html {
    let render_option = |&(value, label): &(T, &'static str)| {
        let is_selected = value == selected;
        html! {
            <button type="button" class={is_selected.then_some("on")} aria-pressed={is_selected.to_string()}
                onclick={on_select.reform(move |_: MouseEvent| value)}>{ label }</button>
        }
    };
    html! { <span class="choice" role="group">{ for options.iter().map(render_option) }</span> }
}

/// Renders a dropdown. `on_select` receives the index of the chosen option.
pub(crate) fn select(
    class: impl Into<Classes>,
    accessible_name: &'static str,
    options: impl IntoIterator<Item = String>,
    selected_index: usize,
    on_select: Callback<usize>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            on_select.emit(select.selected_index().max(0) as usize);
        }
    });
    let render_option = |(index, label): (usize, String)| {
        // The key replaces an option whose state changes, because a browser ignores changes to the `selected`
        // attribute of an option that the user has chosen before.
        let is_selected = index == selected_index;
        html! { <option key={2 * index + usize::from(is_selected)} selected={is_selected}>{ label }</option> }
    };

    html! {
        <select class={class.into()} aria-label={accessible_name} title={accessible_name} {onchange}>
            { for options.into_iter().enumerate().map(render_option) }
        </select>
    }
}

/// Formats a tool's tooltip from its name, shortcut and description.
pub(crate) fn tooltip_text(lang: Lang, tool: Phrase, key: &str, description: Phrase) -> String {
    phrase::ToolTip.with("tool", lang.text(tool)).with("key", key).with("what", lang.text(description)).text(lang)
}

/// Appends a keyboard shortcut to a control's description.
pub(crate) fn with_shortcut(lang: Lang, description: &str, key: &str) -> String {
    phrase::TipKey.with("what", description).with("key", key).text(lang)
}

/// Renders a link that calls `on_open`, unless a modifier key asks for a new tab or window. Renders a button if `url`
/// is `None`.
pub(crate) fn link(
    url: Option<String>,
    aria_current: Option<&'static str>,
    on_open: Callback<()>,
    content: Html,
) -> Html {
    let Some(href) = url else {
        let onclick = on_open.reform(|_| ());
        return html! { <button type="button" aria-current={aria_current} {onclick}>{ content }</button> };
    };

    let onclick = Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            on_open.emit(());
        }
    });
    html! { <a class="button" {href} aria-current={aria_current} {onclick}>{ content }</a> }
}

/// Renders a link that opens the current run in the standalone page at `url`.
pub(crate) fn page_link(
    url: String,
    label: Phrase,
    lang: Lang,
    current_options: impl Fn() -> PageUrl + 'static,
) -> Html {
    let href = url.clone();
    let label = lang.text(label);

    // The run changes in every frame, so the URL is completed only when the link is pressed.
    let update_href = Callback::from(move |event: Event| {
        let Some(target) = event.target_dyn_into::<Element>() else { return };
        let Ok(Some(link)) = target.closest("a") else { return };
        let fragment = PageUrl { lang: Some(lang), ..current_options() }.to_fragment(None);
        let _ = link.set_attribute("href", &format!("{url}{fragment}"));
    });

    html! {
        <a class="out" {href} target="_blank" rel="noopener" aria-label={label} title={label}
            onclick={update_href.reform(|event: MouseEvent| event.into())}
            onpointerdown={update_href.reform(|event: PointerEvent| event.into())}>{ icon::OPEN.view() }</a>
    }
}
