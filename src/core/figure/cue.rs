//! Works out what a click on a link plays. The page and `monscope check` both follow the result.

use super::claim::seconds;
use super::clip::{Clip, ClipSegment};
use super::links::{LinkAttributes, PlayTarget, ProseLink};
use super::spec::{FigureSpec, attribute_error, check_reachable};
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::{Action, By, DocError, Scenario};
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
        let replacement = starting_player(spec, &link, &links[..index], current);
        let restore = replacement.as_ref().map(|player| {
            (if player.by_hand() == 0 { spec.scenario.clone() } else { player.single_run_document() }, player.now())
        });
        Ok(Self { restore, ..play(spec, &link, &mut replacement.unwrap_or_else(|| current.clone()))? })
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
        let last_reset = earlier_links.iter().rposition(|link| link.resets).unwrap_or(0);
        return Some(replay(spec, if link.resets { &[] } else { &earlier_links[last_reset..] }));
    }
    // Without `steps`, only the earlier actions are replayed, and only if the link does not suit the current run.
    earlier_links.iter_mut().for_each(|link| link.play = None);
    if let Some(first_action) = link.actions.first() {
        return current.world().is_redundant(first_action).then(|| replay(spec, &earlier_links));
    }
    let target = link.play?;
    let has_target = |player: &Player| match target {
        PlayTarget::Phase(kind) => Clip::with_phase(spec, player, kind, Time::ZERO).is_some(),
        PlayTarget::Time(_) => true,
    };
    let mut user_actions = current.script().iter().filter(|entry| entry.by == By::User);
    let reader_followed_links =
        user_actions.all(|entry| earlier_links.iter().any(|link| link.actions.contains(&entry.action)));
    if reader_followed_links && has_target(current) {
        return None;
    }
    Some(replay(spec, &earlier_links)).filter(has_target)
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
    let player = &mut run.clone();
    for action in &link.actions {
        player.apply(action.clone()).map_err(|reason| attribute_error("data-do", reason))?;
    }
    let now = player.now();
    let (start, stop, phase, mut clip) = match link.play {
        None => {
            let clip = Clip::new(spec, player);
            (now, if link.actions.is_empty() { now } else { clip.end() }, None, clip)
        }
        Some(PlayTarget::Time(at)) if at < now && spec.has_steps && !link.actions.is_empty() => {
            let message = Phrase::FigureStopBeforeAction.with("time", seconds(now.since(Time::ZERO)));
            return Err(attribute_error("data-play", message));
        }
        Some(PlayTarget::Time(at)) => {
            check_reachable("data-play", at, &mut player.clone())?;
            let clip = Clip::including(spec, player, at);
            (if now < at || now == at && !link.actions.is_empty() { now } else { clip.start() }, at, None, clip)
        }
        Some(PlayTarget::Phase(kind)) => {
            let (clip, segment, stop) = Clip::with_phase(spec, player, kind, Time::ZERO)
                .or_else(|| Clip::with_phase(spec, player, kind, spec.last_link_time?))
                .ok_or_else(|| attribute_error("data-play", Phrase::FigureNoPhase.with("phase", kind.label())))?;
            (segment.start, stop, Some(segment), clip)
        }
    };
    let applied = player.script().iter().filter(|entry| entry.by == By::User);
    clip.step_action_count = applied.zip(&spec.narrated_actions).take_while(|(entry, it)| entry.action == **it).count();
    player.seek(stop);
    let failures = link.claims.iter().filter_map(|claim| claim.check(player).err());
    let false_claims = failures.map(|message| attribute_error("data-expect", message)).collect();
    std::mem::swap(run, player);
    Ok(Cue { restore: None, actions: link.actions.clone(), clip, start, stop, phase, false_claims })
}
