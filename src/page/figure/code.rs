//! The part of a code figure that shows the followed monitor's decision.

use std::rc::Rc;

use monscope_core::mon::MonId;
use monscope_core::sim::EventId;
use monscope_core::text::Lang;
use monscope_view::figure::calls::CallTarget;
use monscope_view::figure::code::CodeSpec;
use monscope_view::figure::subject::Subject;
use monscope_view::panels::code::Listings;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Controller, use_controller};
use crate::browser::host::set_scroll_top;
use crate::browser::{rendered_scale, use_element};
use crate::code::{DecisionButtons, DecisionView, Listing, about_monitor};
use crate::phrase;
use crate::state::{RunHandle, UpdateRate, use_run_at};

/// What the code view follows.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Focus {
    pub mon: MonId,
    /// Without a function, the view shows the monitor's latest decision.
    function: Option<&'static str>,
    /// Calls before this event are not shown. `None` shows the function's listing without any call.
    first_event: Option<u32>,
}

impl Focus {
    /// Follows the call that the current link names, or else the figure's attributes.
    pub(super) fn new(controller: &Controller, code: CodeSpec) -> Self {
        if let Some(call) = controller.linked_call() {
            return Self::of_target(call.target, Some(call.decision.id.get()));
        }
        // A reader who only scrolls should see the function that the text is about.
        if let Some(target) = code.opening
            && controller.is_at_opening()
        {
            // The call may occur at this very instant, as `bootstrap` does at 0s.
            let current_decision = controller.run.with_player(|player| {
                let decision = player.event(player.latest_decision(target.mon)?)?;
                (decision.at == player.now()).then_some(decision.id.get())
            });
            return Self::of_target(target, current_decision);
        }
        Self::of_attributes(code)
    }

    const fn of_attributes(code: CodeSpec) -> Self {
        Self { mon: code.mon, function: code.function, first_event: Some(0) }
    }

    const fn of_target(target: CallTarget, first_event: Option<u32>) -> Self {
        Self { mon: target.mon, function: Some(target.function), first_event }
    }
}

/// Finds the decision to show. It remembers its result, so that playback only searches the new events for a call.
#[derive(Default)]
struct DecisionSearch {
    /// The focus and the run's history revision for which the other fields are valid.
    key: Option<(Focus, u32)>,
    last_searched_event: u32,
    call: Option<EventId>,
}

impl DecisionSearch {
    fn latest(&mut self, run: &RunHandle, focus: Focus) -> Option<EventId> {
        let Focus { mon, function, first_event } = focus;
        let Some(function) = function else { return run.with_player(|player| player.latest_decision(mon)) };
        let first_event = first_event?;

        let key = Some((focus, run.revision().history));
        if self.key != key {
            *self = Self { key, ..Self::default() };
        }
        run.with_player(|player| {
            let first_new_event = first_event.max(self.last_searched_event + 1);
            if let Some(call) = (CallTarget { function, mon }).find_latest(player, first_new_event) {
                self.call = Some(call.decision.id);
            }
            self.last_searched_event = player.world().last_event();
        });
        self.call
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct CodeProps {
    pub controller: Rc<Controller>,
    pub code: CodeSpec,
}

#[component]
pub(super) fn Code(CodeProps { controller, code }: &CodeProps) -> Html {
    let run = &controller.run;
    let lang = controller.lang;
    let code = *code;
    let pane = use_node_ref();
    let search = use_mut_ref(DecisionSearch::default);
    let (mon, function, event, is_up) = use_run_at(UpdateRate::Text, run, {
        let controller = controller.clone();
        move |run| {
            // After a change of the value, this runs before the component gets its new properties.
            let focus = Focus::new(&controller, controller.spec().code().unwrap_or(code));
            let (mon, event) = match controller.selected_decision() {
                Some((mon, event)) => (mon, Some(event)),
                None => (focus.mon, search.borrow_mut().latest(run, focus)),
            };
            (mon, focus.function, event, run.with_player(|player| player.world().process(mon).up))
        }
    });
    use_element(&pane, (event, function), |pane: Element| reveal_deciding_line(&pane));

    // Printing does not wait for yew, so the printed listing is rendered in advance.
    let printed_moment =
        use_controller(controller, |controller| controller.printed_subject().map(|subject| subject.player.moment()));
    let printed_listing = use_memo(printed_moment, |_| Some(printed_code(&*controller.printed_subject()?, code, lang)));

    let controller = controller.clone();
    let on_step = move |decision| controller.step_to(&decision);

    html! {
        <div class={classes!("figure-code", printed_listing.is_some().then_some("prints-subject"))} part="code">
            <div class="code-tools"><DecisionButtons run={run.clone()} {mon} {event} {lang} {on_step} /></div>
            <div class="code-pane" ref={pane} tabindex="0" role="group" aria-label={lang.text(phrase::CodeTitle)}>
                if !is_up { <p class="dim">{ about_monitor(phrase::CodeDown, run, mon, lang) }</p> }
                { decision_or_listing(run, mon, function, event, lang) }
            </div>
            { (*printed_listing).clone() }
        </div>
    }
}

/// Renders the decision `event`. Before `function` has been called, renders its listing without marks.
fn decision_or_listing(
    run: &RunHandle,
    mon: MonId,
    function: Option<&'static str>,
    event: Option<EventId>,
    lang: Lang,
) -> Html {
    let (Some(name), None) = (function, event) else {
        return html! { <DecisionView run={run.clone()} {mon} {event} {lang} {function} /> };
    };

    let (edition, rules_off) = run.with_player(|player| (player.scenario().edition, player.scenario().rules_off));
    let listing = Listings::embedded().function(edition, rules_off, name);
    let signature = match &listing {
        Some(listing) => listing.signature.clone(),
        // Only the Paxos functions have no listing.
        None => ["Paxos::", name].concat(),
    };
    html! {
        <div class="decision">
            <p class="dim">{ about_monitor(phrase::CodeWaiting, run, mon, lang) }</p>
            <div>
                <p class="call-stack"><b>{ signature }</b></p>
                if let Some(function) = listing {
                    <Listing key={name} {function} {lang} />
                }
            </div>
        </div>
    }
}

fn printed_code(subject: &Subject, code: CodeSpec, lang: Lang) -> Html {
    let focus = match subject.call {
        Some(call) => Focus::of_target(call.target, Some(0)),
        None => Focus::of_attributes(code),
    };
    let run = RunHandle::for_figure(subject.player.clone());
    let event = DecisionSearch::default().latest(&run, focus);
    html! { <div class="printed-code">{ decision_or_listing(&run, focus.mon, focus.function, event, lang) }</div> }
}

fn reveal_deciding_line(pane: &Element) -> Option<()> {
    set_scroll_top(pane, 0);
    let listing = [".pseudocode", ".listing"].into_iter().find_map(|selector| pane.query_selector(selector).ok()?)?;
    let lines = listing.query_selector_all("[aria-current] > :first-child").ok()?;
    let last_index = lines.length().checked_sub(1)?;
    let line: Element = lines.item(last_index)?.unchecked_into();

    let overflow = line.get_bounding_client_rect().bottom() - pane.get_bounding_client_rect().bottom();
    set_scroll_top(pane, (overflow as f32 / rendered_scale(pane)) as i32);
    Some(())
}
