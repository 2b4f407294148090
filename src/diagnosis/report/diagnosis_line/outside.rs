//! The monitors that are out of quorum, each with the finding that explains it.

use monscope_core::mon::MonId;
use monscope_core::sim::Starts;
use monscope_core::text::Lang;
use serde::Serialize;

use super::runs::{Show, build_replay};
use crate::findings::Cause;
use crate::phrase;
use crate::report::{Report, Simulator, start_actions};

/// A monitor that is out of quorum, with the reason and a suggested simulation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outside {
    pub mon: String,
    addr: String,
    pub reason: Reason,
    text: String,
    pub(crate) show: Option<Show>,
}

/// Why a monitor is out of quorum. The `cause` of a finding is more precise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The monitor may be down, hung or unreachable. Also used for causes that have no variant of their own.
    NotRunning,
    NotInMap,
    AnotherCluster,
    Alone,
    AnotherAddress,
    TooOld,
    Synchronizing,
    OlderMap,
    LeftQuorum,
    Probing,
}

impl Reason {
    /// Returns whether starting the monitor could help, which is the case only if it may not be running.
    pub(crate) const fn is_startable(self) -> bool {
        matches!(self, Self::NotRunning)
    }

    /// Returns the reason for a cause, or `None` if the cause concerns the whole cluster.
    const fn from_cause(cause: Cause) -> Option<Self> {
        Some(match cause {
            Cause::Isolated | Cause::NoLeader | Cause::NoEligibleLeader | Cause::BrokenLink | Cause::Disagreement => {
                return None;
            }
            Cause::Joining | Cause::NotInMonmap | Cause::Removed => Self::NotInMap,
            Cause::WrongFsid => Self::AnotherCluster,
            Cause::OwnCluster => Self::Alone,
            Cause::AddressChanged | Cause::Loopback => Self::AnotherAddress,
            Cause::TooOld => Self::TooOld,
            Cause::Synchronizing | Cause::EndlessSync => Self::Synchronizing,
            Cause::StaleMonmap => Self::OlderMap,
            Cause::QuorumExit | Cause::LeftElection => Self::LeftQuorum,
            Cause::WrongKey | Cause::Mtu | Cause::Partition | Cause::Unreachable => Self::Probing,
            _ => Self::NotRunning,
        })
    }
}

pub(super) fn list_out_of_quorum(
    report: &Report,
    simulator: &Simulator<'_>,
    unresponsive_mons: &[MonId],
    lang: Lang,
) -> Vec<Outside> {
    let mut rows = Vec::new();
    for (index, spec) in simulator.scenario.monitors.iter().enumerate() {
        let id = MonId(index as u8);
        let is_silent = unresponsive_mons.contains(&id) && spec.state.is_none();
        let finding =
            report.findings.iter().find(|finding| finding.is_explanation && finding.monitors.contains(&spec.name));
        let (reason, text) = match finding {
            Some(finding) => {
                let Some(reason) = Reason::from_cause(finding.kind) else { continue };
                (reason, finding.sentences(lang))
            }
            None if is_silent => (Reason::NotRunning, lang.text(phrase::DiagnosisSilent).to_owned()),
            None => continue,
        };

        let replay = suggest_replay(simulator, id, spec.starts, lang);
        let show = (reason != Reason::Synchronizing).then_some(replay);
        rows.push(Outside { mon: spec.name.clone(), addr: spec.addr.clone(), reason, text, show });
    }
    rows
}

/// Returns a run that watches a running monitor from the beginning, or that starts a stopped one.
fn suggest_replay(simulator: &Simulator<'_>, mon: MonId, starts: Starts, lang: Lang) -> Show {
    match starts {
        Starts::Up => Show { at_ms: 0, ..build_replay(simulator, phrase::DiagnosisWatch, &[mon], &[], lang) },
        Starts::Down => build_replay(simulator, phrase::DiagnosisStart, &[mon], &start_actions(&[mon]), lang),
    }
}
