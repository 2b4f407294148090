//! The Why panel. It explains who leads, and the causes, effects and decision steps of the selected or latest event.

use monscope_core::internal::milestones;
use monscope_core::lesson::{Lesson, Phase, TaskStatus};
use monscope_core::mon::Time;
use monscope_core::sim::EventId;
use monscope_core::view::why::{Ahead, Cause, Head, InShort, answer, beside, effects, explain};
use monscope_core::view::wording::{Phrase, tenths};
use yew::prelude::*;

use super::PanelEntry;
use super::decision::step_details;
use crate::page::browser::{Icon, icon};
use crate::page::stage::prose::{self, with_terms};
use crate::page::stage::svg;
use crate::page::state::{Change, PageHandle, RunHandle, UpdateRate, use_page, use_run, use_run_at};

pub const PANEL: PanelEntry =
    PanelEntry { id: "why", title: Phrase::WhyTitle, shortcut_key: "1", view: |_| html! { <WhyView /> } };

/// Maximum number of rows in a collapsed list of causes.
const MAX_COLLAPSED_CAUSES: usize = 8;
/// Number of rows that a collapsed list reserves for the earliest causes.
const EARLIEST_CAUSE_COUNT: usize = 2;

/// Maximum cluster size for which the panel updates on every election event. Larger clusters have one in almost every
/// frame, so the panel follows only their phases.
const MAX_MONITORS_FOR_EVENT_UPDATES: usize = 7;

/// A jump to a cause or effect, with the previous selection and time for the Back button.
#[derive(Clone, Copy, PartialEq)]
struct Jump {
    previous_event: Option<EventId>,
    previous_time: Time,
    target_event: EventId,
}

/// Returns the event to explain: the selected one, or else the latest relevant one.
pub fn explained_event(page: &PageHandle) -> Option<EventId> {
    page.run.with_player(|player| {
        let selected_event = page.selected_event.filter(|id| player.known_event(*id).is_some());
        let latest_event = || player.latest_of_interest().map(|event| event.id);
        selected_event.or_else(|| page.run.revision().explained_event).or_else(latest_event)
    })
}

/// Whether playback has moved past the explained event. The panel then lists milestones, because events occur too
/// quickly to explain each one.
fn is_outdated(page: &PageHandle) -> bool {
    let latest_event = || page.run.with_player(|player| player.latest_of_interest().map(|event| event.id));
    page.selected_event.is_none() && page.run.is_playing() && page.run.revision().explained_event != latest_event()
}

pub fn select_event(page: &PageHandle, event: EventId) {
    page.run.go_to_event(event);
    page.dispatch(Change::SelectEvent(Some(event)));
}

/// Rerenders the component together with the cluster view when the election advances, and otherwise at the slower rate
/// used for text.
#[hook]
fn use_refresh(run: &RunHandle) {
    use_run(run, |run| run.revision().redraws);
    use_run_at(UpdateRate::ClusterRedraw, run, |run| {
        run.phases(|phases, player| {
            let is_small_cluster = player.world().monitors().len() <= MAX_MONITORS_FOR_EVENT_UPDATES;
            let event = is_small_cluster.then(|| player.latest_of_interest().map(|event| event.id));
            (phases.current_index(player), player.world().serving(), event)
        })
    });
}

