//! Builds the headline above the cluster view, which announces any election in progress.

use super::scene::Scene;
use crate::mon::{State, Time};
use crate::player::phases::PhaseKind;
use crate::text::Phrase;
use crate::view::verdict::{Verdict, lacks_majority, verdict};
use crate::view::wording::{Lang, Line, Tone};

/// Returns the [`verdict`] for the cluster view. During an election, the headline names the election, and the outage is
/// reported on the second line.
pub(in crate::view) fn stage_verdict(scene: &Scene, now: Time, lang: Lang) -> Verdict {
    let verdict = verdict(scene, now, lang);
    let Some(headline) = election_headline(scene, lang) else { return verdict };
    let mut second_line = verdict.headline;
    second_line.append(&verdict.count);
    Verdict { headline, count: Line::default(), line: second_line, since: verdict.since }
}

fn election_headline(scene: &Scene, lang: Lang) -> Option<Line> {
    // Keep the default headline if there is a working leader, the cluster is starting up, or the majority is lost.
    if scene.leader.is_some() || scene.unwritable_since <= Some(Time::ZERO) || lacks_majority(scene) {
        return None;
    }
    let (phrase, state) = match scene.focus.phase? {
        PhaseKind::Propose | PhaseKind::Vote | PhaseKind::Wait => (Phrase::HeadlineElection, State::Electing),
        PhaseKind::Victory | PhaseKind::Recover => (Phrase::HeadlineDecided, State::Leader),
        _ => return None,
    };
    let side = &scene.focus.side;
    let monitors = scene.monitors.iter().filter(|mon| side.is_empty() || side.contains(&mon.id));
    let participants = monitors.filter(|mon| mon.state == Some(state) && mon.participating && !mon.paused);
    let epoch = participants.filter_map(|mon| mon.epoch).max()?;
    Some(phrase.with("epoch", u64::from(epoch)).toned_line(Tone::of(state), lang))
}
