//! Troubleshooting steps that a report suggests, shared by several rules.

use monscope_core::text::{LocalizedText, Phrase};

use crate::evidence::logs::Kind;
use crate::phrase;
use crate::shell::Command::*;
use crate::shell::{Command, Method};

/// A troubleshooting instruction, and the shell commands that perform it.
#[derive(Clone, Copy)]
pub(crate) struct Step {
    pub(crate) text: Phrase,
    pub(crate) commands: &'static [Command],
    pub(crate) scope: StepScope,
    pub(crate) condition: StepCondition,
}

/// The monitors whose names and addresses are substituted into a step's commands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StepScope {
    /// The monitors that the finding is about.
    Monitors,
    /// Only the last of the finding's monitors.
    LastMonitor,
    /// The other monitors that the finding involves.
    Peers,
}

/// Determines when a report shows a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StepCondition {
    Always,
    /// Shown only if status output proves that the other monitors have a quorum. Otherwise, the affected monitor's
    /// store could be the last good copy.
    WithQuorum,
    WithoutQuorum,
    /// Skipped for a monitor if the input already has the output of the step's commands.
    UnlessOutputKnown,
    /// Replaced by this phrase, without commands, if the input already has the commands' output for every monitor.
    ShortenedIfOutputKnown(Phrase),
}

pub(super) const fn step(text: Phrase, commands: &'static [Command]) -> Step {
    Step { text, commands, scope: StepScope::Monitors, condition: StepCondition::Always }
}

impl Step {
    pub(super) const fn with_scope(self, scope: StepScope) -> Self {
        Self { scope, ..self }
    }

    pub(super) const fn only_if(self, condition: StepCondition) -> Self {
        Self { condition, ..self }
    }

    pub(super) const fn unless_output_known(self) -> Self {
        self.only_if(StepCondition::UnlessOutputKnown)
    }

    /// Returns the step's instruction, preceded by any prerequisites of the installation method. `mon` names the target
    /// monitors, `host` says where they run, and `first_monitor` names the finding's first monitor.
    pub(in crate::findings) fn describe(
        &self,
        method: Method,
        host: LocalizedText,
        mon: LocalizedText,
        first_monitor: LocalizedText,
    ) -> LocalizedText {
        let replaces_monitor = self.commands.iter().any(|command| command.replaces_monitor(method));
        let host = match method {
            Method::Cephadm if replaces_monitor => phrase::StepAdminHost.into(),
            Method::Rook if replaces_monitor => phrase::StepKubectlHost.into(),
            _ => host,
        };
        let phrase = match (self.commands, method) {
            ([TestMtu], Method::Rook) => phrase::StepMtuRook,
            ([JoinWithLocation], Method::Cephadm) => phrase::StepLocationCephadm,
            ([JoinWithLocation], Method::Rook | Method::MicroCeph) => phrase::StepLocationOtherTool,
            _ => self.text,
        };

        let mut text = phrase.with("host", host).with("mon", mon).with("first", first_monitor);
        for prerequisite in self.prerequisites(method).into_iter().rev() {
            text = phrase::ReportSentences.with("first", prerequisite).with("second", text);
        }
        text
    }

    fn prerequisites(&self, method: Method) -> Vec<Phrase> {
        let has_any_command = |candidates: &[Command]| self.commands.iter().any(|command| candidates.contains(command));
        let replaces_monitor = self.commands.iter().any(|command| command.replaces_monitor(method));
        let needs_admin_key = self.commands.iter().any(|command| command.needs_admin_key(method));

        let prerequisites: &[(bool, Phrase)] = match method {
            Method::Packages => &[
                (has_any_command(&[Rebuild, RestoreKey, QuorumKeyChecksum]), phrase::StepNeedsKeyring),
                (self.text == phrase::StepAddAgain, phrase::StepStretchAdd),
            ],
            Method::Cephadm => &[
                (needs_admin_key && !replaces_monitor, phrase::StepNeedsAdminHost),
                (replaces_monitor, phrase::StepThenCephadm),
                (replaces_monitor, phrase::StepStretchReplace),
            ],
            Method::Rook => &[
                (needs_admin_key, phrase::StepNeedsToolbox),
                (has_any_command(&[ListStore, DiskSpace]), phrase::StepRookPath),
                (has_any_command(&[Stop]), phrase::StepRookStop),
                (has_any_command(&[ResumeOperator]), phrase::StepRookResume),
                (replaces_monitor, phrase::StepThenRook),
            ],
            Method::Proxmox => {
                &[(replaces_monitor, phrase::StepProxmoxMonHost), (replaces_monitor, phrase::StepStretchReplace)]
            }
            Method::MicroCeph => &[(has_any_command(&[Rebuild, RestoreKey]), phrase::StepNoCommand)],
        };
        prerequisites.iter().filter(|(applies, _)| *applies).map(|(_, prerequisite)| *prerequisite).collect()
    }
}

