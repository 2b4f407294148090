//! Chooses the moment that represents a figure on paper. Most figures open before anything has happened.

use super::clip::Clip;
use super::cue::play;
use super::links::LinkAttributes;
use super::spec::FigureSpec;
use crate::mon::Time;
use crate::player::Player;
use crate::text::Lang;
use crate::view::Source;
use crate::view::code::Listings;

/// A moment of a figure's run.
pub struct Subject {
    pub player: Player,
    pub clip: Clip,
}

impl Subject {
    /// Finds the first link that ends on the named function or, without one, on a note or an unhealthy cluster. Without
    /// links, it searches the scenario. Returns `None` if the figure's start will do.
    pub fn find(spec: &FigureSpec, links: &[LinkAttributes], listings: Option<&Listings>) -> Option<Self> {
        let start = spec.new_player();
        let code = spec.code().filter(|code| code.function.is_some()).zip(listings);
        let opens_on_subject = match code {
            Some((code, listings)) => code.latest_call(listings, &start).is_some(),
            None => !is_healthy(&start),
        };
        if opens_on_subject && (!spec.has_steps || links.is_empty()) {
            return None;
        }
        let shows_subject = |Self { player, .. }: &Self| match code {
            Some((code, listings)) => code.is_called_since(listings, &start, player),
            None => !is_healthy(player),
        };
        // A note is the author's own choice of an important moment.
        let seeks_note = code.is_none() && start.steps().any(|at| at > spec.from);
        let has_new_note = |Self { player, clip }: &Self| {
            player.step_told() > start.step_told() && clip.note(player, Lang::En).is_some()
        };
        let ends = || link_ends(spec, links).map(|(_, end)| end);
        let noted_end = if seeks_note { ends().find(has_new_note) } else { None };
        let best_end = noted_end.or_else(|| ends().find(shows_subject));
        if opens_on_subject {
            return best_end;
        }
        best_end.or_else(|| ends().next()).or_else(|| {
            let mut subject = Self { clip: Clip::new(spec, &start), player: start.clone() };
            // A scenario may end by repairing its fault, so go back to the last state that lasted.
            let segments = subject.clip.segments().iter().filter(|it| it.kind.is_some_and(|kind| kind.is_steady()));
            let mut times = Vec::from_iter(segments.map(|segment| Time(segment.start.0.midpoint(segment.end.0))));
            times.push(subject.clip.end());
            let is_found = times.into_iter().rev().any(|at| {
                subject.player.seek(at);
                shows_subject(&subject)
            });
            is_found.then_some(subject)
        })
    }
}

/// Follows the valid links in order, and yields the start time and the end of each that leaves the figure's start.
pub(super) fn link_ends(spec: &FigureSpec, links: &[LinkAttributes]) -> impl Iterator<Item = (Time, Subject)> {
    let mut player = spec.new_player();
    links.iter().filter(|link| link.is_step()).filter_map(move |link| {
        let link = link.parse(&spec.scenario).ok()?;
        if spec.has_steps && link.resets {
            player = spec.new_player();
        }
        let cue = play(spec, &link, &mut player).ok()?;
        (cue.stop != spec.from || !cue.actions.is_empty())
            .then(|| (cue.start, Subject { player: player.clone(), clip: cue.clip }))
    })
}

/// Whether every monitor is in a working quorum, on a network without cuts.
fn is_healthy(player: &Player) -> bool {
    let scene = player.scene();
    let quorum_size = scene.leader.and_then(|leader| Some(scene.mon(leader)?.quorum.len()));
    scene.cuts.is_empty() && quorum_size == Some(scene.monitors.iter().filter(|mon| mon.exists()).count())
}
