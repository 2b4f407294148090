//! The next steps that rules share.

use crate::input::logs::Kind;
use crate::shell::Command::{self, *};
use crate::shell::Method;
use crate::text::{Phrase, Said, Strings};

#[derive(Clone, Copy)]
pub(in crate::diagnosis) struct Step {
    pub text: Phrase,
    pub commands: &'static [Command],
    pub scope: Scope,
    pub applies: Applies,
}

/// The monitors whose names and addresses are substituted into a step's commands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::diagnosis) enum Scope {
    Monitors,
    /// Only the last of the finding's monitors.
    Last,
    Peers,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::diagnosis) enum Applies {
    Always,
    /// Only if status output shows a quorum without the monitor. Otherwise its store may be the last good one.
    WithQuorum,
    WithoutQuorum,
    /// Only for the monitors for which the input does not have the output yet.
    UnlessKnown,
    /// If the input has the output for all monitors, only this instruction remains.
    ShortenedIfKnown(Phrase),
}

pub(super) const fn step(text: Phrase, commands: &'static [Command]) -> Step {
    Step { text, commands, scope: Scope::Monitors, applies: Applies::Always }
}

impl Step {
    pub(super) const fn on(self, scope: Scope) -> Self {
        Self { scope, ..self }
    }

    pub(super) const fn only(self, applies: Applies) -> Self {
        Self { applies, ..self }
    }

    pub(super) const fn unless_known(self) -> Self {
        self.only(Applies::UnlessKnown)
    }

    /// Returns the step's instruction, preceded by any prerequisites for this installation method. `host` is where the
    /// monitors in `mon` are running, and `first` is the first monitor of the finding.
    pub(in crate::diagnosis) fn describe(&self, method: Method, host: Said, mon: Said, first: Said) -> Said {
        let replaces_monitor = self.commands.iter().any(|command| command.replaces_monitor(method));
        let host = match method {
            Method::Cephadm if replaces_monitor => Strings::StepAdminHost.into(),
            Method::Rook if replaces_monitor => Strings::StepKubectlHost.into(),
            _ => host,
        };
        let text = match (self.commands, method) {
            ([TestMtu], Method::Rook) => Strings::StepMtuRook,
            ([JoinWithLocation], Method::Cephadm) => Strings::StepLocationCephadm,
            ([JoinWithLocation], Method::Rook | Method::MicroCeph) => Strings::StepLocationOtherTool,
            _ => self.text,
        };
        let text = text.with("host", host).with("mon", mon).with("first", first);
        let remarks = self.remarks(method).into_iter().rev();
        remarks.fold(text, |text, remark| Phrase::ReportSentences.with("first", remark).with("second", text))
    }

    fn remarks(&self, method: Method) -> Vec<Phrase> {
        let has = |wanted: &[Command]| self.commands.iter().any(|command| wanted.contains(command));
        let replaces_monitor = self.commands.iter().any(|command| command.replaces_monitor(method));
        let needs_key = self.commands.iter().any(|command| command.needs_admin_key(method));
        let remarks: &[(bool, Phrase)] = match method {
            Method::Packages => &[
                (has(&[Rebuild, RestoreKey, QuorumKeyChecksum]), Strings::StepNeedsKeyring),
                (self.text == Phrase::StepAddAgain, Strings::StepStretchAdd),
            ],
            Method::Cephadm => &[
                (needs_key && !replaces_monitor, Strings::StepNeedsAdminHost),
                (replaces_monitor, Phrase::StepThenCephadm),
                (replaces_monitor, Strings::StepStretchReplace),
            ],
            Method::Rook => &[
                (needs_key, Strings::StepNeedsToolbox),
                (has(&[ListStore, DiskSpace]), Strings::StepRookPath),
                (has(&[Stop]), Strings::StepRookStop),
                (has(&[ResumeOperator]), Strings::StepRookResume),
                (replaces_monitor, Phrase::StepThenRook),
            ],
            Method::Proxmox => {
                &[(replaces_monitor, Strings::StepProxmoxMonHost), (replaces_monitor, Strings::StepStretchReplace)]
            }
            Method::MicroCeph => &[(has(&[Rebuild, RestoreKey]), Phrase::StepNoCommand)],
        };
        remarks.iter().filter(|(applies, _)| *applies).map(|(_, remark)| *remark).collect()
    }
}

