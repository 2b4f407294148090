//! The causes and effects of the selected or latest event, shown in the Why panel.

use monscope_core::sim::EventId;
use monscope_core::text::tenths;
use monscope_view::panels::why::{Cause, effects, explain};
use yew::prelude::*;

use crate::browser::icon;
use crate::phrase;
use crate::stage::prose::with_terms;
use crate::stage::svg;
use crate::state::{Change, Jump, PageHandle, use_page, use_run};

/// Maximum number of rows in a collapsed list of causes.
const MAX_COLLAPSED_CAUSES: usize = 8;
/// Number of rows that a collapsed list reserves for the earliest causes.
const EARLIEST_CAUSE_COUNT: usize = 2;

/// Returns the event to explain: the selected one, or else the latest relevant one.
pub(super) fn explained_event(page: &PageHandle) -> Option<EventId> {
    page.run.with_player(|player| {
        if let Some(selected_event) = page.selected_event
            && player.known_event(selected_event).is_some()
        {
            return Some(selected_event);
        }
        let latest_event = || player.latest_election_event().map(|event| event.id);
        page.run.revision().explained_event.or_else(latest_event)
    })
}

pub(super) fn select_event(page: &PageHandle, event: EventId) {
    page.run.go_to_event(event);
    page.select_event(Some(event));
}

#[derive(PartialEq, Properties)]
pub(super) struct EventDetailsProps {
    pub on_close: Callback<()>,
}

#[component]
pub(super) fn EventDetails(EventDetailsProps { on_close }: &EventDetailsProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let event = explained_event(page);
    let why = {
        let run = page.run.clone();
        let lang = page.lang;
        use_memo((event, page.run.revision().history), move |(event, _)| {
            run.with_player(|player| explain(player, (*event)?, lang))
        })
    };
    let expanded_event = use_state(|| None::<EventId>);

    // Playback and new actions are explained by the episode.
    let action_count = page.run.with_player(|player| player.script().len());
    let initial_action_count = *use_memo((), |()| action_count);
    let should_close = page.run.is_playing() || action_count != initial_action_count || why.is_none();
    use_effect_with((should_close, on_close.clone()), |(should_close, on_close)| {
        if *should_close {
            on_close.emit(());
        }
    });

    let Some(why) = &*why else { return Html::default() };
    let is_expanded = *expanded_event == Some(why.event);
    let effects = page.run.with_player(|player| effects(player, why.event, page.lang));

    let on_expand = {
        let event = why.event;
        Callback::from(move |_: MouseEvent| expanded_event.set(Some(event)))
    };
    let on_jump = page.callback(jump_to_event);

    html! {
        <div class="panel why">
            <button type="button" class="line way-back" onclick={on_close.reform(|_| ())}>
                { icon::BACK.view() }{ page.lang.text(phrase::EpisodeBack) }
            </button>
            { back_button(page) }
            <h2 class="what">{ svg::headline(&why.head) }</h2>
            <p class="moment">{ &why.when }</p>
            if !why.description.is_empty() {
                <p class="say">{ with_terms(&why.description.text()) }</p>
            }
            { code_button(page, why.event) }
            { render_causes(page, &why.causes, is_expanded, on_expand, &on_jump) }
            <section class="sect">
                <h3>
                    { page.lang.text(phrase::WhyEffects) }
                    if effects.is_empty() { <span>{ page.lang.text(phrase::WhyNoEffects) }</span> }
                </h3>
                <ol class="chain">{ for effects.iter().map(|effect| cause_line(page, effect, &on_jump)) }</ol>
            </section>
        </div>
    }
}

fn code_button(page: &PageHandle, event: EventId) -> Option<Html> {
    let has_decision = page.run.with_player(|player| player.decision_of(event).is_some());
    if !has_decision {
        return None;
    }

    let onclick = page.on_single_click(move |page| {
        page.select_decision(event);
        page.dispatch(Change::Tab(super::code::PANEL.id));
    });
    let label = page.lang.text(phrase::CodeShow);
    Some(html! { <button type="button" class="text-button show-code" {onclick}>{ label }</button> })
}

/// Returns the jumps that led to the selected event.
fn jumps(page: &PageHandle) -> &[Jump] {
    let is_current = page.jumps.last().is_some_and(|jump| page.selected_event == Some(jump.target_event));
    if is_current { &page.jumps } else { &[] }
}

