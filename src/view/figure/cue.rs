//! Works out what a link plays from a position of the run. The page and `monscope check` both follow the result.

use monscope_core::mon::{Kind, Time};
use monscope_core::player::Player;
use monscope_core::player::culprit::seconds;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::By;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::{Action, EventId};

use super::calls::{CallTarget, FunctionCall, SearchStart};
use super::clip::{Clip, PhaseChoice, clip_start};
use super::links::{PlayTarget, ProseLink};
use super::spec::{FigureSpec, attribute_error, check_reachable};
use crate::phrase;

/// A position in a figure's run, from which a link can play.
#[derive(Clone, Debug)]
pub struct FigurePosition {
    pub player: Player,
    /// They are carried from link to link, because building them replays the run. They may lag behind `player`.
    pub phases: Phases,
    /// The call on which the previous link stopped.
    pub call: Option<FunctionCall>,
}

impl FigurePosition {
    /// Returns the position at which the figure opens.
    pub fn opening(spec: &FigureSpec) -> Self {
        let player = spec.new_player();
        Self { phases: Phases::new(&player), player, call: None }
    }
}

/// The instructions for playing one link, in the order of the fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    pub actions: Vec<Action>,
    /// The range of the scrubber, which includes `start` and `stop`.
    pub clip: Clip,
    pub start: Time,
    pub stop: Time,
    /// The phase that the link names.
    phase: Option<PhaseKind>,
    /// The claims of `data-expect` that do not hold when the link stops.
    pub false_claims: Vec<DocError>,
}

impl Cue {
    /// Plans `link` from `start`. Also returns the position at which it stops.
    pub(super) fn new(
        spec: &FigureSpec,
        link: &ProseLink,
        start: &FigurePosition,
    ) -> Result<(Self, FigurePosition), DocError> {
        let mut position = start.clone();
        let first_action = apply_actions(&link.actions, &mut position.player)?;
        position.phases.complete(&position.player);

        let mut cue = match Self::for_target(spec, &position, link.play, first_action) {
            Err(_) if link.is_target_optional => Self::until_conclusion(spec, &position),
            cue => cue?,
        };
        cue.actions.clone_from(&link.actions);
        // Count the applied actions up to the first one that differs from those that the notes describe.
        let action_pairs = user_actions(&position.player).zip(&spec.narrated_actions);
        cue.clip.step_action_count = action_pairs.take_while(|(applied, narrated)| applied == narrated).count();

        cue.move_to_stop(&mut position);
        let failures = link.claims.iter().filter_map(|claim| claim.check(&position.player).err());
        cue.false_claims = failures.map(|message| attribute_error("data-expect", message)).collect();
        Ok((cue, position))
    }

    /// `position` has the link's actions already, and `first_action` is the event of the first.
    fn for_target(
        spec: &FigureSpec,
        position: &FigurePosition,
        target: Option<PlayTarget>,
        first_action: Option<EventId>,
    ) -> Result<Self, DocError> {
        let has_actions = first_action.is_some();
        match target {
            None if !has_actions => Ok(Self::without_playback(spec, position)),
            None | Some(PlayTarget::Conclusion) => Ok(Self::until_conclusion(spec, position)),
            Some(PlayTarget::Time(at)) => Self::until(spec, position, at, has_actions),
            Some(PlayTarget::Phase(kind)) => Self::of_phase(spec, position, kind, has_actions),
            Some(PlayTarget::Call(target)) => Self::until_call(spec, position, target, first_action),
        }
    }

    /// Moves from the position for which this cue was planned to the one at which it stops, without planning again.
    pub(super) fn repeat(&self, position: &mut FigurePosition) {
        // These actions were valid when the cue was planned.
        let _ = apply_actions(&self.actions, &mut position.player);
        self.move_to_stop(position);
    }

    fn move_to_stop(&self, position: &mut FigurePosition) {
        position.player.go_to_moment(self.stop, self.call().map(|call| call.decision.id.get()));
        position.call = self.call();

        // The collect travels with the victory, which would otherwise cover it.
        let sends_collect = self.call().is_some_and(|call| call.sends_collect(&position.player));
        position.phases.discussed_message = sends_collect.then_some((Kind::Collect, self.stop));
    }

    /// Returns the call that the link names. The link stops right after it, even if more events are due at `stop`.
    pub const fn call(&self) -> Option<FunctionCall> {
        self.clip.call
    }

    /// Returns the phase that the link names, or the one whose message its call handles.
    pub fn linked_phase(&self) -> Option<PhaseKind> {
        let Some(call) = self.call() else { return self.phase };
        let function = call.target.function;
        match call.decision.message? {
            // These messages also lead to calls that begin the next phase, such as `start` and `victory`.
            Kind::Probe | Kind::ProbeReply if function.starts_with("handle_probe") => Some(PhaseKind::Probe),
            Kind::Ack if function.ends_with("_ack") => Some(PhaseKind::Vote),
            Kind::Victory => Some(PhaseKind::Victory),
            Kind::Collect | Kind::Last => Some(PhaseKind::Recover),
            _ => None,
        }
    }