pub(super) const SERVICE: Step = step(Phrase::StepAskAgain, &[ServiceStatus]).unless_known();
pub(super) const JOURNAL: Step = step(Strings::StepJournal, &[Journal]).unless_known();
pub(super) const HOST_LOGS: Step = step(Strings::StepHostLogs, &[Journal, KernelLog]);
pub(super) const TRIAGE: Step = step(Phrase::StepTriage, &[MonStatus]).unless_known();
pub(super) const HEALTH_DETAIL: Step = step(Phrase::StepHealth, &[HealthDetail]).unless_known();
pub(super) const MON_HOST: Step = step(Strings::StepCheckMonHost, &[MonHost]);
pub(super) const VERSIONS: Step = step(Phrase::StepVersions, &[Version, Versions]);
pub(super) const DISK_ERRORS: Step = step(Strings::StepDiskErrors, &[KernelLog]);
pub(super) const SEARCH_TRACKER: Step = step(Strings::StepSearchTracker, &[]);
pub(super) const READ_LOG: Step = step(Phrase::StepReadLog, &[ReadLog]).unless_known();
pub(super) const ASK: Step = step(Phrase::StepAsk, &[MonStatus]).unless_known();
pub(super) const ASK_PEERS: Step = step(Phrase::StepAskPeers, &[MonStatus]).on(Scope::Peers).unless_known();
pub(super) const START: Step = step(Phrase::StepStart, &[Start]);
pub(super) const DISK_SPACE: Step =
    step(Phrase::StepDiskSpace, &[DiskSpace]).only(Applies::ShortenedIfKnown(Strings::StepFreeSpace));
pub(super) const LOAD: Step = step(Phrase::StepLoad, &[DiskLatency, Memory]);
pub(super) const MEMORY: Step = step(Phrase::StepMemory, &[Memory, KernelLog]);
pub(super) const STORE: Step = step(Phrase::StepStore, &[ListStore, KernelLog]);
pub(super) const CLOCK: Step = step(Phrase::StepClock, &[TimeSyncStatus, TimeSource]);
pub(super) const PORTS: Step = step(Phrase::StepPorts, &[TestPorts]);
pub(super) const MTU: Step = step(Phrase::StepMtu, &[TestMtu]);
pub(super) const SCORES: Step = step(Phrase::StepScores, &[ConnectionScores]).on(Scope::Last).unless_known();
pub(super) const LINK: Step = step(Phrase::StepLink, &[TestPorts]).on(Scope::Last);
pub(super) const OK_TO_STOP: Step = step(Phrase::StepOkToStop, &[OkToStop]).on(Scope::Last);
pub(super) const REBUILD: Step = step(Phrase::StepRebuild, &[Rebuild]).only(Applies::WithQuorum);
pub(super) const CONFIRM_QUORUM: Step = step(Phrase::StepConfirmQuorum, &[ClusterStatus]).only(Applies::WithQuorum);
pub(super) const KEEP_STORE: Step = step(Phrase::StepKeepStore, &[ClusterStatus]).only(Applies::WithoutQuorum);

/// The steps of a rolling restart of a healthy cluster.
pub(in crate::diagnosis) const RESTART_PLAN: &[Step] = &[
    step(Phrase::StepPlanCheck, &[HealthDetail, MonDump, OkToStop]).on(Scope::Last),
    step(Phrase::StepPlanRestart, &[Restart]).on(Scope::Last),
];

/// The steps that collect the input for a diagnosis.
pub(in crate::diagnosis) const COLLECT: &[Step] = &[
    step(Phrase::StepCollectStatus, &[MonStatus]),
    step(Phrase::StepCollectLog, &[ReadLog]),
    step(Phrase::StepCollectHealth, &[ClusterStatus, HealthDetail]),
];

/// The first step for an incident in the timeline of the logs.
pub(in crate::diagnosis) const fn for_incident(kind: Kind) -> Option<Step> {
    Some(match kind {
        Kind::CrashLoop | Kind::Crash => READ_LOG,
        Kind::Stop | Kind::Lost | Kind::ComesAndGoes | Kind::Freeze => {
            step(Phrase::StepService, &[ServiceStatus, ReadLog])
        }
        Kind::BrokenLink => LINK,
        Kind::CutOff | Kind::LeftOut | Kind::NoMajority | Kind::Outside | Kind::OtherCluster => ASK,
        Kind::SlowStore | Kind::LateLease => LOAD,
        Kind::ClockSkew => CLOCK,
        Kind::DiskFull => DISK_SPACE,
        Kind::OutOfMemory => MEMORY,
        _ => return None,
    })
}
