//! Decides where each link of a figure starts, and keeps the results, so that a click need not replay earlier links.

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::syntax::DocError;

use super::clip::{Clip, PhaseChoice};
use super::cue::{Cue, FigurePosition, find_call, user_actions};
use super::links::{LinkAttributes, PlayTarget, ProseLink};
use super::spec::FigureSpec;

/// The most memory for the events and keyframes of one planner's positions. The least recently used are dropped.
const MAX_KEPT_BYTES: usize = 32 << 20;
/// The start and the end of the latest link are kept whatever their size.
const MIN_KEPT_POSITIONS: usize = 2;

/// What a click on a link plays.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The position to restore, or `None` to continue the current run.
    pub start: Option<Rc<FigurePosition>>,
    pub cue: Rc<Cue>,
    pub end: Rc<FigurePosition>,
}

/// The links of one figure under one value of `vary`, and what they play when they are followed in order.
///
/// With `steps`, every link is part of that sequence. Otherwise, the sequence has only the actions of the links, and
/// is used when a link does not suit the reader's run.
#[derive(Default)]
pub struct Planner {
    links: Vec<Result<ProseLink, DocError>>,
    /// The cue of each link in the sequence, once it has been planned.
    cues: Vec<Option<Result<Rc<Cue>, DocError>>>,
    opening: Option<Rc<FigurePosition>>,
    /// Link indices and the positions at which those links stop, least recently used first.
    ends: Vec<(usize, Rc<FigurePosition>)>,
}

impl Planner {
    pub fn new(spec: &FigureSpec, links: &[LinkAttributes]) -> Self {
        let links: Vec<_> = links.iter().map(|link| spec.parse_link(link)).collect();
        Self { cues: vec![None; links.len()], links, ..Self::default() }
    }

    fn link(&self, index: usize) -> Option<&ProseLink> {
        self.links.get(index)?.as_ref().ok()
    }

    /// Plans the link at `index`. `current` returns the reader's position, which a figure with `steps` ignores.
    pub fn plan(
        &mut self,
        spec: &FigureSpec,
        index: usize,
        current: &dyn Fn() -> Rc<FigurePosition>,
    ) -> Result<Plan, DocError> {
        let link = self.links[index].clone()?;
        if spec.has_steps {
            let start = self.start_in_sequence(spec, index);
            let (cue, end) = self.play_in_sequence(spec, index, &start)?;
            return Ok(Plan { start: Some(start), cue, end });
        }

        let current = current();
        let start = self.replacement_start(spec, &link, index, &current);
        let (cue, end) = Cue::new(spec, &link, start.as_ref().unwrap_or(&current))?;
        Ok(Plan { start, cue: Rc::new(cue), end: Rc::new(end) })
    }

    /// In a figure without `steps`, returns the position from which `link` starts over, if it does not suit `current`.
    fn replacement_start(
        &mut self,
        spec: &FigureSpec,
        link: &ProseLink,
        index: usize,
        current: &FigurePosition,
    ) -> Option<Rc<FigurePosition>> {
        if link.sets_value {
            return Some(self.opening(spec));
        }
        if let Some(first_action) = link.actions.first() {
            // Start over if the action would have no effect, as on a second click.
            let is_redundant = current.player.world().is_redundant(first_action);
            return is_redundant.then(|| self.start_in_sequence(spec, index));
        }

        // Start over if the reader has applied other actions or the run lacks the target, unless the replay lacks it.
        let target = link.play?;
        if self.explains_actions(index, &current.player) && has_target(spec, current, target) {
            return None;
        }

        let replayed = self.start_in_sequence(spec, index);
        has_target(spec, &replayed, target).then_some(replayed)
    }

    /// Whether every action that the reader has applied belongs to a link before `index`.
    fn explains_actions(&self, index: usize, player: &Player) -> bool {
        let earlier_links = || self.links[..index].iter().flatten();
        user_actions(player).all(|action| earlier_links().any(|link| link.actions.contains(action)))
    }

