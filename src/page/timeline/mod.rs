//! The timeline: a lane for each monitor on a canvas, the playhead over it, and for a recording an overview below.
//!
//! yew renders the markup. `canvas` paints and moves the parts between renders, and `pointer` handles input.

mod canvas;
mod difference;
mod marker;
mod pinch;
mod pointer;
mod viewport;

use std::rc::Rc;

use monscope_core::scenario::links::page_options::Panel;
use monscope_view::panels::log::short_name;
use monscope_view::stage::narration::lane_count;
use monscope_view::stage::scene::MonScene;
use yew::prelude::*;

use super::state::{Axis, PageHandle, RunHandle, View, use_page, use_run};
use crate::phrase;
use difference::DifferenceMarker;
use pointer::{Observers, TimelineController};

/// Maximum number of lanes that leaves room for their names.
const MAX_LABELED_LANES: usize = 10;

/// Maximum length of a monitor name that fits beside its lane with the `mon.` prefix.
const MAX_FULL_NAME_CHARS: usize = 5;

#[derive(PartialEq, Properties)]
pub(crate) struct TimelineProps {
    /// The headline at the current instant, for screen readers.
    pub headline: String,
}

#[component]
pub(crate) fn Timeline(props: &TimelineProps) -> Html {
    let page = use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let root = use_node_ref();
    use_controller(&page, &root, &props.headline);
    let name_labels = use_lane_labels(&page);

    let run_label = page.run_label();
    let label = match &run_label {
        Some(run) => phrase::CompareTimeline.with("timeline", phrase::StripLabel).with("run", run),
        None => phrase::StripLabel.into(),
    };
    let class =
        classes!("strip", page.run.is_second().then_some("second"), (!page.run.is_recorded()).then_some("simulated"));

    html! {
        <div {class} ref={root}>
            if let Some(run) = &run_label {
                <span class="run-name" aria-hidden="true">{ run }</span>
            }
            <ul class="names" aria-hidden="true">{ (*name_labels).clone() }</ul>
            <div class="track">
                <div class="lanes" tabindex="0" role="slider" aria-valuemin="0"
                    aria-label={label.text(page.lang)}>
                    <canvas></canvas>
                    <div class="section" hidden=true></div>
                    <div class="spot" hidden=true></div>
                    <div class="after" hidden=true></div>
                    <div class="playhead"><i></i></div>
                </div>
                if run_label.is_some() {
                    <DifferenceMarker />
                }
            </div>
            <div class="whole" aria-hidden="true"><canvas></canvas><div class="frame"></div></div>
            <div class="tip" hidden=true></div>
        </div>
    }
}

/// Attaches a [`TimelineController`] to `root` once it is mounted, and updates it after every render.
#[hook]
fn use_controller(page: &PageHandle, root: &NodeRef, headline: &str) {
    let controller = use_mut_ref(|| None::<(Rc<TimelineController>, Observers)>);
    let page = page.clone();
    let root = root.clone();
    let headline = headline.to_owned();
    use_effect(move || {
        let mut controller = controller.borrow_mut();
        if controller.is_none()
            && let Some(root) = root.cast()
        {
            *controller = TimelineController::attach(&root, page.run.clone(), page.ui.clone());
        }
        if let Some((controller, _)) = &*controller {
            controller.update(page.ui.clone(), &headline);
        }
    });
}

/// Returns the names beside the lanes, which are rendered again only when the monitors or the selection change.
#[hook]
fn use_lane_labels(page: &PageHandle) -> Rc<Html> {
    let run = &page.run;
    let revision = run.revision();
    let monitor_count = run.scene().monitors.iter().filter(|mon| mon.exists()).count();
    let lane_total = if run.is_recorded() { run.scene().monitors.len() } else { run.with_player(lane_count) };
    let cache_key = (revision.loads, revision.sources, page.selected, monitor_count, lane_total);
    use_memo(cache_key, |_| lane_labels(page, lane_total))
}

/// Whether the phase bar is the timeline's axis.
pub(crate) fn has_phase_axis(page: &PageHandle) -> bool {
    page.axis != Axis::Compressed && has_episode_row(page)
}

/// Whether the timeline shows episodes. Recordings have none, and compared runs share a linear scale.
pub(crate) fn has_episode_row(page: &PageHandle) -> bool {
    let is_compared = page.view == View::Run && page.run.comparison(|_| ()).is_some();
    page.parts.has(Panel::Timeline) && !page.run.is_recorded() && !is_compared && !page.is_presenting
}

fn lane_labels(page: &PageHandle, lane_total: usize) -> Html {
    let scene = page.run.scene();
    let label_count = if lane_total <= MAX_LABELED_LANES { lane_total } else { 0 };
    let render_label = |mon: &MonScene| {
        let class = (page.selected == Some(mon.id)).then_some("sel");
        html! { <li {class}>{ mon.exists().then(|| lane_name(&page.run, mon)) }</li> }
    };
    scene.monitors.iter().take(label_count).map(render_label).collect()
}

fn lane_name(run: &RunHandle, mon: &MonScene) -> String {
    if mon.name.len() <= MAX_FULL_NAME_CHARS {
        ["mon.", &mon.name].concat()
    } else if run.is_recorded() {
        mon.name.clone()
    } else {
        run.with_player(|player| short_name(player, mon.id))
    }
}
