//! The buttons of a network partition: Heal on the dividing line, and the caption of each side.

use monscope_core::sim::Action;
use monscope_view::playback::PlaybackCommand;
use monscope_view::stage::partition::{PartitionControls, SideControl};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::ring::Ring;
use crate::browser::host::focus;
use crate::browser::set_position;
use crate::phrase;
use crate::state::{PageHandle, use_page};

#[derive(PartialEq, Properties)]
pub(super) struct PartitionButtonsProps {
    pub ring: Ring,
}

#[component]
pub(super) fn PartitionButtons(props: &PartitionButtonsProps) -> Html {
    let page = use_page();
    let controls = use_state_eq(|| None::<PartitionControls>);
    let container = use_node_ref();
    {
        let setter = controls.setter();
        use_effect_with(props.ring.clone(), move |ring| {
            ring.on_partition_change(Callback::from(move |controls| setter.set(controls)));
        });
    }
    use_effect_with(((*controls).clone(), container.clone()), |(controls, container)| {
        if let Some(controls) = controls
            && let Some(container) = container.cast::<Element>()
        {
            position_buttons(&container, controls);
        }
    });
    let Some(controls) = &*controls else { return Html::default() };

    let on_heal = page.callback(heal);
    let side_button = |side: &SideControl| {
        let member = side.member;
        let onclick = page.callback(move |page, _| page.run.play(PlaybackCommand::FollowPartition(member)));
        html! {
            <button type="button" class="side-caption" aria-label={side.name.clone()} title={side.name.clone()}
                aria-pressed={side.is_followed.to_string()} {onclick}></button>
        }
    };
    // Stop propagation, so that pressing a button does not also select a message or start a lasso.
    let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());

    html! {
        <div class="partition" ref={container} {onpointerdown}>
            <button type="button" class="heal" onclick={on_heal}>
                <span>{ page.lang.text(phrase::HealPartition) }</span>
            </button>
            <>{ for controls.sides.iter().map(side_button) }</>
        </div>
    }
}

fn heal(page: &PageHandle, event: MouseEvent) {
    // The button is about to be removed, and keyboard shortcuts need the focus to stay in the page.
    let focusable_ancestor = event.target_dyn_into::<Element>().and_then(|button| button.closest("[tabindex]").ok()?);
    focus(focusable_ancestor);
    page.apply(Action::Heal(None));
}

/// Positions the children of `container`: first the Heal button, and then one button for each side.
fn position_buttons(container: &Element, controls: &PartitionControls) {
    let buttons = container.children();
    let button_at = |index: u32| buttons.item(index).map(JsCast::unchecked_into::<HtmlElement>);
    if let Some(heal_button) = button_at(0) {
        let (x, y) = controls.heal_position;
        set_position(&heal_button, x, y);
    }

    let side_buttons = (1..).map_while(button_at);
    for (button, side) in side_buttons.zip(&controls.sides) {
        let bounds = &side.caption_bounds;
        set_position(&button, bounds.left, bounds.top);
        for (name, length) in [("width", bounds.right - bounds.left), ("height", bounds.bottom - bounds.top)] {
            let _ = button.style().set_property(name, &format!("{}px", length as u32));
        }
    }
}