    const fn from_range(clip: Clip, start: Time, stop: Time) -> Self {
        Self { actions: Vec::new(), clip, start, stop, phase: None, false_claims: Vec::new() }
    }

    fn without_playback(spec: &FigureSpec, FigurePosition { player, phases, .. }: &FigurePosition) -> Self {
        Self::from_range(Clip::new(spec, player, phases), player.now(), player.now())
    }

    fn until_conclusion(spec: &FigureSpec, FigurePosition { player, phases, .. }: &FigurePosition) -> Self {
        let clip = Clip::new(spec, player, phases);
        let stop = clip.end();
        Self::from_range(clip, player.now().min(stop), stop)
    }

    /// Plays up to `stop`, and starts over if that time has passed.
    fn until(spec: &FigureSpec, position: &FigurePosition, stop: Time, has_actions: bool) -> Result<Self, DocError> {
        let FigurePosition { player, phases, .. } = position;
        let now = player.now();
        if stop < now && spec.has_steps && has_actions {
            let message = phrase::FigureStopBeforeAction.with("time", seconds(now.since(Time::ZERO)));
            return Err(attribute_error("data-play", message));
        }
        check_reachable("data-play", stop, &mut player.copy_with_recent_events())?;

        let clip = Clip::including(spec, player, phases, stop);
        // At `stop`, a link without actions would play nothing, so it starts over too.
        let continues = now < stop || (now == stop && has_actions);
        let start = if continues { now } else { clip.start() };
        Ok(Self::from_range(clip, start, stop))
    }

    /// Plays one phase. A link with actions plays from them, up to the first such phase.
    fn of_phase(
        spec: &FigureSpec,
        position: &FigurePosition,
        kind: PhaseKind,
        has_actions: bool,
    ) -> Result<Self, DocError> {
        let FigurePosition { player, phases, .. } = position;
        let choice = if has_actions { PhaseChoice::First(kind) } else { PhaseChoice::Successful(kind) };
        let mut found = Clip::with_phase(spec, player, phases, choice, Time::ZERO);
        // Another link may play past the figure's end, so also search up to its time.
        if found.is_none()
            && let Some(last_link_time) = spec.last_link_time
        {
            found = Clip::with_phase(spec, player, phases, choice, last_link_time);
        }

        let Some((clip, segment, stop)) = found else {
            return Err(attribute_error("data-play", phrase::FigureNoPhase.with("phase", kind.label())));
        };
        let start = if has_actions { player.now() } else { segment.start };
        Ok(Self { phase: Some(kind), ..Self::from_range(clip, start, stop) })
    }

    fn until_call(
        spec: &FigureSpec,
        position: &FigurePosition,
        target: CallTarget,
        first_action: Option<EventId>,
    ) -> Result<Self, DocError> {
        let FigurePosition { player, phases, .. } = position;
        let call = find_call(spec, position, target, first_action)?;

        let stop = call.decision.at;
        // The call can occur at the instant of the action, which should still begin the clip.
        let mut clip = Clip::including(spec, player, phases, stop.just_after());
        clip.call = Some(call);
        clip.has_code_view = spec.code().is_some();
        let start = if player.now() <= stop { player.now() } else { clip.start() };
        Ok(Self::from_range(clip, start, stop))
    }
}

/// Returns the next call, or else the first one since the latest action. `first_action` is that of the link itself.
pub(super) fn find_call(
    spec: &FigureSpec,
    position: &FigurePosition,
    target: CallTarget,
    first_action: Option<EventId>,
) -> Result<FunctionCall, DocError> {
    let player = &position.player;
    let next = match (first_action, position.call) {
        (Some(action), _) => SearchStart::AfterEvent(action),
        (None, Some(call)) => SearchStart::AfterCall(call),
        (None, None) => SearchStart::since(player.now(), player),
    };
    if let Some(call) = target.find(player, next) {
        return Ok(call);
    }
    if first_action.is_some() {
        return Err(target.missing_call_error(player, next, player.now(), None));
    }

    // The previous link may have played an action to its conclusion, and so past the call.
    let start_time = clip_start(spec, player).min(player.now());
    let since_action = SearchStart::since(start_time, player);
    let passed_call = target.find(player, since_action);
    // Steps from call to call tell the order of events, so they must not go back.
    if spec.has_steps && position.call.is_some() {
        return Err(target.missing_call_error(player, next, player.now(), passed_call));
    }
    passed_call.ok_or_else(|| target.missing_call_error(player, since_action, start_time, None))
}

/// Returns the event of the first action, if there is one.
pub(super) fn apply_actions(actions: &[Action], player: &mut Player) -> Result<Option<EventId>, DocError> {
    let mut first_event = None;
    for action in actions {
        let event = player.apply(action.clone()).map_err(|reason| attribute_error("data-do", reason))?;
        first_event = first_event.or(Some(event));
    }
    Ok(first_event)
}

pub(super) fn user_actions(player: &Player) -> impl Iterator<Item = &Action> {
    player.script().iter().filter(|entry| entry.by == By::User).map(|entry| &entry.action)
}
