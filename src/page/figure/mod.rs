//! The content of `<mon-figure>`: one view of the run, a caption and a few controls.

mod caption;
mod clicks;
mod code;
mod controller;
mod links;
mod print;
mod scrubber;
mod values;
mod view;

use std::rc::Rc;

use monscope_core::sim::Action;
use monscope_view::figure::actions::action_label;
use monscope_view::share::Shared;
use web_sys::Element;
use yew::prelude::*;

use super::browser::{VisibilityObserver, icon, use_element};
use super::stage::canvas::read_palette;
use super::stage::ring::Ring;
use super::stage::verdict::rules_notice;
use super::state::{RunHandle, UpdateRate, use_run_at};
use super::widgets::{icon_button, page_link};
use crate::phrase;
use caption::Caption;
use clicks::ClickHint;
use code::Code;
pub(crate) use controller::Controller;
pub(crate) use links::ProseLinks;
use print::{Part, Printed};
use scrubber::Scrubber;
use values::Values;
use view::View;

#[derive(PartialEq, Properties)]
pub(crate) struct FigureProps {
    pub controller: Rc<Controller>,
    pub links: Rc<ProseLinks>,
    /// The cluster view, or `None` if the figure shows the sequence diagram.
    pub ring: Option<Ring>,
    /// The URL of the full page, if there is one.
    pub page_url: Option<String>,
}

#[derive(PartialEq, Properties)]
struct ControllerProps {
    controller: Rc<Controller>,
}

#[component]
pub(crate) fn Figure(FigureProps { controller, links, ring, page_url }: &FigureProps) -> Html {
    let root = use_node_ref();
    let rerender = use_force_update();
    use_visibility(&root, controller, &rerender);
    use_host_style(&root, ring.as_ref(), links);
    // The notice about rules depends on the value.
    use_controller(controller, Controller::value);

    let run = &controller.run;
    let lang = controller.lang;
    let title = controller.spec().scenario.title_in(lang);
    let label = if title.is_empty() { lang.text(phrase::FigureLabel) } else { title };
    let full_page_link = page_url.clone().map(|url| {
        let controller = controller.clone();
        page_link(url, phrase::FigureOpen, lang, move || {
            controller.run.with_player(|player| Shared::from_figure(controller.spec(), player).options())
        })
    });

    // Render again when the host page's theme changes. There is no DOM event for a color change, so the style sheet
    // adds a color transition, which fires `transitionend`.
    let ontransitionend = move |event: TransitionEvent| {
        if event.target_dyn_into::<Element>().is_some_and(|target| target.matches("figure") == Ok(true)) {
            rerender.force_update();
        }
    };

    html! {
        <div class="scheme" {ontransitionend}>
            <figure class="monscope" ref={root} lang={lang.tag()} aria-label={label.to_owned()}>
                <div class="stage" part="stage" onclick={clicks::on_click(controller)}
                    onkeydown={clicks::on_key_down(controller)}>
                    <Printed {controller} part={Part::Clock} />
                    <Clock {controller} />
                    if let Some(ring) = ring && !controller.spec().clicks.is_empty() {
                        <ClickHint {controller} ring={ring.clone()} />
                    }
                    <Printed {controller} part={Part::View} />
                    <View {controller} ring={ring.clone()} />
                </div>
                { rules_notice(run, lang) }
                <Printed {controller} part={Part::Caption} />
                <Caption {controller} />
                <Playback {controller} />
                if controller.variants.axis().is_some() {
                    <Printed {controller} part={Part::Values} />
                    <Values {controller} />
                }
                if !controller.spec().actions.is_empty() {
                    <Actions {controller} />
                }
                if let Some(code) = controller.spec().code() {
                    <Code {controller} {code} />
                }
                { full_page_link }
            </figure>
        </div>
    }
}

/// Tells the controller whether the figure is in view, and renders the figure again when it appears.
#[hook]
fn use_visibility(root: &NodeRef, controller: &Rc<Controller>, rerender: &UseForceUpdateHandle) {
    let controller = controller.clone();
    let rerender = rerender.clone();
    use_element(root, (), move |root: Element| {
        VisibilityObserver::new(&root, move |is_visible| {
            controller.set_visible(is_visible);
            // A figure in a hidden tab or a closed `<details>` misses changes of the theme and the scale.
            if is_visible {
                rerender.force_update();
            }
        })
    });
}

