//! The control for a figure's `vary`: one radio button for each value, with the result that it has had.

use monscope_core::text::escape_xml;
use monscope_view::figure::results::{ResultBar, simulate_bars};
use monscope_view::figure::subject::Subject;
use yew::prelude::*;

use super::{Controller, ControllerProps, callback, use_controller};
use crate::browser::keys::plain_key;

#[component]
pub(super) fn Values(ControllerProps { controller }: &ControllerProps) -> Html {
    let (current_value, bars) = use_controller(controller, |controller| (controller.value(), controller.result_bars()));
    let Some(axis) = controller.variants.axis() else { return Html::default() };

    let render_value = |(value, bar): (usize, Option<ResultBar>)| {
        let (text, _) = &axis.values[value];
        // Unlike `change`, a click also plays the value that is already selected.
        let onclick = callback(controller, move |controller, _| controller.choose_value(value));
        let onkeydown = callback(controller, move |controller, event| on_key(controller, value, &event));
        html! {
            <label class={value_class(value == current_value, bar.as_ref())}>
                <input type="radio" name="value" checked={value == current_value} {onclick} {onkeydown} />
                <b>{ text }</b>{ " " }
                <span>{ bar.as_ref().map(|bar| bar.text.clone()) }</span>
                <svg aria-hidden="true"><line x2={bar_width(bar.as_ref())} /></svg>
            </label>
        }
    };

    html! {
        <div class="figure-values" part="values" role="radiogroup" aria-label={axis.name.clone()}>
            <code aria-hidden="true">{ &axis.name }</code>
            <div>{ for bars.into_iter().enumerate().map(render_value) }</div>
        </div>
    }
}

fn on_key(controller: &Controller, value: usize, event: &KeyboardEvent) {
    match plain_key(event).as_deref() {
        // The browser ignores these keys on a button that is already selected.
        Some("Enter" | " ") => {
            event.prevent_default();
            event.stop_propagation();
            if !event.repeat() {
                controller.choose_value(value);
            }
        }
        // The arrows choose a value, and must not also turn the host page's slides.
        Some(key) if key.starts_with("Arrow") => event.stop_propagation(),
        _ => {}
    }
}

fn value_class(is_current: bool, bar: Option<&ResultBar>) -> Classes {
    let is_stuck = bar.is_some_and(|bar| bar.percent.is_none());
    classes!("value", is_current.then_some("current"), is_stuck.then_some("stuck"))
}

/// A run that has failed has a full bar, which the style sheet dashes.
fn bar_width(bar: Option<&ResultBar>) -> String {
    format!("{}%", bar.map_or(0, |bar| bar.percent.unwrap_or(100)))
}

/// Returns the control's markup for paper, where every value has its result already.
pub(super) fn printed_values(controller: &Controller, subject: &Subject) -> String {
    let Some(axis) = controller.variants.axis() else { return String::new() };
    let bars = simulate_bars(&controller.variants, controller.value(), &subject.player, controller.lang);

    let render_value = |(value, bar): (usize, &Option<ResultBar>)| {
        let (text, _) = &axis.values[value];
        format!(
            r#"<div class="{}"><b>{}</b> <span>{}</span><svg><line x2="{}"/></svg></div>"#,
            value_class(value == controller.value(), bar.as_ref()).to_string(),
            escape_xml(text),
            escape_xml(bar.as_ref().map_or("", |bar| &bar.text)),
            bar_width(bar.as_ref()),
        )
    };
    let values: String = bars.iter().enumerate().map(render_value).collect();
    format!(r#"<div class="figure-values" part="values"><code>{}</code><div>{values}</div></div>"#, axis.name)
}
