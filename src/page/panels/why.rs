//! The Why panel: the steps and conclusion of the current episode, or the details of a selected event.

use monscope_core::mon::{Span, Time};
use monscope_view::episodes::{EpisodeText, StepText};
use monscope_view::source::Direction;
use web_sys::Element;
use yew::prelude::*;

use super::PanelEntry;
use super::conclusion::{Offer, conclusion_box, has_next_step, offer};
use super::event_details::{EventDetails, select_event};
use super::votes::vote_buttons;
use crate::browser::host::set_scroll_top;
use crate::browser::{SizeObserver, use_element};
use crate::phrase;
use crate::stage::svg;
use crate::state::{Change, EDITOR_TAB, PageHandle, SANDBOX_START, UpdateRate, use_page, use_run, use_run_at};
use crate::widgets::{step_buttons, translatable, with_stage_in_view};

pub(crate) const PANEL: PanelEntry =
    PanelEntry { id: "why", title: phrase::WhyTitle, shortcut_key: "1", view: |_| html! { <WhyView /> } };

/// The number of earlier episodes that are summarized above the current one.
const EARLIER_EPISODES: usize = 3;

/// Rerenders the component together with the cluster view when the episode advances, and when its numbers change.
#[hook]
pub fn use_refresh(page: &PageHandle) {
    use_run(&page.run, |run| {
        let whole_seconds = run.now().as_micros().div_ceil(Span::SECOND.as_micros());
        (run.revision().commands, whole_seconds)
    });
    use_run_at(UpdateRate::ClusterRedraw, &page.run, |run| {
        run.phases(|phases, player| {
            let episode = phases.episodes.current(player)?;
            Some((episode.first_event, episode.actions.len(), episode.all_steps.len(), episode.outcome()))
        })
    });
}

/// Keeps the latest text in view. Only the panel scrolls, because on a phone the cluster is above it.
#[hook]
fn use_scroll_to_end(root: &NodeRef, current: Option<&EpisodeText>, offer: Option<Offer>, shows_details: bool) {
    let progress = current.map(|episode| (episode.start, episode.steps.len(), episode.conclusion.is_some()));
    use_element(root, (progress, offer, shows_details), |root: Element| {
        // Observe the parent, because opening an earlier episode can add a scrollbar, which resizes the panel.
        SizeObserver::new(&root.parent_element()?, move || set_scroll_top(&root, root.scroll_height()))
    });
}

#[component]
fn WhyView() -> Html {
    let page = &use_page();
    use_refresh(page);
    let dispatcher = page.ui.dispatcher();
    use_effect_with((), move |()| move || dispatcher.dispatch(Change::FollowEvents(false)));
    let shows_details = page.follows_events || page.selected_event.is_some();
    let mut episodes = recent_episodes(page);
    let current = episodes.pop();
    let root = use_node_ref();
    let offer = offer(page);
    use_scroll_to_end(&root, current.as_ref(), offer.clone(), shows_details);

    let on_follow_events = |is_following: bool| {
        page.callback(move |page, ()| {
            page.dispatch(Change::FollowEvents(is_following));
            page.dispatch(Change::SelectEvent(None));
        })
    };
    if shows_details {
        return html! { <EventDetails on_close={on_follow_events(false)} /> };
    }
    let Some(current @ EpisodeText { title, steps, conclusion, .. }) = &current else {
        return html! { <div class="panel why"><p class="dim">{ page.lang.text(phrase::WhyNothing) }</p></div> };
    };

    let episodes_after_startup = episodes.iter().filter(|episode| episode.start > Time::ZERO);
    let is_latest = |index: usize| index + 1 == steps.len() && conclusion.is_none();
    let is_untouched = is_untouched_sandbox(page);

    html! {
        <>
            <div class="panel why episodes" ref={root}>
                { for episodes_after_startup.map(|episode| earlier_episode(page, episode)) }
                if is_untouched {
                    <h2>{ translatable(page.lang.text(phrase::EpisodeInviteTitle)) }</h2>
                    <p class="answer">{ translatable(page.lang.text(phrase::EpisodeInvite)) }</p>
                } else {
                    <h2>{ translatable(title) }</h2>
                    <ol class="episode-steps">
                        { for steps.iter().enumerate().map(|(index, step)| step_item(page, step, is_latest(index))) }
                    </ol>
                    if !has_conclusion_row(page) {
                        { render_conclusion(page, current, offer.as_ref()) }
                    }
                }
                if !page.run.is_playing() {
                    <button type="button" class="text-button" onclick={on_follow_events(true).reform(|_| ())}>
                        { page.lang.text(phrase::EpisodeLatestEvent) }
                    </button>
                }
            </div>
            if !is_untouched && !has_story_buttons(page) { { footer(page, offer.is_some()) } }
        </>
    }
}

