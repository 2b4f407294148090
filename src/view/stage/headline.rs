//! Builds the headline above the cluster view: the cluster's condition, and the faults in force.

use monscope_core::mon::{State, Time};
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::episodes::fault::Fault;
use monscope_core::player::phases::PhaseKind;
use monscope_core::scenario::Concept;
use monscope_core::sim::limits::Limit;
use monscope_core::text::{Lang, Line, LocalizedText, Tone};

use super::scene::{MonScene, Scene};
use crate::episodes::{describe_faults, join_sentences};
use crate::phrase;
use crate::stage::verdict::{Verdict, lacks_majority, leader_headline, membership_line, verdict};
use crate::wording::reword;

/// Returns the [`verdict`] in the light of the current episode. Once that has concluded, only its numbers change.
pub fn stage_verdict(scene: &Scene, now: Time, lang: Lang) -> Verdict {
    if let Some((limit, at)) = scene.annotations.stop {
        return stop_verdict(limit, at, lang);
    }

    let mut verdict = episode_verdict(scene, now, lang);
    if let Some(conflict) = scene.annotations.conflict() {
        verdict.add_sentence(&conflict.text(lang), lang);
    }
    verdict
}

/// Describes a run that a limit has stopped. The cluster's state is unknown from then on.
fn stop_verdict(limit: Limit, at: Time, lang: Lang) -> Verdict {
    let reason = match limit {
        Limit::MessagesInFlight => phrase::VerdictMessageLimit,
        Limit::EventsPerSecond => phrase::VerdictEventRateLimit,
        Limit::Events => phrase::VerdictEventLimit,
    };
    Verdict {
        headline: phrase::VerdictStopped.with("at", lang.span_left(at.since(Time::ZERO))).line(lang),
        line: reason.with("limit", limit.value()).line(lang),
        ..Verdict::default()
    }
}

fn episode_verdict(scene: &Scene, now: Time, lang: Lang) -> Verdict {
    let verdict = verdict(scene, now, lang);
    if scene.focus.phase.is_none() {
        return verdict;
    }

    let faults = faults_line(scene, lang);
    if scene.focus.outcome == Outcome::RepeatedElections {
        let headline = LocalizedText::from(phrase::HeadlineRepeated).line(lang);
        return Verdict { headline, line: faults, ..Verdict::default() };
    }
    if scene.focus.outcome == Outcome::NoQuorum {
        // A filter can block updates without ending the quorum.
        let headline = if scene.filters.is_empty() {
            LocalizedText::from(reword(phrase::VerdictNoQuorum, scene.hidden)).line(lang)
        } else {
            verdict.headline
        };
        return Verdict { headline, count: verdict.count, line: faults, since: Line::default() };
    }
    if scene.annotations.working_leaders.len() > 1 {
        return Verdict { since: faults, ..verdict };
    }
    if let Some(leader) = scene.leader.and_then(|leader| scene.mon(leader)) {
        return verdict_with_leader(verdict, faults, leader, scene, lang);
    }
    if let Some(headline) = election_headline(scene, lang) {
        // The election takes the headline, so the outage moves to the second line.
        let mut outage = verdict.headline;
        outage.append(&verdict.count);
        return Verdict { headline, count: Line::default(), line: outage, since: faults };
    }
    Verdict { line: faults, since: Line::default(), ..verdict }
}

fn faults_line(scene: &Scene, lang: Lang) -> Line {
    let name_of = |mon| scene.mon(mon).map_or("?", |mon| mon.name.as_str());
    let mut sentences = vec![describe_faults(&scene.focus.faults, &name_of, lang)];
    if scene.focus.has_recurring_faults {
        sentences.push(lang.owned(phrase::EndRecurring));
    }
    Line::plain(join_sentences(&sentences))
}

/// Adapts `verdict` for a cluster with one working leader. Omits the faults if they would repeat the second line.
fn verdict_with_leader(verdict: Verdict, faults: Line, leader: &MonScene, scene: &Scene, lang: Lang) -> Verdict {
    let membership = membership_line(scene, leader, lang);
    let (headline, line) = match scene.focus.outcome {
        Outcome::Quorum => (leader_headline(scene, leader, lang), membership.clone()),
        _ => (verdict.headline, verdict.line),
    };

    let lists_members = line == membership && !scene.hides(Concept::Quorum);
    let are_faults_redundant = lists_members && faults_only_name_absent_monitors(scene, leader);
    let since = if are_faults_redundant { Line::default() } else { faults };
    Verdict { headline, count: Line::default(), line, since }
}

/// Whether each fault is the state of a monitor that is out of quorum. Its label already shows that state.
fn faults_only_name_absent_monitors(scene: &Scene, leader: &MonScene) -> bool {
    let is_absent = |mon| scene.mon(mon).and_then(|mon| mon.rank).is_some_and(|rank| !leader.quorum.contains(rank));
    let names_absent_monitor =
        |fault: &Fault| matches!(*fault, Fault::Down(mon) | Fault::Paused(mon) | Fault::Exited(mon) if is_absent(mon));
    !scene.focus.has_recurring_faults && scene.focus.faults.iter().all(names_absent_monitor)
}

fn election_headline(scene: &Scene, lang: Lang) -> Option<Line> {
    let is_election = (PhaseKind::Propose..=PhaseKind::Recover).contains(&scene.focus.phase?);
    let is_starting_up = scene.unwritable_since.is_none_or(|since| since == Time::ZERO);
    // Keep the default headline if the cluster is starting up, or the majority is lost.
    if !is_election || is_starting_up || lacks_majority(scene) {
        return None;
    }

    let side = &scene.focus.side;
    let monitors = scene.monitors.iter().filter(|mon| (side.is_empty() || side.contains(&mon.id)) && !mon.paused);
    let participants = monitors.filter(|mon| match mon.state {
        Some(State::Electing) => mon.participating || scene.focus.candidate == Some(mon.id),
        Some(State::Leader) => scene.focus.phase >= Some(PhaseKind::Victory),
        _ => false,
    });

    // The newest epoch decides, so that an outdated victory is not reported as the result.
    let (epoch, state) = participants.filter_map(|mon| mon.epoch.zip(mon.state)).max_by_key(|(epoch, _)| *epoch)?;
    let phrase = if state == State::Leader { phrase::HeadlineDecided } else { phrase::HeadlineElection };
    Some(reword(phrase, scene.hidden).with("epoch", u64::from(epoch)).toned_line(Tone::of(state), lang))
}
