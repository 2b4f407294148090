//! The Why panel: the steps and conclusion of the current episode, or the details of a selected event.

use monscope_core::mon::{Span, Time};
use monscope_view::episodes::{ConclusionText, EpisodeText, StepText, repair_label};
use monscope_view::source::Direction;
use monscope_view::stage::verdict::verdict;
use web_sys::Element;
use yew::prelude::*;

use super::PanelEntry;
use super::event_details::{EventDetails, select_event};
use super::votes::vote_buttons;
use crate::browser::host::set_scroll_top;
use crate::browser::{SizeObserver, use_element};
use crate::phrase;
use crate::stage::{prose, svg};
use crate::state::{Change, PageHandle, SANDBOX_START, UpdateRate, use_page, use_run, use_run_at};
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
fn use_scroll_to_end(page: &PageHandle, root: &NodeRef, current: Option<&EpisodeText>, shows_details: bool) {
    let progress = current.map(|episode| (episode.start, episode.steps.len(), episode.conclusion.is_some()));
    use_element(root, (progress, offered_repair(page), shows_details), |root: Element| {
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
    use_scroll_to_end(page, &root, current.as_ref(), shows_details);

    let on_follow_events = |is_following: bool| {
        page.callback(move |page, ()| {
            page.dispatch(Change::FollowEvents(is_following));
            page.dispatch(Change::SelectEvent(None));
        })
    };
    if shows_details {
        return html! { <EventDetails on_close={on_follow_events(false)} /> };
    }
    let Some(EpisodeText { start, title, steps, conclusion }) = &current else {
        return html! { <div class="panel why"><p class="dim">{ page.lang.text(phrase::WhyNothing) }</p></div> };
    };

    let episodes_after_startup = episodes.iter().filter(|episode| episode.start > Time::ZERO);
    let is_latest = |index: usize| index + 1 == steps.len() && conclusion.is_none();
    let is_untouched = is_untouched_sandbox(page);
    let has_story_buttons = page.run.first().story().is_followed() || page.run.story().is_task_open();
    let can_replay = !steps.is_empty() && !has_story_buttons;
    let replay_from = can_replay.then_some(*start);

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
                    if let Some(conclusion) = conclusion {
                        { conclusion_box(page, conclusion, replay_from) }
                    }
                }
                if !page.run.is_playing() {
                    <button type="button" class="text-button" onclick={on_follow_events(true).reform(|_| ())}>
                        { page.lang.text(phrase::EpisodeLatestEvent) }
                    </button>
                }
            </div>
            if !is_untouched && !has_story_buttons { { footer(page) } }
        </>
    }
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

fn footer(page: &PageHandle) -> Html {
    let can_go_back = page.run.now() > Time::ZERO;
    // After the last step, Continue resumes playback.
    let can_continue = has_next_step(page) || !page.run.is_playing();

    let on_turn = |direction| with_stage_in_view(page.callback(move |page, _| turn_step(page, direction)));
    let on_back = can_go_back.then(|| on_turn(Direction::Back));
    let on_next = can_continue.then(|| on_turn(Direction::Forward));
    let main = (page.lang.owned(phrase::StoryContinue), on_next);

    html! {
        <div class={classes!("why-foot", page.run.is_stepping().then_some("stepping"))}>
            { step_buttons(page.lang, on_back, Some(main), Html::default()) }
        </div>
    }
}

fn has_next_step(page: &PageHandle) -> bool {
    page.run.phases(|phases, player| !phases.episodes.is_settled(player) || phases.episodes.next_stop(player).is_some())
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

/// Returns the text of the repair button. A repair would solve a task, and is not tested on both runs of a comparison.
fn offered_repair(page: &PageHandle) -> Option<String> {
    let is_offered = !page.run.story().is_task_open() && page.run.first().second().is_none();
    let label = page.run.phases(|phases, player| repair_label(&phases.episodes, player, page.lang));
    if is_offered { label } else { None }
}

fn apply_repair(page: &PageHandle) {
    let actions = page.run.phases(|phases, player| phases.episodes.repair(player).to_vec());
    for action in actions {
        page.apply(action);
    }
    page.run.set_playing(true);
}

/// Renders how an episode ends, with buttons that repair the cluster and that replay the episode from `replay_from`.
pub(crate) fn conclusion_box(page: &PageHandle, conclusion: &ConclusionText, replay_from: Option<Time>) -> Html {
    let lang = page.lang;
    let scene = page.run.scene();
    let repair = offered_repair(page);
    let is_stuck = conclusion.outcome.is_stuck();
    let warns_of_netsplit = !is_stuck && !scene.splits.is_empty();
    let netsplit_warning = warns_of_netsplit.then(|| verdict(&scene, scene.now, lang).since);

    let on_repair = page.on_single_click(apply_repair);
    let on_replay = replay_from.map(|start| {
        with_stage_in_view(page.on_single_click(move |page| {
            page.run.pause_at(start);
            page.run.skip_step(Direction::Forward);
        }))
    });

    html! {
        <div class={classes!("conclusion", is_stuck.then_some("stuck"))}>
            <p class="answer">{ prose::with_terms(&conclusion.summary) }</p>
            <p>{ translatable(&conclusion.explanation) }</p>
            if let Some(warning) = netsplit_warning { <p>{ translatable(svg::line(&warning)) }</p> }
            if repair.is_some() { <p class="dim">{ lang.text(phrase::EpisodeRepair) }</p> }
            <div>
                if let Some(label) = repair {
                    <button type="button" class="solid" onclick={with_stage_in_view(on_repair)}>{ label }</button>
                }
                if let Some(onclick) = on_replay {
                    <button type="button" class="line" {onclick}>{ lang.text(phrase::EpisodeReplay) }</button>
                }
            </div>
        </div>
    }
}
