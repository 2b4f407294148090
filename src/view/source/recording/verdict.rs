//! The headline above a recorded cluster. Unlike a simulation's headline, it must allow for unknown states.

use monscope_core::mon::{MonId, State, Time};
use monscope_core::text::{Lang, Line, LocalizedText, Phrase, Tone};

use super::{Monitor, Origin, QuorumStatus, Recording, Status};
use crate::phrase;
use crate::stage::provenance::EvidenceLevel;
use crate::stage::scene::{MonScene, Scene};
use crate::stage::verdict::{Verdict, lacks_majority, outage_duration_line, quorum_line};
use crate::wording::state_name;

/// The heading under which the verdict lists a monitor.
#[derive(PartialEq)]
enum StateLabel {
    Ceph(State),
    Other(Phrase),
}

impl Recording {
    pub fn verdict(&self, scene: &Scene, lang: Lang) -> Verdict {
        if let Some(latest) = self.latest_state_at(scene.now) {
            let source_note = if self.has_status { lang.plain(phrase::RecordedWithStatus) } else { Line::default() };
            return Verdict { since: source_note, ..latest.verdict(scene, lang) };
        }
        if self.real.is_some()
            && let Some(headline) = election_headline(scene, lang)
        {
            return Verdict { headline, line: self.format_states(scene, lang), ..Verdict::default() };
        }

        let since = reachability_note(scene, lang);
        if let Some(leader) = scene.leader.and_then(|id| scene.mon(id)) {
            let headline = self.leader_headline(leader, scene.now, lang);
            let line = if leader.quorum.is_empty() {
                self.format_states(scene, lang)
            } else {
                quorum_line(scene, leader, lang)
            };
            return Verdict { headline, line, since, ..Verdict::default() };
        }

        Verdict {
            headline: LocalizedText::from(self.leaderless_phrase(scene)).line(lang),
            count: outage_duration_line(scene.unwritable_since, scene.now, lang),
            line: self.format_states(scene, lang),
            since,
        }
    }

    /// Names the leader, and says so if its role is only inferred.
    fn leader_headline(&self, leader: &MonScene, now: Time, lang: Lang) -> Line {
        let phrase = if leader.epoch.is_some() { phrase::VerdictLeader } else { phrase::RecordedLeader };
        let headline = phrase
            .with("mon", &leader.name)
            .with("epoch", leader.epoch.unwrap_or_default().to_string())
            .toned_line(Tone::Leader, lang);
        if self.provenance(now)[leader.id.index()].level != EvidenceLevel::Inferred {
            return headline;
        }

        let certainty = lang.text(phrase::RecordedConcluded);
        phrase::RecordedKnownAs.with("what", headline.text()).with("known", certainty).line(lang)
    }

    /// Returns the headline for a scene with no known leader.
    fn leaderless_phrase(&self, scene: &Scene) -> Phrase {
        let is_member_with_unknown_role =
            |monitor: &Monitor| matches!(monitor.status_at(scene.now), (Status::InQuorum, _));
        if self.monitors.iter().any(is_member_with_unknown_role) {
            return phrase::RecordedLeaderUnknown;
        }

        match self.origin {
            Origin::Logs if scene.unwritable_since.is_some() => phrase::VerdictNone,
            Origin::Logs => phrase::RecordedNoLeader,
            Origin::Status(QuorumStatus::Present) => phrase::RecordedQuorumUnlisted,
            Origin::Status(QuorumStatus::Unstable) => phrase::RecordedQuorumUnstable,
            Origin::Status(QuorumStatus::Lost) => phrase::RecordedQuorumLost,
            Origin::Status(QuorumStatus::Unknown) => phrase::RecordedQuorumUnknown,
        }
    }

    /// Lists the monitors by state, as in `down: mon.a · electing: mon.b and mon.c`.
    fn format_states(&self, scene: &Scene, lang: Lang) -> Line {
        let mut mons_by_state: Vec<(StateLabel, Vec<&MonScene>)> = Vec::new();
        for (mon, provenance) in scene.monitors.iter().zip(self.provenance(scene.now)) {
            let label = match (provenance.partial_state_label(mon.state), mon.state) {
                (Some(partial_state), _) => StateLabel::Other(partial_state),
                (_, None) => continue,
                (_, Some(State::Electing)) if !mon.participating => StateLabel::Other(phrase::StateExited),
                (_, Some(state)) => StateLabel::Ceph(state),
            };
            match mons_by_state.iter_mut().find(|(other, _)| *other == label) {
                Some((_, mons)) => mons.push(mon),
                None => mons_by_state.push((label, vec![mon])),
            }
        }

        let describe_state = |(label, mons): (StateLabel, Vec<&MonScene>)| {
            let state_name = match label {
                StateLabel::Ceph(state) => state_name(state, lang),
                StateLabel::Other(phrase) => lang.text(phrase),
            };
            phrase::RecordedInState
                .with("state", state_name)
                .with("mons", format_names(mons.into_iter(), lang))
                .text(lang)
        };
        Line::plain(mons_by_state.into_iter().map(describe_state).collect::<Vec<_>>().join(" · "))
    }
}

/// Lists the groups of out-of-quorum monitors that can reach each other.
fn reachability_note(scene: &Scene, lang: Lang) -> Line {
    let describe_group = |group: &Vec<MonId>| {
        let names = format_names(group.iter().filter_map(|id| scene.mon(*id)), lang);
        phrase::RecordedReach.with("mons", names).text(lang)
    };
    Line::plain(scene.groups.iter().map(describe_group).collect::<Vec<_>>().join(" "))
}

/// Returns the headline for an election in progress, or for two leaders in the same epoch. Requires each monitor's own
/// epoch, which only `monscope lab` runs provide.
fn election_headline(scene: &Scene, lang: Lang) -> Option<Line> {
    let leaders_in_epoch =
        |epoch| scene.monitors.iter().filter(move |mon| mon.state == Some(State::Leader) && mon.epoch == Some(epoch));
    let mut epochs = scene.monitors.iter().filter_map(|mon| mon.epoch);
    if let Some(epoch) = epochs.find(|epoch| leaders_in_epoch(*epoch).count() == 2) {
        let names = format_names(leaders_in_epoch(epoch), lang);
        return Some(phrase::VerdictBothWon.with("mons", names).with("epoch", u64::from(epoch)).line(lang));
    }

    let candidates = scene.monitors.iter().filter(|mon| mon.electing_me && !mon.paused);
    let epoch = candidates.filter_map(|mon| mon.epoch).max()?;
    if scene.leader.is_some() || lacks_majority(scene) {
        return None;
    }
    Some(phrase::HeadlineElection.with("epoch", u64::from(epoch)).toned_line(Tone::of(State::Electing), lang))
}

fn format_names<'a>(mons: impl Iterator<Item = &'a MonScene>, lang: Lang) -> String {
    lang.list(&mons.map(|mon| phrase::Mon.with("mon", &mon.name).text(lang)).collect::<Vec<_>>())
}