#[component]
fn WhyView() -> Html {
    let page = &use_page();
    use_refresh(&page.run);
    let is_outdated = is_outdated(page);
    let event = explained_event(page).filter(|_| !is_outdated);
    let why = {
        let (run, lang) = (page.run.clone(), page.lang);
        use_memo((event, page.run.revision().history), move |(event, _)| {
            run.with_player(|player| explain(player, (*event)?, lang))
        })
    };
    let forecast = {
        let (run, lang) = (page.run.clone(), page.lang);
        use_memo(page.run.revision().history, move |_| run.with_player(|player| Ahead::of(player, lang)))
    };
    let expanded_event = use_state(|| None::<EventId>);

    let jumps = use_state(Vec::<Jump>::new);
    let summary = summarize(page, forecast.as_ref().as_ref());
    if is_outdated {
        let lines = page.run.phases(|phases, player| milestones(player, phases, page.lang));
        return html! {
            <div class="panel why">
                { summary_view(page, &summary) }
                <Milestones {lines} />
            </div>
        };
    }
    let Some(why) = &*why else {
        return html! {
            <div class="panel why"><p class="dim">{ page.lang.say(Phrase::WhyNothing) }</p></div>
        };
    };
    let is_expanded = *expanded_event == Some(why.event);
    let on_expand = {
        let event = why.event;
        Callback::from(move |_: MouseEvent| expanded_event.set(Some(event)))
    };
    let on_jump = {
        let jumps = jumps.clone();
        page.callback(move |page, target_event: EventId| {
            let mut history = Vec::new();
            if can_go_back(page, &jumps) {
                history.clone_from(&jumps);
            }
            history.push(Jump { previous_event: page.selected_event, previous_time: page.run.now(), target_event });
            jumps.set(history);
            select_event(page, target_event);
        })
    };
    let effects = page.run.with_player(|player| effects(player, why.event, page.lang));
    let preceding_text = [summary.sentence.as_str(), " ", &summary.more].concat();
    html! {
        <div class="panel why">
            { summary_view(page, &summary) }
            { back_button(page, &jumps) }
            <h2 class="what">{ render_heading(&why.head) }</h2>
            <p class="moment">{ &why.when }</p>
            if !why.story.is_empty() {
                <p class="say">{ with_terms( &why.story.text(), &preceding_text) }</p>
            }
            { render_causes(page, &why.causes, is_expanded, (on_expand, &on_jump)) }
            <section class="sect">
                <h3>
                    { page.lang.say(Phrase::WhyEffects) }
                    if effects.is_empty() { <span>{ page.lang.say(Phrase::WhyNoEffects) }</span> }
                </h3>
                <ol class="chain">{ for effects.iter().map(|effect| cause_line(page, effect, &on_jump)) }</ol>
            </section>
            <div class="foot">
                { step_details(why, page) }
                { breakpoint_button(page, Some(why.event), "stop") }
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct MilestonesProps {
    lines: Vec<Cause>,
}

#[component]
fn Milestones(MilestonesProps { lines }: &MilestonesProps) -> Html {
    let page = &use_page();
    let on_jump = page.callback(select_event);
    html! {
        if !lines.is_empty() {
            <section class="sect">
                <h3>{ page.lang.say(Phrase::MilestonesTitle) }</h3>
                <ol class="chain">{ for lines.iter().map(|line| cause_line(page, line, &on_jump)) }</ol>
            </section>
        }
    }
}

/// The collapsed Why panel beside a story. Shows a summary only once the story's notes no longer describe the run.
#[component]
pub fn Summary() -> Html {
    let page = &use_page();
    use_refresh(&page.run);
    let (run, lang) = (page.run.clone(), page.lang);
    // Compute a forecast only after the user has acted, because it would reveal the story's outcome.
    let forecast = use_memo(page.run.revision().history, move |_| {
        run.with_player(|player| (player.by_hand() > 0).then(|| Ahead::of(player, lang)).flatten())
    });
    // Omit the summary for a solved task, whose own text already includes it.
    let is_solved = matches!(page.run.story().with_lesson(Lesson::phase), Phase::Task(_, TaskStatus::Solved));
    html! {
        <div class="panel why summary">
            if !page.run.story().is_followed() && !is_solved {
                <p class="answer">
                    { prose::view_for_run(page, &summarize(page, forecast.as_ref().as_ref()).sentence) }
                </p>
            }
            <button type="button" class="quiet" onclick={page.on_click(Change::ExpandWhy)}>
                { page.lang.say(Phrase::WhyExplain) }</button>
        </div>
    }
}

fn summary_view(page: &PageHandle, InShort { sentence, more }: &InShort) -> Html {
    html! {
        <>
            <p class="answer">{ prose::view_for_run(page, sentence) }</p>
            if !more.is_empty() {
                <p class="since">{ prose::view_for_run(page, more) }</p>
            }
        </>
    }
}

/// Returns the forecast for the latest action if there is one, or else a summary of who leads and why.
fn summarize(page: &PageHandle, forecast: Option<&Ahead>) -> InShort {
    let prediction = forecast.and_then(|forecast| forecast.say(page.run.now(), page.lang));
    match prediction {
        Some(sentence) => InShort { sentence, ..InShort::default() },
        None => page.run.with_player(|player| answer(player, page.lang)),
    }
}

/// Whether the target of the last jump is still selected.
fn can_go_back(page: &PageHandle, jumps: &[Jump]) -> bool {
    jumps.last().is_some_and(|last_jump| page.selected_event == Some(last_jump.target_event))
}

fn back_button(page: &PageHandle, jumps: &UseStateHandle<Vec<Jump>>) -> Html {
    let Some(last_jump) = jumps.last().copied().filter(|_| can_go_back(page, jumps)) else {
        return Html::default();
    };
    let jumps = jumps.clone();
    let onclick = page.callback(move |page, _: MouseEvent| {
        jumps.set(jumps[..jumps.len() - 1].to_vec());
        page.run.go_to(last_jump.previous_time);
        page.dispatch(Change::SelectEvent(last_jump.previous_event));
    });
    html! {
        <button type="button" class="line way-back" {onclick}>
            { icon::BACK.view() }{ Phrase::WhyReturn.with("at", tenths(last_jump.previous_time.0)).text(page.lang) }
        </button>
    }
}

fn render_heading(heading: &Head) -> Html {
    html! {
        <>
            { &heading.before }
            if let Some((glyph, label)) = &heading.message {
                { svg::glyph(*glyph, "16") }
                <span class={["k-", glyph.hue].concat()}>{ label }</span>
            }
            { &heading.after }
        </>
    }
}

/// Renders a button that sets a breakpoint on the monitor and the final branch of `event`.
pub fn breakpoint_button(page: &PageHandle, event: Option<EventId>, class: &'static str) -> Html {
    // Offer no button for the second run of a comparison, because breakpoints apply only to the first.
    if page.run.is_second() {
        return Html::default();
    }
    let lang = page.lang;
    let breakpoint = page.run.with_player(|player| {
        let event = player.known_event(event?)?;
        let (mon, branch) = (event.mon?, event.branch()?);
        Some((mon, branch.id(), player.starting_rank(mon).0))
    });
    let title = breakpoint.map(|(mon, id, _)| {
        let mon_name = page.full_name(mon);
        Phrase::WhyStopTitle.with("mon", &mon_name).with("id", id).text(lang)
    });
    let onclick = page.callback(move |page, _: MouseEvent| {
        let condition = breakpoint.map(|(_, id, rank)| format!("branch {id} mon {rank}"));
        if condition.is_some_and(|condition| page.add_breakpoint(&condition)) {
            page.dispatch(Change::ShowBreakpoints(true));
        }
    });
    html! {
        <button type="button" {class} {title} disabled={breakpoint.is_none()} {onclick}>
            { lang.say(Phrase::WhyStop) }
        </button>
    }
}

fn render_causes(
    page: &PageHandle,
    causes: &[Cause],
    is_expanded: bool,
    (on_expand, on_jump): (Callback<MouseEvent>, &Callback<EventId>),
) -> Html {
    if causes.is_empty() {
        return Html::default();
    }
    let lang = page.lang;
    let count_label = match causes.len() {
        1 => lang.owned(Phrase::WhyCause),
        n => Phrase::WhyCauses.with("n", n as u64).text(lang),
    };
    // Collapse the middle, because the latest and the earliest causes are the most informative.
    let (leading_count, hidden_count) = if is_expanded || causes.len() <= MAX_COLLAPSED_CAUSES {
        (causes.len(), 0)
    } else {
        (MAX_COLLAPSED_CAUSES - 1 - EARLIEST_CAUSE_COUNT, causes.len() + 1 - MAX_COLLAPSED_CAUSES)
    };
    let render_cause = |cause: &Cause| cause_line(page, cause, on_jump);
    html! {
        <section class="sect">
            <h3>{ lang.say(Phrase::WhyBecause) }<span>{ count_label }</span></h3>
            <ol class="chain">
                { for causes[..leading_count].iter().map(render_cause) }
                if hidden_count > 0 {
                    <li><button type="button" class="more" onclick={on_expand}>
                        { Phrase::WhyMore.with("n", hidden_count as u64).text(lang) }
                    </button></li>
                }
                { for causes[leading_count + hidden_count..].iter().map(render_cause) }
            </ol>
        </section>
    }
}

fn cause_line(page: &PageHandle, cause: &Cause, on_jump: &Callback<EventId>) -> Html {
    let (event, on_jump) = (cause.event, on_jump.clone());
    let class = classes!(cause.missing.then_some("miss"), cause.by_hand.then_some("root"));
    html! {
        <li {class}>
            <button type="button" onclick={Callback::from(move |_: MouseEvent| on_jump.emit(event))}>
                <span class="dim">{ &cause.at }</span>
                if let Some(icon) = cause.icon {
                    { svg::glyph(icon, "13") }
                } else {
                    <i></i>
                }
                <span class="what">
                    <span>{ &cause.words }</span>
                    if cause.times > 1 {
                        <small>{ Phrase::WhyTimes.with("n", u64::from(cause.times)).text(page.lang) }</small>
                    }
                </span>
            </button>

        </li>
    }
}

/// Renders the buttons that select the monitor's previous or next event, or follow the latest event.
pub fn navigation_buttons(page: &PageHandle) -> Html {
    let lang = page.lang;
    let event = explained_event(page);
    let mon = page.run.with_player(|player| player.known_event(event?)?.mon);
    let mon_name = mon.map(|mon| page.full_name(mon)).unwrap_or_default();
    let step_button = |is_forward: bool, phrase: Phrase, icon: Icon| {
        let target_event = event.and_then(|event| page.run.with_player(|player| beside(player, event, is_forward)));
        let label = phrase.with("mon", &mon_name).text(lang);
        let onclick = page.callback(move |page, _: MouseEvent| {
            target_event.into_iter().for_each(|target_event| select_event(page, target_event))
        });
        html! {
            <button type="button" class="icon-only" title={label.clone()} aria-label={label}
                disabled={target_event.is_none()} {onclick}>{ icon.view() }</button>
        }
    };
    let is_following = page.selected_event.is_none();
    html! {
        <span class="nav">
            <button type="button" class="icon-only" title={lang.say(Phrase::WhyFollow)}
                aria-label={lang.say(Phrase::WhyFollow)} aria-pressed={is_following.to_string()}
                onclick={page.on_click(Change::SelectEvent(event.filter(|_| is_following)))}>
                { icon::FOLLOW.view() }
            </button>
            { step_button(false, Phrase::WhyPrevious, icon::BACK) }
            { step_button(true, Phrase::WhyNext, icon::STEP) }
        </span>
    }
}
