//! The actions that a reader has applied to a figure, in a form that can be played under another value of `vary`.

use std::rc::Rc;

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::syntax::DocError;
use monscope_core::scenario::{By, Scripted};
use monscope_core::sim::Action;

use super::actions::parse_actions;
use super::clip::Clip;
use super::cue::{Cue, FigurePosition, apply_actions};
use super::links::ProseLink;
use super::planner::Plan;
use super::spec::FigureSpec;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReaderActions(Vec<Batch>);

/// The actions of one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Batch {
    /// The time since the previous batch or the figure's start. It is `None` if the reader waited for the previous
    /// batch to conclude, which takes another time under each value.
    delay: Option<Span>,
    /// The actions as text, because a monitor's id can depend on the value.
    actions: Vec<String>,
}

impl ReaderActions {
    /// Collects the actions of buttons, clicks, links and the API from a run of `spec`.
    pub fn new(spec: &FigureSpec, player: &Player, phases: &Phases) -> Self {
        let entries: Vec<&Scripted> = player.script().iter().filter(|entry| entry.by == By::User).collect();
        let Some(last_entry) = entries.last() else { return Self::default() };

        // The reader may have scrubbed back to before the actions.
        let mut player = player.clone();
        if player.now() < last_entry.at {
            player.seek(last_entry.at);
        }
        let mut episodes = phases.episodes.clone();
        episodes.complete(&player, usize::MAX);
        let follows_conclusion =
            |at: Time| episodes.started(&player).any(|episode| episode.end == Some(at) && episode.conclusion.is_some());

        let mut batches = Vec::new();
        let mut previous_at = spec.from;
        for entries in entries.chunk_by(|a, b| a.at == b.at) {
            let at = entries[0].at;
            let has_waited = !batches.is_empty() && follows_conclusion(at);
            batches.push(Batch {
                delay: if has_waited { None } else { Some(at.max(previous_at).since(previous_at)) },
                actions: entries.iter().map(|entry| portable_text(spec, &entry.action)).collect(),
            });
            previous_at = at;
        }
        Self(batches)
    }

    /// Plans to play the last batch under `spec`, after the earlier ones. Returns `None` if there are no actions.
    pub fn plan(&self, spec: &FigureSpec, opening: &FigurePosition) -> Result<Option<Plan>, DocError> {
        let Some((last_batch, earlier_batches)) = self.0.split_last() else { return Ok(None) };

        let mut position = opening.clone();
        for batch in earlier_batches {
            batch.wait(spec, &mut position);
            apply_actions(&batch.parse(spec)?, &mut position.player)?;
            position.phases.complete(&position.player);
        }
        last_batch.wait(spec, &mut position);

        let link = ProseLink { actions: last_batch.parse(spec)?, ..ProseLink::default() };
        let (cue, end) = Cue::new(spec, &link, &position)?;
        Ok(Some(Plan { start: Some(Rc::new(position)), cue: Rc::new(cue), end: Rc::new(end) }))
    }
}

impl Batch {
    /// Advances from the previous batch to the time of this one.
    fn wait(&self, spec: &FigureSpec, FigurePosition { player, phases, .. }: &mut FigurePosition) {
        let at = match self.delay {
            Some(delay) => player.now() + delay,
            None => Clip::new(spec, player, phases).end(),
        };
        player.seek(at);
    }

    fn parse(&self, spec: &FigureSpec) -> Result<Vec<Action>, DocError> {
        let mut actions = parse_actions("", &self.actions.join(";"), &spec.scenario)?;
        for action in &mut actions {
            spec.scenario.extend_action(action, spec.common_size);
        }
        Ok(actions)
    }
}

/// Writes an action so that it reads the same under every value: a partition omits the monitors that were added to it.
fn portable_text(spec: &FigureSpec, action: &Action) -> String {
    let scenario = &spec.scenario;
    let mut written = action.clone();
    if let Action::Partition { groups, .. } = &mut written {
        let added_indices = spec.common_size..scenario.monmap_size();
        for group in groups {
            group.retain(|mon| !added_indices.contains(&mon.index()));
        }
    }

    let mut extended = written.clone();
    scenario.extend_action(&mut extended, spec.common_size);
    scenario.named_action_text(if extended == *action { &written } else { action })
}
