//! The picture of a figure: the cluster or the sequence diagram, with the marks that the links ask for.

use std::rc::Rc;

use monscope_core::mon::MonId;
use yew::prelude::*;

use super::code::Focus;
use super::{Controller, use_controller};
use crate::sequence::SequenceDiagram;
use crate::stage::ring::{Highlights, Ring};

#[derive(PartialEq, Properties)]
pub(super) struct ViewProps {
    pub controller: Rc<Controller>,
    /// The cluster view, or `None` if the figure shows the sequence diagram.
    pub ring: Option<Ring>,
}

#[component]
pub(super) fn View(ViewProps { controller, ring }: &ViewProps) -> Html {
    let lang = controller.lang;
    let (selected_mon, mentioned_mon, linked_phase) = use_controller(controller, |controller| {
        let linked_phase = controller.cue().and_then(|cue| Some((cue.linked_phase()?, cue.clip.start()..=cue.stop)));
        (followed_mon(controller), controller.mentioned_mon(), linked_phase)
    });

    let highlights = Highlights { selected_mon, mentioned_mon, ..Highlights::default() };
    use_effect_with((ring.clone(), highlights), move |(ring, highlights)| {
        if let Some(ring) = ring {
            ring.set_highlights(highlights.clone(), lang);
        }
    });

    html! {
        if let Some(ring) = ring {
            <div class="ring">{ Html::VRef(ring.element().clone().into()) }</div>
        } else {
            <SequenceDiagram run={controller.run.clone()} {lang} {linked_phase}
                highlighted_mon={mentioned_mon.or(selected_mon)} />
        }
    }
}

/// Returns the monitor whose code is shown, or whose call the current link names.
fn followed_mon(controller: &Controller) -> Option<MonId> {
    if let Some((mon, _)) = controller.selected_decision() {
        return Some(mon);
    }
    match controller.spec().code() {
        Some(code) => Some(Focus::new(controller, code).mon),
        None => controller.linked_call().map(|call| call.target.mon),
    }
}