/// Passes the current size and colors to the ring and the links after every render.
#[hook]
fn use_host_style(root: &NodeRef, ring: Option<&Ring>, links: &Rc<ProseLinks>) {
    let root = root.clone();
    let ring = ring.cloned();
    let links = links.clone();
    use_effect(move || {
        if let Some(ring) = ring {
            ring.update_size();
            ring.reload_palette();
        }
        if let Some(palette) = root.cast().and_then(|root| read_palette(&root)) {
            links.set_palette(palette);
        }
    });
}

/// Returns `select(controller)`, and renders the component again when a change to the run alters that value.
#[hook]
fn use_controller<T>(controller: &Rc<Controller>, select: fn(&Controller) -> T) -> T
where
    T: Clone + PartialEq + 'static,
{
    let owned_controller = controller.clone();
    use_run_at(UpdateRate::ClusterRedraw, &controller.run, move |_| select(&owned_controller))
}

fn callback<E>(controller: &Rc<Controller>, handler: impl Fn(&Controller, E) + 'static) -> Callback<E> {
    let controller = controller.clone();
    Callback::from(move |event| handler(&controller, event))
}

#[component]
fn Clock(ControllerProps { controller }: &ControllerProps) -> Html {
    let (time_text, is_fast_forward) = use_controller(controller, |controller| {
        let run = &controller.run;
        let is_fast_forward = is_fast_forward(run) && run.is_playing();
        (run.with_source(|source| source.clock_text(controller.lang)), is_fast_forward)
    });

    html! {
        <div class="figure-clock">
            <b role="timer" aria-label={controller.lang.text(phrase::TimeNow)}>{ time_text }</b>
            if is_fast_forward {
                <span role="img" aria-label={controller.lang.text(phrase::FigureFastForward)}>
                    { icon::NEXT.view() }
                </span>
            }
        </div>
    }
}

/// Whether playback passes the current moment faster than real time.
fn is_fast_forward(run: &RunHandle) -> bool {
    if run.is_in_time_lapse() {
        return true;
    }

    run.phases(|phases, player| {
        if phases.is_idle(player) {
            return run.clock().skips_idle_time;
        }
        phases.paced_period(player).is_some_and(|period| period.duration().as_micros() > period.screen_us)
    })
}

#[component]
fn Playback(ControllerProps { controller }: &ControllerProps) -> Html {
    let is_playing = use_controller(controller, Controller::is_playing);

    let lang = controller.lang;
    let (label, button_icon) =
        if is_playing { (phrase::TimePause, icon::PAUSE) } else { (phrase::TimePlay, icon::PLAY) };
    let toggle = if is_playing { Controller::pause } else { Controller::play };
    let on_toggle = callback(controller, move |controller, _| toggle(controller));
    let on_replay = callback(controller, |controller, _| controller.replay());

    html! {
        <div class="figure-playback" part="time">
            <button type="button" class="solid" aria-label={lang.text(label)} title={lang.text(label)}
                onclick={on_toggle}>{ button_icon.view() }</button>
            <Scrubber {controller} />
            { icon_button(icon::REPLAY, lang.text(phrase::FigureReplay), on_replay) }
        </div>
    }
}

#[component]
fn Actions(ControllerProps { controller }: &ControllerProps) -> Html {
    let buttons: Vec<(Action, bool)> = use_controller(controller, |controller| {
        let actions = &controller.spec().actions;
        controller.run.with_player(|player| {
            actions.iter().map(|action| (action.clone(), player.world().is_redundant(action))).collect()
        })
    });

    let render_button = |(action, is_redundant): (Action, bool)| {
        let label = action_label(&action, &controller.spec().scenario, controller.lang);
        let actions = [action];
        let onclick =
            (!is_redundant).then(|| callback(controller, move |controller, _| controller.apply_actions(&actions)));
        // Use `aria-disabled`: with `disabled`, the button that was just pressed would lose the keyboard focus.
        html! {
            <button type="button" class="line" aria-disabled={is_redundant.then_some("true")} {onclick}>
                { label }
            </button>
        }
    };

    html! {
        <div class="figure-actions" part="tools" role="group" aria-label={controller.lang.text(phrase::FigureActions)}>
            { for buttons.into_iter().map(render_button) }
        </div>
    }
}
