//! Works out what a click on a link plays. The page and `monscope check` both follow the result.

use super::claim::seconds;
use super::clip::{Clip, ClipSegment};
use super::links::{LinkAttributes, PlayTarget, ProseLink};
use super::spec::{FigureSpec, attribute_error, check_reachable};
use crate::mon::Time;
use crate::player::Player;
use crate::player::phases::PhaseKind;
use crate::scenario::syntax::DocError;
use crate::scenario::{By, Scenario};
use crate::sim::Action;
use crate::text::Phrase;

/// The instructions for playing one link, in the order of the fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The run and time to restore, or `None` to continue the current run.
    pub restore: Option<(Scenario, Time)>,
    pub actions: Vec<Action>,
    /// The range of the scrubber, which includes `start` and `stop`.
    pub clip: Clip,
    pub start: Time,
    pub stop: Time,
    /// The phase that the link names.
    pub phase: Option<ClipSegment>,
    /// The claims of `data-expect` that do not hold at `stop`.
    pub false_claims: Vec<DocError>,
}

impl Cue {
    /// Plans the link at `index`. In a figure with `steps`, the result does not depend on the `current` run.
    pub fn new(spec: &FigureSpec, links: &[LinkAttributes], index: usize, current: &Player) -> Result<Self, DocError> {
        let link = links[index].parse(&spec.scenario)?;
        let Some(mut player) = starting_player(spec, &link, &links[..index], current) else {
            return play(spec, &link, &mut current.clone());
        };

        let run = if player.user_action_count() == 0 { spec.scenario.clone() } else { player.single_run_document() };
        let restore = Some((run, player.now()));
        let cue = play(spec, &link, &mut player)?;
        Ok(Self { restore, ..cue })
    }
}

/// Returns the run in which `link` starts, or `None` if that is `current`.
pub(super) fn starting_player(
    spec: &FigureSpec,
    link: &ProseLink,
    earlier_links: &[LinkAttributes],
    current: &Player,
) -> Option<Player> {
    // An invalid link reports its own error, and does not affect the others.
    let mut earlier_links: Vec<_> = earlier_links.iter().filter_map(|link| link.parse(&spec.scenario).ok()).collect();
    if spec.has_steps {
        if link.resets {
            return Some(spec.new_player());
        }
        let last_reset = earlier_links.iter().rposition(|link| link.resets).unwrap_or(0);
        return Some(replay(spec, &earlier_links[last_reset..]));
    }

    // Without `steps`, only the earlier actions are replayed, and only if the link does not suit the current run.
    for earlier_link in &mut earlier_links {
        earlier_link.play = None;
    }
    if let Some(first_action) = link.actions.first() {
        // Start over if the action would have no effect, as on a second click.
        let is_redundant = current.world().is_redundant(first_action);
        return is_redundant.then(|| replay(spec, &earlier_links));
    }

    // Start over if the reader has applied other actions or the run lacks the phase, unless the replay lacks it.
    let target = link.play?;
    if has_only_actions_of(&earlier_links, current) && has_target(spec, current, target) {
        return None;
    }

    let replayed = replay(spec, &earlier_links);
    has_target(spec, &replayed, target).then_some(replayed)
}

/// Whether every action that the reader has applied belongs to one of `links`.
fn has_only_actions_of(links: &[ProseLink], player: &Player) -> bool {
    user_actions(player).all(|action| links.iter().any(|link| link.actions.contains(action)))
}

fn has_target(spec: &FigureSpec, player: &Player, target: PlayTarget) -> bool {
    match target {
        PlayTarget::Phase(kind) => Clip::with_phase(spec, player, kind, Time::ZERO).is_some(),
        PlayTarget::Time(_) => true,
    }
}

fn user_actions(player: &Player) -> impl Iterator<Item = &Action> {
    player.script().iter().filter(|entry| entry.by == By::User).map(|entry| &entry.action)
}

fn replay(spec: &FigureSpec, links: &[ProseLink]) -> Player {
    let mut player = spec.new_player();
    for link in links.iter().filter(|link| !link.actions.is_empty() || link.play.is_some()) {
        // A link that cannot play reports that when it is clicked.
        let _ = play(spec, link, &mut player);
    }
    player
}

/// Plays `link` from the position of `run`, and leaves the run where the link stops. An error changes nothing.
pub(super) fn play(spec: &FigureSpec, link: &ProseLink, run: &mut Player) -> Result<Cue, DocError> {
    let mut player = run.clone();
    for action in &link.actions {
        player.apply(action.clone()).map_err(|reason| attribute_error("data-do", reason))?;
    }

    let has_actions = !link.actions.is_empty();
    let Playback { mut clip, start, stop, phase } = match link.play {
        None => Playback::without_target(spec, &player, has_actions),
        Some(PlayTarget::Time(at)) => Playback::until(spec, &player, at, has_actions)?,
        Some(PlayTarget::Phase(kind)) => Playback::of_phase(spec, &player, kind)?,
    };
    // Count the applied actions up to the first one that differs from those that the notes describe.
    clip.step_action_count =
        user_actions(&player).zip(&spec.narrated_actions).take_while(|(applied, narrated)| applied == narrated).count();

    player.seek(stop);
    let failures = link.claims.iter().filter_map(|claim| claim.check(&player).err());
    let false_claims = failures.map(|message| attribute_error("data-expect", message)).collect();

    *run = player;
    Ok(Cue { restore: None, actions: link.actions.clone(), clip, start, stop, phase, false_claims })
}

/// The part of a run that a link plays, once its actions have been applied. The fields are those of [`Cue`].
struct Playback {
    clip: Clip,
    start: Time,
    stop: Time,
    phase: Option<ClipSegment>,
}

impl Playback {
    /// Plays the link's actions to their conclusion. A link without actions plays nothing.
    fn without_target(spec: &FigureSpec, player: &Player, has_actions: bool) -> Self {
        let clip = Clip::new(spec, player);
        let start = player.now();
        let stop = if has_actions { clip.end() } else { start };
        Self { clip, start, stop, phase: None }
    }

    /// Plays up to `stop`, and starts over if that time has passed.
    fn until(spec: &FigureSpec, player: &Player, stop: Time, has_actions: bool) -> Result<Self, DocError> {
        let now = player.now();
        if stop < now && spec.has_steps && has_actions {
            let message = Phrase::FigureStopBeforeAction.with("time", seconds(now.since(Time::ZERO)));
            return Err(attribute_error("data-play", message));
        }
        check_reachable("data-play", stop, &mut player.clone())?;

        let clip = Clip::including(spec, player, stop);
        // At `stop`, a link without actions would play nothing, so it starts over too.
        let continues = now < stop || (now == stop && has_actions);
        let start = if continues { now } else { clip.start() };
        Ok(Self { clip, start, stop, phase: None })
    }

    fn of_phase(spec: &FigureSpec, player: &Player, kind: PhaseKind) -> Result<Self, DocError> {
        let mut found = Clip::with_phase(spec, player, kind, Time::ZERO);
        // Another link may play past the figure's end, so also search up to its time.
        if found.is_none()
            && let Some(last_link_time) = spec.last_link_time
        {
            found = Clip::with_phase(spec, player, kind, last_link_time);
        }

        let Some((clip, segment, stop)) = found else {
            return Err(attribute_error("data-play", Phrase::FigureNoPhase.with("phase", kind.label())));
        };
        Ok(Self { clip, start: segment.start, stop, phase: Some(segment) })
    }
}