/// Whether the conclusion is above the tabs, because a phone's screen ends there. The editor and the tall panels need
/// that room themselves, and in an embed the tabs stay in place.
pub(super) fn has_conclusion_row(page: &PageHandle) -> bool {
    let needs_room = super::shows_tall_panel(page) || page.tab == EDITOR_TAB;
    let is_whole_page = page.storage.owns_tab() && page.parts.has_all();
    page.is_phone && is_whole_page && !page.is_presenting && !needs_room && !has_story_buttons(page)
}

#[component]
pub(super) fn ConclusionRow() -> Html {
    let page = &use_page();
    use_refresh(page);
    let current = page.run.phases(|phases, player| {
        let episode = phases.episodes.current(player)?;
        Some(EpisodeText::new(&episode, player, page.lang))
    });

    html! {
        <div class="conclusion-row">
            if let Some(current) = &current && !is_untouched_sandbox(page) {
                { render_conclusion(page, current, offer(page).as_ref()) }
            }
        </div>
    }
}

fn render_conclusion(page: &PageHandle, episode: &EpisodeText, offer: Option<&Offer>) -> Html {
    let Some(conclusion) = &episode.conclusion else { return Html::default() };
    let can_replay = !episode.steps.is_empty() && !has_story_buttons(page);
    conclusion_box(page, conclusion, offer, can_replay.then_some(episode.start))
}

/// Whether a story or a task has its own buttons to move through the run.
fn has_story_buttons(page: &PageHandle) -> bool {
    page.run.first().story().is_followed() || page.run.story().is_task_open()
}

/// Returns the current episode and the few before it, oldest first.
fn recent_episodes(page: &PageHandle) -> Vec<EpisodeText> {
    page.run.phases(|phases, player| {
        let recent = phases.episodes.started(player).rev().take(EARLIER_EPISODES + 1).rev();
        recent.map(|episode| EpisodeText::new(&episode, player, page.lang)).collect()
    })
}

/// Whether the user has seen nothing happen yet. The sandbox opens after the startup, so that does not count.
fn is_untouched_sandbox(page: &PageHandle) -> bool {
    page.parts.has_all()
        && !page.run.story().is_shown()
        && page.run.now() >= SANDBOX_START
        && page.run.phases(|phases, player| phases.episodes.is_uneventful(player))
}

/// Renders Back and Continue. The offer of a conclusion takes the place of Continue.
fn footer(page: &PageHandle, has_offer: bool) -> Html {
    let can_go_back = page.run.now() > Time::ZERO;
    // After the last step, Continue resumes playback.
    let can_continue = has_next_step(page) || !page.run.is_playing();

    let on_turn = |direction| with_stage_in_view(page.callback(move |page, _| turn_step(page, direction)));
    let on_back = can_go_back.then(|| on_turn(Direction::Back));
    let on_next = can_continue.then(|| on_turn(Direction::Forward));
    let is_at_offer = has_offer && !has_next_step(page);
    let main = if is_at_offer { None } else { Some((page.lang.owned(phrase::StoryContinue), on_next)) };

    html! {
        <div class={classes!("why-foot", page.run.is_stepping().then_some("stepping"))}>
            { step_buttons(page.lang, on_back, main, Html::default()) }
        </div>
    }
}

/// Moves by one step. After the last one, resumes playback.
pub(crate) fn turn_step(page: &PageHandle, direction: Direction) {
    if direction == Direction::Back || has_next_step(page) {
        page.run.skip_step(direction)
    } else {
        page.run.set_playing(true)
    }
}

fn earlier_episode(page: &PageHandle, episode: &EpisodeText) -> Html {
    html! {
        <details key={format!("{} {}", episode.start, episode.title)} class="earlier">
            <summary>{ translatable(episode.summary(page.lang)) }</summary>
            <ol class="episode-steps">{ for episode.steps.iter().map(|step| step_item(page, step, false)) }</ol>
            if let Some(conclusion) = &episode.conclusion { <p>{ translatable(conclusion.text()) }</p> }
        </details>
    }
}

fn step_item(page: &PageHandle, step: &StepText, is_latest: bool) -> Html {
    let StepText { event, at, moment, .. } = *step;
    // List the votes only if the cluster view does not already show what became of each.
    let lists_votes = is_latest && step.votes.iter().any(|row| !row.result.is_visible());

    let on_select = page.on_single_click(move |page| {
        page.run.pause_at(moment);
        page.select_decision(event);
    });

    html! {
        <li aria-current={is_latest.then_some("step")}>
            <button type="button" onclick={on_select}>
                <span class="dim">{ page.lang.span_left(at.since(Time::ZERO)) }</span>{ " " }
                { translatable(svg::line(&step.text)) }
            </button>
            if lists_votes {
                <div role="group" aria-label={page.lang.text(phrase::VotesLabel)}>
                    { vote_buttons(page, &step.votes, false) }
                </div>
            }
            if is_latest {
                <button type="button" class="text-button"
                    onclick={page.on_single_click(move |page| select_event(page, event))}>
                    { page.lang.text(phrase::EpisodeDetails) }
                </button>
            }
        </li>
    }
}
