//! Chooses the moment that represents a figure on paper. Most figures open before anything has happened.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::text::Lang;

use super::calls::{CallTarget, FunctionCall};
use super::clip::Clip;
use super::code::CodeSpec;
use super::cue::{Cue, FigurePosition};
use super::links::LinkAttributes;
use super::spec::FigureSpec;
use crate::source::Source;

/// A moment of a figure's run.
pub struct Subject {
    pub player: Player,
    pub clip: Clip,
    /// The call on which a link stops at this moment.
    pub call: Option<FunctionCall>,
}

/// What a figure is about, and so what its printed moment should show.
#[derive(Clone, Copy)]
enum Topic {
    /// A call of the function that a code view names.
    Call(CallTarget),
    UnhealthyCluster,
}

impl Topic {
    fn new(spec: &FigureSpec) -> Self {
        spec.code().and_then(CodeSpec::target).map_or(Self::UnhealthyCluster, Self::Call)
    }

    fn is_shown_at_start(self, start: &Player) -> bool {
        match self {
            Self::Call(target) => target.find_latest(start, 0).is_some(),
            Self::UnhealthyCluster => !is_healthy(start),
        }
    }

    /// Whether `player`, a later position than `start`, shows the topic. A call counts only if it is new.
    fn is_shown_later(self, start: &Player, player: &Player) -> bool {
        match self {
            Self::Call(target) => target.is_called_since(start, player),
            Self::UnhealthyCluster => !is_healthy(player),
        }
    }
}

impl Subject {
    /// Finds the moment to print, or returns `None` if the figure's start will do. In order of preference:
    ///
    /// 1. In a code view without `function`, the end of the first link that names a call.
    /// 2. The end of the first link that reaches a new note, unless the topic is a call.
    /// 3. The end of the first link that shows the topic.
    /// 4. The start, if it shows the topic. It comes first if the links do not form a sequence.
    /// 5. The end of the first link.
    /// 6. A moment of the scenario that shows the topic.
    pub fn find(spec: &FigureSpec, links: &[LinkAttributes]) -> Option<Self> {
        if spec.code().is_some_and(|code| code.opening.is_some())
            && let Some((_, end)) = link_ends(spec, links).find(|(_, end)| end.call.is_some())
        {
            return Some(end);
        }

        let start = spec.new_player();
        let topic = Topic::new(spec);

        if topic.is_shown_at_start(&start) {
            let has_link_sequence = spec.has_steps && !links.is_empty();
            return if has_link_sequence { Self::search_links(spec, links, &start, topic) } else { None };
        }

        if let Some(end) = Self::search_links(spec, links, &start, topic) {
            return Some(end);
        }
        if let Some((_, first_end)) = link_ends(spec, links).next() {
            return Some(first_end);
        }
        Self::search_scenario(spec, &start, topic)
    }

    /// Finds the first link that ends on a new note, or else the first that ends on the topic.
    fn search_links(spec: &FigureSpec, links: &[LinkAttributes], start: &Player, topic: Topic) -> Option<Self> {
        let ends = || link_ends(spec, links).map(|(_, end)| end);

        // A note is the author's own choice of an important moment.
        let has_later_note = start.steps().any(|note_at| note_at > spec.from);
        if matches!(topic, Topic::UnhealthyCluster)
            && has_later_note
            && let Some(end) = ends().find(|end| end.shows_note_after(start))
        {
            return Some(end);
        }

        ends().find(|end| topic.is_shown_later(start, &end.player))
    }

    fn shows_note_after(&self, start: &Player) -> bool {
        let Some(note_index) = self.player.current_step() else { return false };
        let is_new = start.current_step().is_none_or(|start_index| note_index > start_index);
        is_new && self.clip.note(&self.player, Lang::En).is_some()
    }

    /// Tries the end of the clip, and then the states that lasted, latest first, because a scenario may end by
    /// repairing its fault.
    fn search_scenario(spec: &FigureSpec, start: &Player, topic: Topic) -> Option<Self> {
        let clip = Clip::new(spec, start, &Phases::new(start));
        let steady_segments = clip.segments().iter().filter(|segment| segment.kind.is_some_and(PhaseKind::is_steady));
        let mut times: Vec<Time> = steady_segments.map(|segment| segment.start.midpoint(segment.end)).collect();
        times.push(clip.end());

        let mut player = start.clone();
        for at in times.into_iter().rev() {
            player.seek(at);
            if topic.is_shown_later(start, &player) {
                return Some(Self { player, clip, call: None });
            }
        }
        None
    }
}

/// Follows the valid links in order, and yields the start time and the end of each that leaves the figure's start.
pub(super) fn link_ends(spec: &FigureSpec, links: &[LinkAttributes]) -> impl Iterator<Item = (Time, Subject)> {
    let mut position = FigurePosition::opening(spec);
    links.iter().filter(|link| link.is_step()).filter_map(move |link| {
        let link = spec.parse_link(link).ok()?;
        if link.starts_over(spec.has_steps) {
            position = FigurePosition::opening(spec);
        }

        let (cue, end) = Cue::new(spec, &link, &position).ok()?;
        position = end;
        if cue.stop == spec.from && cue.actions.is_empty() && cue.call().is_none() {
            return None;
        }
        Some((cue.start, Subject { player: position.player.clone(), call: cue.call(), clip: cue.clip }))
    })
}

/// Whether every monitor is in a working quorum, on a network without cuts.
fn is_healthy(player: &Player) -> bool {
    let scene = player.scene();
    let Some(leader) = scene.leader.and_then(|leader| scene.mon(leader)) else { return false };
    let monitor_count = scene.monitors.iter().filter(|mon| mon.exists()).count();
    scene.cuts.is_empty() && leader.quorum.len() == monitor_count
}
