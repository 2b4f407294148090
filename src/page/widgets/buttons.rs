//! Buttons, links, dropdowns and their tooltips.

use crate::page::state::PageHandle;
use monscope_core::internal::PageUrl;
use monscope_core::scenario::links::page_options::PageOptions;
use monscope_core::view::wording::{Lang, Phrase};
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

use crate::page::browser::{Icon, icon, scroll_into_view};

/// Whether the event belongs to the second or a later click of a double click.
pub fn is_repeated_click(event: &MouseEvent) -> bool {
    event.detail() > 1
}

impl PageHandle {
    /// Returns a handler that ignores a repeated click, for buttons whose first click changes what is under it.
    pub fn on_single_click(&self, handler: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        self.callback(move |page, event: MouseEvent| {
            if !is_repeated_click(&event) {
                handler(page);
            }
        })
    }
}

/// Makes a button also scroll to the cluster view, which a phone cannot show together with a panel or a report.
pub fn with_stage_in_view(onclick: Callback<MouseEvent>) -> Callback<MouseEvent> {
    onclick.reform(|event: MouseEvent| {
        let root = event.target_dyn_into::<Element>().and_then(|button| button.closest(".monscope").ok()?);
        root.and_then(|root| root.query_selector(".stage").ok()?).inspect(scroll_into_view);
        event
    })
}

pub fn icon_button(icon: Icon, label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon-only" aria-label={label.to_owned()} title={label.to_owned()} {onclick}>
            { icon.view() }
        </button>
    }
}

/// Renders a row of mutually exclusive toggle buttons.
pub fn toggle_group<T: Copy + PartialEq + 'static>(
    options: &[(T, &'static str)],
    selected: T,
    on_select: &Callback<T>,
) -> Html {
    let render_option = |(value, label): &(T, &'static str)| {
        let (value, is_selected) = (*value, *value == selected);
        html! {
            <button type="button" class={is_selected.then_some("on")} aria-pressed={is_selected.to_string()}
                onclick={on_select.reform(move |_: MouseEvent| value)}>{ *label }</button>
        }
    };
    html! { <span class="choice" role="group">{ for options.iter().map(render_option) }</span> }
}

/// Renders a dropdown. `on_select` receives the index of the chosen option.
pub fn select(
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
pub fn tooltip_text(lang: Lang, tool: Phrase, key: &str, description: Phrase) -> String {
    let (tool, description) = (lang.say(tool), lang.say(description));
    Phrase::ToolTip.with("tool", tool).with("key", key).with("what", description).text(lang)
}

/// Appends a keyboard shortcut to a control's description.
pub fn with_shortcut(lang: Lang, description: &str, key: &str) -> String {
    Phrase::TipKey.with("what", description).with("key", key).text(lang)
}

/// Renders a link that calls `on_open`, unless a modifier key asks for a new tab or window. Renders a button if `url`
/// is `None`.
pub fn link(url: Option<String>, aria_current: Option<&'static str>, on_open: Callback<()>, content: Html) -> Html {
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
pub fn page_link(url: String, label: Phrase, lang: Lang, current_options: impl Fn() -> PageOptions + 'static) -> Html {
    let (href, label) = (url.clone(), lang.say(label));
    // The run changes in every frame, so the URL is completed only when the link is pressed.
    let update_href = Callback::from(move |event: Event| {
        if let Some(link) = event.target_dyn_into::<Element>().and_then(|target| target.closest("a").ok()?) {
            let fragment = PageUrl { lang: Some(lang), ..current_options().into() }.to_fragment(None);
            let _ = link.set_attribute("href", &format!("{url}{fragment}"));
        }
    });
    html! {
        <a class="out" {href} target="_blank" rel="noopener" aria-label={label} title={label}
            onclick={update_href.reform(|event: MouseEvent| event.into())}
            onpointerdown={update_href.reform(|event: PointerEvent| event.into())}>{ icon::OPEN.view() }</a>
    }
}