pub(super) const CHECK_SERVICE: Step = step(phrase::StepAskAgain, &[ServiceStatus]).unless_output_known();
pub(super) const DESCRIBE_POD: Step = step(phrase::StepDescribePod, &[DescribeContainer]);
pub(super) const READ_JOURNAL: Step = step(phrase::StepJournal, &[Journal]).unless_output_known();
pub(super) const READ_HOST_LOGS: Step = step(phrase::StepHostLogs, &[Journal, KernelLog]);
pub(super) const TRIAGE: Step = step(phrase::StepTriage, &[MonStatus]).unless_output_known();
pub(super) const HEALTH_DETAIL: Step = step(phrase::StepHealth, &[HealthDetail]).unless_output_known();
pub(super) const CHECK_MON_HOST: Step = step(phrase::StepCheckMonHost, &[MonHostConfig]);
pub(super) const CHECK_VERSIONS: Step = step(phrase::StepVersions, &[Version, Versions]);
pub(super) const CHECK_DISK_ERRORS: Step = step(phrase::StepDiskErrors, &[KernelLog]);
pub(super) const SEARCH_TRACKER: Step = step(phrase::StepSearchTracker, &[]);
pub(super) const READ_LOG: Step = step(phrase::StepReadLog, &[ReadLog]).unless_output_known();
pub(super) const QUERY_STATUS: Step = step(phrase::StepAsk, &[MonStatus]).unless_output_known();
/// Unlike `QUERY_STATUS`, this is suggested even if the input has an answer, which may be out of date.
pub(super) const QUERY_AGAIN: Step = step(phrase::StepAsk, &[MonStatus]);
pub(super) const QUERY_PEERS: Step =
    step(phrase::StepAskPeers, &[MonStatus]).with_scope(StepScope::Peers).unless_output_known();
pub(super) const START_MONITOR: Step = step(phrase::StepStart, &[Start]);
pub(super) const START_IF_DOWN: Step = step(phrase::StepStartIfDown, &[Start]);
pub(super) const CHECK_DISK_SPACE: Step =
    step(phrase::StepDiskSpace, &[DiskSpace]).only_if(StepCondition::ShortenedIfOutputKnown(phrase::StepFreeSpace));
pub(super) const CHECK_LOAD: Step = step(phrase::StepLoad, &[DiskLatency, MemoryUsage]);
pub(super) const CHECK_MEMORY: Step = step(phrase::StepMemory, &[MemoryUsage, KernelLog]);
pub(super) const CHECK_STORE: Step = step(phrase::StepStore, &[ListStore, KernelLog]);
pub(super) const CHECK_CLOCK: Step = step(phrase::StepClock, &[TimeSyncStatus, TimeSource]);
pub(super) const TEST_PORTS: Step = step(phrase::StepPorts, &[TestPorts]);
pub(super) const TEST_MTU: Step = step(phrase::StepMtu, &[TestMtu]);
pub(super) const DUMP_SCORES: Step =
    step(phrase::StepScores, &[ConnectionScores]).with_scope(StepScope::LastMonitor).unless_output_known();
pub(super) const TEST_LINK: Step = step(phrase::StepLink, &[TestPorts]).with_scope(StepScope::LastMonitor);
pub(super) const OK_TO_STOP: Step = step(phrase::StepOkToStop, &[OkToStop]).with_scope(StepScope::LastMonitor);
pub(super) const REBUILD: Step = step(phrase::StepRebuild, &[Rebuild]).only_if(StepCondition::WithQuorum);
pub(super) const CONFIRM_QUORUM: Step =
    step(phrase::StepConfirmQuorum, &[ClusterStatus]).only_if(StepCondition::WithQuorum);
pub(super) const GET_CURRENT_STATUS: Step = step(phrase::StepCurrentQuorum, &[ClusterStatus]);
pub(super) const KEEP_STORE: Step = step(phrase::StepKeepStore, &[ClusterStatus]).only_if(StepCondition::WithoutQuorum);

/// The steps that collect the input for a diagnosis.
pub(crate) const COLLECTION_STEPS: &[Step] =
    &[step(phrase::StepCollectStatus, &[MonStatus]), step(phrase::StepCollectLog, &[ReadLog]), COLLECT_CLUSTER_STATUS];

pub(crate) const COLLECT_CLUSTER_STATUS: Step = step(phrase::StepCollectHealth, &[ClusterStatus, HealthDetail]);

/// Returns the first troubleshooting step to suggest for this kind of logged incident.
pub(crate) const fn step_for_incident(kind: Kind) -> Option<Step> {
    Some(match kind {
        Kind::CrashLoop | Kind::Crash => READ_LOG,
        Kind::Stop | Kind::Lost | Kind::ComesAndGoes | Kind::Freeze => {
            step(phrase::StepService, &[ServiceStatus, ReadLog])
        }
        Kind::BrokenLink => TEST_LINK,
        Kind::CutOff | Kind::LeftOut | Kind::NoMajority | Kind::Outside | Kind::OtherCluster => QUERY_STATUS,
        Kind::SlowStore | Kind::LateLease => CHECK_LOAD,
        Kind::ClockSkew => CHECK_CLOCK,
        Kind::DiskFull => CHECK_DISK_SPACE,
        Kind::OutOfMemory => CHECK_MEMORY,
        _ => return None,
    })
}