/// Selects an event, and offers a way back to the current selection and time.
pub(super) fn jump_to_event(page: &PageHandle, target_event: EventId) {
    let jump = Jump { previous_event: page.selected_event, previous_time: page.run.now(), target_event };
    page.dispatch(Change::Jumps([jumps(page), &[jump]].concat()));
    select_event(page, target_event);
}

fn back_button(page: &PageHandle) -> Html {
    let Some((&last_jump, earlier_jumps)) = jumps(page).split_last() else { return Html::default() };
    let label = phrase::WhyReturn.with("at", tenths(last_jump.previous_time.as_micros())).text(page.lang);

    let earlier_jumps = earlier_jumps.to_vec();
    let onclick = page.callback(move |page, _: MouseEvent| {
        page.dispatch(Change::Jumps(earlier_jumps.clone()));
        page.run.go_to(last_jump.previous_time);
        page.select_event(last_jump.previous_event);
    });

    html! { <button type="button" class="line way-back" {onclick}>{ icon::BACK.view() }{ label }</button> }
}

/// Renders a button that sets a breakpoint on the monitor and the final branch of `event`.
pub(super) fn breakpoint_button(page: &PageHandle, event: Option<EventId>, class: &'static str) -> Html {
    // Offer no button for the second run of a comparison, because breakpoints apply only to the first.
    if page.run.is_second() {
        return Html::default();
    }

    let lang = page.lang;
    let breakpoint = page.run.with_player(|player| {
        let event = player.known_event(event?)?;
        let mon = event.mon?;
        let branch = event.branch()?;
        Some((mon, branch.id(), player.starting_rank(mon).0))
    });
    let title = breakpoint.map(|(mon, ..)| phrase::WhyStopTitle.with("mon", page.full_name(mon)).text(lang));

    let onclick = page.callback(move |page, _: MouseEvent| {
        let Some((_, branch_id, rank)) = breakpoint else { return };
        let was_added = page.add_breakpoint(&format!("branch {branch_id} mon {rank}"));
        if was_added {
            page.dispatch(Change::ShowBreakpoints(true));
        }
    });

    html! {
        <button type="button" {class} {title} disabled={breakpoint.is_none()} {onclick}>
            { lang.text(phrase::WhyStop) }
        </button>
    }
}

fn render_causes(
    page: &PageHandle,
    causes: &[Cause],
    is_expanded: bool,
    on_expand: Callback<MouseEvent>,
    on_jump: &Callback<EventId>,
) -> Html {
    if causes.is_empty() {
        return Html::default();
    }

    let lang = page.lang;
    let count_label = match causes.len() {
        1 => lang.owned(phrase::WhyCause),
        n => phrase::WhyCauses.with("n", n as u64).text(lang),
    };

    // Collapse the middle, because the latest and the earliest causes are the most informative.
    let (leading_count, hidden_count) = if is_expanded || causes.len() <= MAX_COLLAPSED_CAUSES {
        (causes.len(), 0)
    } else {
        // The button that expands the list takes one row.
        let shown_count = MAX_COLLAPSED_CAUSES - 1;
        (shown_count - EARLIEST_CAUSE_COUNT, causes.len() - shown_count)
    };
    let render_cause = |cause: &Cause| cause_line(page, cause, on_jump);

    html! {
        <section class="sect">
            <h3>{ lang.text(phrase::WhyBecause) }<span>{ count_label }</span></h3>
            <ol class="chain">
                { for causes[..leading_count].iter().map(render_cause) }
                if hidden_count > 0 {
                    <li><button type="button" class="more" onclick={on_expand}>
                        { phrase::WhyMore.with("n", hidden_count as u64).text(lang) }
                    </button></li>
                }
                { for causes[leading_count + hidden_count..].iter().map(render_cause) }
            </ol>
        </section>
    }
}

fn cause_line(page: &PageHandle, cause: &Cause, on_jump: &Callback<EventId>) -> Html {
    let class = classes!(cause.missing.then_some("miss"), cause.is_action.then_some("root"));
    let event = cause.event;
    let on_jump = on_jump.clone();
    let onclick = Callback::from(move |_: MouseEvent| on_jump.emit(event));

    html! {
        <li {class}>
            <button type="button" {onclick}>
                <span class="dim">{ &cause.at }</span>
                if let Some(icon) = cause.icon {
                    { svg::glyph(icon, "13") }
                } else {
                    <i></i>
                }
                <span class="what">
                    <span>{ &cause.text }</span>
                    if cause.times > 1 {
                        <small>{ phrase::WhyTimes.with("n", u64::from(cause.times)).text(page.lang) }</small>
                    }
                </span>
            </button>
        </li>
    }
}
