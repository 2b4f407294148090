//! Makes a figure's monitors clickable, if its `actions` attribute has actions with `*`.

use std::rc::Rc;

use monscope_core::mon::MonId;
use monscope_core::sim::Action;
use monscope_view::figure::actions::action_label;
use web_sys::Element;
use yew::prelude::*;

use super::{Controller, callback, use_controller};
use crate::browser::keys::plain_key;
use crate::stage::monitor_at;
use crate::stage::ring::Ring;

#[derive(PartialEq, Properties)]
pub(super) struct ClickHintProps {
    pub controller: Rc<Controller>,
    pub ring: Ring,
}

/// Says what a click does, and keeps the ring informed of each monitor's action.
#[component]
pub(super) fn ClickHint(ClickHintProps { controller, ring }: &ClickHintProps) -> Html {
    let labels = use_controller(controller, action_labels);
    let ring = ring.clone();
    use_effect(move || ring.set_click_labels(labels));

    html! { <p class="click-hint">{ controller.spec().clicks.hint(controller.lang) }</p> }
}

/// Returns the label of the action that a click would apply, for each monitor.
fn action_labels(controller: &Controller) -> Vec<Option<String>> {
    let scenario = &controller.spec().scenario;
    let label_of = |index: usize| {
        let action = chosen_action(controller, MonId(index as u8))?;
        Some(action_label(&action, scenario, controller.lang))
    };
    (0..scenario.monitors.len()).map(label_of).collect()
}

fn chosen_action(controller: &Controller, mon: MonId) -> Option<Action> {
    controller.run.with_player(|player| controller.spec().clicks.choose(player.world(), mon).cloned())
}

/// Returns the click handler for an ancestor of the ring, if the figure needs one.
pub(super) fn on_click(controller: &Rc<Controller>) -> Option<Callback<MouseEvent>> {
    if controller.spec().clicks.is_empty() {
        return None;
    }

    Some(callback(controller, |controller, event: MouseEvent| {
        if let Some(mon) = target_monitor(&event) {
            press(controller, mon);
        }
    }))
}

/// Returns the key handler for an ancestor of the ring, if the figure needs one.
pub(super) fn on_key_down(controller: &Rc<Controller>) -> Option<Callback<KeyboardEvent>> {
    if controller.spec().clicks.is_empty() {
        return None;
    }

    Some(callback(controller, |controller, event: KeyboardEvent| {
        let Some(mon) = target_monitor(&event) else { return };
        if !matches!(plain_key(&event).as_deref(), Some("Enter" | " ")) {
            return;
        }

        // Otherwise Space would scroll the host page, or advance its slides.
        event.prevent_default();
        event.stop_propagation();
        if !event.repeat() {
            press(controller, mon);
        }
    }))
}

fn target_monitor(event: &Event) -> Option<MonId> {
    monitor_at(&event.target_dyn_into::<Element>()?)
}

fn press(controller: &Controller, mon: MonId) {
    if let Some(action) = chosen_action(controller, mon) {
        controller.apply_actions(&[action]);
    }
}