    /// Returns the position that the links before `index` lead to. It replays only those after the latest kept end.
    fn start_in_sequence(&mut self, spec: &FigureSpec, index: usize) -> Rc<FigurePosition> {
        let resets = |index: &usize| self.link(*index).is_some_and(|link| link.starts_over(spec.has_steps));
        let first_index = (0..=index).rfind(resets).unwrap_or(0);

        let kept_indices = self.ends.iter().map(|(kept_index, _)| *kept_index);
        let latest_kept = kept_indices.filter(|kept_index| (first_index..index).contains(kept_index)).max();
        let mut position = match latest_kept.and_then(|kept_index| self.use_kept_end(kept_index)) {
            Some(end) => end,
            None => self.opening(spec),
        };

        for earlier_index in latest_kept.map_or(first_index, |kept_index| kept_index + 1)..index {
            // A link that cannot play reports that when it is clicked, and does not affect the others.
            if self.moves_sequence(spec, earlier_index)
                && let Ok((_, end)) = self.play_in_sequence(spec, earlier_index, &position)
            {
                position = end;
            }
        }
        position
    }

    fn moves_sequence(&self, spec: &FigureSpec, index: usize) -> bool {
        self.link(index).is_some_and(|link| !link.actions.is_empty() || (spec.has_steps && link.play.is_some()))
    }

    /// Returns the cue and the end of the link at `index`. `start` must be its start in the sequence.
    fn play_in_sequence(
        &mut self,
        spec: &FigureSpec,
        index: usize,
        start: &FigurePosition,
    ) -> Result<(Rc<Cue>, Rc<FigurePosition>), DocError> {
        if let Some(cue) = self.cues[index].clone().transpose()? {
            let end = self.use_kept_end(index).unwrap_or_else(|| {
                let mut end = start.clone();
                cue.repeat(&mut end);
                self.keep_end(index, end)
            });
            return Ok((cue, end));
        }

        let mut link = self.links[index].clone()?;
        if !spec.has_steps {
            link.play = None;
        }
        let result = Cue::new(spec, &link, start).map(|(cue, end)| (Rc::new(cue), self.keep_end(index, end)));
        self.cues[index] = Some(result.clone().map(|(cue, _)| cue));
        result
    }

    /// Returns the position at which the figure opens.
    pub fn opening(&mut self, spec: &FigureSpec) -> Rc<FigurePosition> {
        self.opening.get_or_insert_with(|| Rc::new(FigurePosition::opening(spec))).clone()
    }

    /// Returns the end of the link at `index` if it is kept, and marks it as recently used.
    fn use_kept_end(&mut self, index: usize) -> Option<Rc<FigurePosition>> {
        let place = self.ends.iter().position(|(kept_index, _)| *kept_index == index)?;
        let (_, end) = self.ends.remove(place);
        self.ends.push((index, end.clone()));
        Some(end)
    }

    fn keep_end(&mut self, index: usize, end: FigurePosition) -> Rc<FigurePosition> {
        let end = Rc::new(end);
        self.ends.push((index, end.clone()));
        while self.ends.len() > MIN_KEPT_POSITIONS && self.kept_bytes() > MAX_KEPT_BYTES {
            self.ends.remove(0);
        }
        end
    }

    /// Returns the approximate size of the kept ends. Keyframes that several of them share count each time.
    pub(super) fn kept_bytes(&self) -> usize {
        self.ends.iter().map(|(_, end)| end.player.weight()).sum()
    }
}

fn has_target(spec: &FigureSpec, position: &FigurePosition, target: PlayTarget) -> bool {
    match target {
        PlayTarget::Phase(kind) => {
            let FigurePosition { player, phases, .. } = position;
            Clip::with_phase(spec, player, phases, PhaseChoice::First(kind), Time::ZERO).is_some()
        }
        PlayTarget::Call(target) => find_call(spec, position, target, None).is_ok(),
        PlayTarget::Time(_) | PlayTarget::Conclusion => true,
    }
}
