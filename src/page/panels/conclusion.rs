//! How an episode ends, and what its conclusion offers to do next.

use monscope_core::lesson::{Command, Lesson};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::sim::Action;
use monscope_view::episodes::{ConclusionText, repair_label};
use monscope_view::learn::suggestion::{Suggestion, suggest};
use monscope_view::source::Direction;
use monscope_view::stage::verdict::verdict;
use yew::prelude::*;

use crate::course::next::{follows_path, use_path_destination};
use crate::phrase;
use crate::stage::{prose, svg};
use crate::state::{Change, PageHandle, Tool, use_page};
use crate::widgets::{translatable, with_stage_in_view};

/// What the main button of a conclusion does.
#[derive(Clone, PartialEq)]
pub(crate) enum Offer {
    /// Gives a stuck cluster a lasting quorum.
    Repair(Suggestion),
    /// Returns to this screen of the story, which explains the action that the reader has just applied.
    StoryScreen(usize),
    ReturnToLesson,
    Experiment(Suggestion),
    Path,
}

/// Returns what the conclusion of the current episode offers, if it has one.
pub(crate) fn offer(page: &PageHandle) -> Option<Offer> {
    // An offer could solve a task, and is not tested on both runs of a comparison.
    let story = page.run.story();
    if story.is_task_open() || page.run.first().second().is_some() {
        return None;
    }
    if let Some(repair) = repair(page) {
        return Some(Offer::Repair(repair));
    }
    if !has_finished_experiment(page) {
        return None;
    }

    if story.is_shown() && story.has_questions() {
        return Some(Offer::ReturnToLesson);
    }
    if page.run.with_player(Player::user_action_count) == 1
        && let Some(screen) = story.with_lesson(Lesson::preempted_screen)
    {
        return Some(Offer::StoryScreen(screen));
    }
    if let Some(suggestion) = suggestion(page) {
        return Some(Offer::Experiment(suggestion));
    }
    follows_path(page).then_some(Offer::Path)
}

/// Whether the episode has another step, or the script another action.
pub(super) fn has_next_step(page: &PageHandle) -> bool {
    page.run.phases(|phases, player| !phases.episodes.is_settled(player) || phases.episodes.next_stop(player).is_some())
}

/// Whether the cluster has recovered from a learner's own action. A presenter, an author, and an operator who simulates
/// a real cluster have plans of their own.
fn has_finished_experiment(page: &PageHandle) -> bool {
    let is_real_cluster = page.run.with_player(|player| page.case.is_real_cluster(player.scenario()));
    if !page.parts.has_all() || page.is_presenting || page.is_editing() || is_real_cluster {
        return false;
    }

    let has_acted = page.run.with_player(Player::user_action_count) > 0;
    let outcome = page.run.phases(|phases, player| phases.episodes.current(player).map(|episode| episode.outcome()));
    let has_recovered = outcome.is_some_and(|outcome| outcome != Outcome::Undecided && !outcome.is_stuck());
    has_acted && has_recovered && !has_next_step(page)
}

fn repair(page: &PageHandle) -> Option<Suggestion> {
    page.run.phases(|phases, player| {
        let label = repair_label(&phases.episodes, player, page.lang)?;
        Some(Suggestion { actions: phases.episodes.repair(player).to_vec(), label })
    })
}

fn suggestion(page: &PageHandle) -> Option<Suggestion> {
    page.run.phases(|phases, player| suggest(&phases.episodes.current(player)?, player, page.lang))
}

/// Renders how an episode ends, with buttons for the offer, and to replay the episode from `replay_from`.
pub(crate) fn conclusion_box(
    page: &PageHandle,
    conclusion: &ConclusionText,
    offer: Option<&Offer>,
    replay_from: Option<Time>,
) -> Html {
    let lang = page.lang;
    let scene = page.run.scene();
    let is_stuck = conclusion.outcome.is_stuck();
    let warns_of_netsplit = !is_stuck && !scene.splits.is_empty();
    let netsplit_warning = warns_of_netsplit.then(|| verdict(&scene, scene.now, lang).since);

    // The story's steps take the place of a replay.
    let second_button = match offer {
        Some(Offer::StoryScreen(_)) => {
            suggestion(page).map(|Suggestion { actions, label }| button("line", label, on_apply(page, actions)))
        }
        _ => replay_from.map(|start| button("line", lang.owned(phrase::EpisodeReplay), on_replay(page, start))),
    };

    html! {
        <div class={classes!("conclusion", is_stuck.then_some("stuck"))}>
            <p class="answer">{ prose::with_terms(&conclusion.summary) }</p>
            <p>{ translatable(&conclusion.explanation) }</p>
            if let Some(warning) = netsplit_warning { <p>{ translatable(svg::line(&warning)) }</p> }
            if let Some(Offer::Repair(_)) = offer { <p class="dim">{ lang.text(phrase::EpisodeRepair) }</p> }
            <div>{ offer.map(|offer| main_button(page, offer)) }{ second_button }</div>
        </div>
    }
}

fn main_button(page: &PageHandle, offer: &Offer) -> Html {
    let lang = page.lang;
    let (label, onclick) = match offer.clone() {
        Offer::Repair(Suggestion { actions, label }) => (label, on_apply(page, actions)),
        Offer::StoryScreen(screen) => (lang.owned(phrase::EpisodeExplain), on_return(page, Some(screen))),
        Offer::ReturnToLesson => (lang.owned(phrase::TaskLeave), on_return(page, None)),
        Offer::Experiment(Suggestion { actions, label }) => {
            (phrase::NextItem.with("title", label).text(lang), on_apply(page, actions))
        }
        Offer::Path => return html! { <PathButton /> },
    };
    button("primary solid", label, onclick)
}

/// The button that leaves the experiments for the path. It is a component, so that only this offer fetches the course.
#[component]
fn PathButton() -> Html {
    let page = &use_page();
    let Some(destination) = use_path_destination(page) else { return Html::default() };
    let label = destination.label(page.lang);
    button("primary solid", label, page.on_single_click(move |page| destination.open(page)))
}

fn button(class: &'static str, label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} onclick={with_stage_in_view(onclick)}>{ label }</button> }
}

fn on_apply(page: &PageHandle, actions: Vec<Action>) -> Callback<MouseEvent> {
    page.on_single_click(move |page| {
        // The hint of the earlier tool would describe another action than the one that plays.
        page.dispatch(Change::Tool(Tool::Select));
        for action in &actions {
            page.apply(action.clone());
        }
        page.run.set_playing(true);
    })
}

fn on_replay(page: &PageHandle, start: Time) -> Callback<MouseEvent> {
    page.on_single_click(move |page| {
        page.run.pause_at(start);
        page.run.skip_step(Direction::Forward);
    })
}

/// Returns a handler that drops the reader's actions, and shows the story at `screen`, or else where they left it.
fn on_return(page: &PageHandle, screen: Option<usize>) -> Callback<MouseEvent> {
    page.on_single_click(move |page| {
        page.run.story().send(Command::Return);
        if let Some(screen) = screen {
            page.run.story().send(Command::GoTo(screen));
        }
        page.dispatch(Change::RunLoaded);
        page.dispatch(Change::CollapseWhy);
    })
}
