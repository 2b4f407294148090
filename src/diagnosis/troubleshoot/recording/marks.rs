//! Decides how each finding is drawn, and during which part of the recording.

use std::ops::Range;

use monscope_core::mon::Time;
use monscope_core::player::phases::finding_mark::{FindingMark, MarkSymbol};
use monscope_core::text::{Lang, Phrase};
use monscope_view::source::recording::{Election, Monitor, Period, Recording, TimedMark};

use super::{id_of, time_of};
use crate::findings::{Cause, Confidence, Finding, Severity};
use crate::phrase;

/// The maximum interval between repeats of a Ceph warning. A warning this close to the end of the logs is treated as
/// still active.
const MAX_WARNING_INTERVAL_US: u64 = 10_000_000;

/// How long a finding's badge stays active on a monitor.
#[derive(Clone, Copy)]
enum MarkLifetime {
    /// Active from the finding's first evidence to the end of the recording.
    Ongoing,
    /// Active from the finding's evidence until the monitor rejoins the quorum.
    UntilRejoined,
    /// Active from the first to the last log line that supports the finding.
    WhileLogged,
}

impl MarkLifetime {
    const fn from_finding(finding: &Finding) -> Self {
        use Cause::*;
        match finding.kind {
            EarlierCrash | EarlierOutOfMemory | Interruption | Maintenance | EarlierOutage => Self::UntilRejoined,
            ClockSkew | LeaderClockSkew | ExpiredLeases | DiskLow | StoreLarge | StoreMismatch | Flapping
            | OneEligibleLeader | LogEndsOutOfQuorum => Self::Ongoing,
            _ if finding.is_explanation || matches!(finding.severity, Severity::Error) => Self::Ongoing,
            _ => Self::WhileLogged,
        }
    }
}

const fn mark_label(finding: &Finding) -> Phrase {
    use Cause::*;
    match finding.kind {
        ClockSkew | LeaderClockSkew => phrase::MarkClockSkew,
        ExpiredLeases => phrase::MarkExpiredLeases,
        DiskFull => phrase::MarkDiskFull,
        DiskLow | DiskCritical => phrase::MarkDiskLow,
        StoreLarge => phrase::MarkStoreLarge,
        BrokenLink | Netsplit | EarlierBrokenLink => phrase::MarkBrokenLink,
        Removed | MonitorRemoved => phrase::MarkRemoved,
        NotAMember | NotInMonmap => phrase::MarkNotAMember,
        Joining | Isolated | LogEndsOutOfQuorum => phrase::MarkJoining,
        StoreUnreadable | StoreLocked | StorePermissions | StoreCorrupt | StoreMissing | StoreBackend => {
            phrase::MarkStoreUnreadable
        }
        StoreMismatch => phrase::MarkStoreMismatch,
        BindFailed | AddressMissing | AddressInUse => phrase::MarkBindFailed,
        AddressChanged if matches!(finding.severity, Severity::Note) => phrase::ReportNote,
        AddressChanged | NoAddress | BadMonHost | Loopback => phrase::MarkAddressChanged,
        TooOld | UpgradeTooFar => phrase::MarkTooOld,
        OutOfMemory | EarlierOutOfMemory => phrase::MarkOutOfMemory,
        CrashLoop => phrase::MarkCrashLoop,
        Crashed | EarlierCrash => phrase::MarkCrashed,
        Stopped | Disagreement => phrase::MarkStopped,
        HostDown => phrase::MarkHostDown,
        SiteDown => phrase::MarkSiteDown,
        NoKeyring => phrase::MarkNoKeyring,
        BadOption => phrase::MarkBadOption,
        ContainerFailed => phrase::MarkContainerFailed,
        Hung => phrase::MarkHung,
        NotReady => phrase::MarkNotReady,
        Restarted => phrase::MarkRestarted,
        Unreachable | Partition => phrase::MarkIsolated,
        Absent => phrase::MarkAbsent,
        Interruption | EarlierOutage => phrase::MarkInterruption,
        Unresponsive => phrase::MarkUnresponsive,
        NoLocation => phrase::MarkNoLocation,
        WrongFsid | StoreFsid => phrase::MarkWrongFsid,
        OwnCluster => phrase::MarkOwnCluster,
        WrongKey => phrase::MarkWrongKey,
        EndlessSync => phrase::MarkEndlessSync,
        Synchronizing | CatchingUp => phrase::MarkSynchronizing,
        QuorumExit | LeftElection => phrase::MarkQuorumExit,
        Mtu => phrase::MarkMtu,
        StaleMonmap => phrase::MarkStaleMonmap,
        NoLeader | NoEligibleLeader => phrase::MarkNoLeader,
        OneEligibleLeader => phrase::MarkOneEligibleLeader,
        Slow => phrase::MarkSlow,
        Flapping => phrase::MarkFlapping,
        OtherErrors | Unrecognized | SystemError => phrase::MarkOtherErrors,
        Maintenance => phrase::MarkMaintenance,
        MonitorAdded => phrase::MarkMonitorAdded,
        _ => match finding.severity {
            Severity::Error => phrase::ReportError,
            Severity::Warning => phrase::ReportWarning,
            Severity::Note => phrase::ReportNote,
        },
    }
}

/// Returns the symbol for a finding on one monitor. `peers` are the finding's other monitors.
fn mark_symbol(finding: &Finding, peers: &[u8]) -> MarkSymbol {
    use Cause::*;
    match (finding.kind, peers) {
        (BrokenLink | Netsplit, [peer]) => MarkSymbol::Link(*peer),
        (ClockSkew | LeaderClockSkew, _) => MarkSymbol::Clock,
        (DiskFull | DiskCritical | DiskLow | StoreLarge, _) => MarkSymbol::Disk,
        _ if finding.severity == Severity::Note => MarkSymbol::Note,
        _ => MarkSymbol::Fault,
    }
}

/// Adds a mark to each monitor that `finding` concerns.
pub(super) fn add_marks(recording: &mut Recording, finding: &Finding, lang: Lang) {
    let affected_mons: Vec<u8> =
        finding.monitors.iter().filter_map(|name| id_of(recording, name)).map(|id| id as u8).collect();
    let label = mark_label(finding);
    for &monitor in &affected_mons {
        let peers: Vec<u8> = affected_mons.iter().copied().filter(|id| *id != monitor).collect();
        let mark = FindingMark {
            monitor,
            label: lang.owned(label),
            label_key: label.key(),
            symbol: mark_symbol(finding, &peers),
            is_possible: finding.confidence == Confidence::Possible,
            is_active: false,
        };
        recording.marks.push(TimedMark { spans: active_spans(recording, finding, &mark), mark });
    }
    recording.marks.retain(|timed_mark| !timed_mark.spans.is_empty());
}

/// Returns the time ranges, in microseconds, during which `mark` is active.
fn active_spans(recording: &Recording, finding: &Finding, mark: &FindingMark) -> Vec<Range<u64>> {
    let logs_end_us = recording.latest_state_start_us().unwrap_or(recording.end_us);
    let (first_seen_us, last_seen_us) = match &finding.when {
        // An interruption began at some point in its span, and the timeline draws it from the end of that span.
        Some(when) if finding.kind == Cause::Interruption => {
            let start_us = time_of(recording, when.span.to).as_micros();
            (start_us, start_us)
        }
        Some(when) => (time_of(recording, when.span.from).as_micros(), time_of(recording, when.span.to).as_micros()),
        None => (logs_end_us, logs_end_us),
    };

    let span = match MarkLifetime::from_finding(finding) {
        MarkLifetime::Ongoing => {
            let cause_start_us = finding.cause_start.map_or(first_seen_us, |at| time_of(recording, at).as_micros());
            let start_us = cause_start_us.max(last_healthy_until_us(recording, finding, mark)).min(logs_end_us);
            start_us..u64::MAX
        }
        MarkLifetime::WhileLogged if last_seen_us + MAX_WARNING_INTERVAL_US >= logs_end_us => first_seen_us..u64::MAX,
        MarkLifetime::WhileLogged => first_seen_us..last_seen_us + 1,
        MarkLifetime::UntilRejoined => {
            let monitor = &recording.monitors[usize::from(mark.monitor)];
            let rejoined_after = |at_us| absence_end_us(monitor, at_us).unwrap_or(logs_end_us);
            // If the finding recurs, mark only its first and last absence, because absences in between may have
            // other causes.
            let occurred_once = finding.when.as_ref().is_some_and(|when| when.count == 1);
            let last_start_us = if occurred_once { first_seen_us } else { last_seen_us };
            let first_absence = first_seen_us..rejoined_after(first_seen_us);
            let last_absence = last_start_us..rejoined_after(last_seen_us).min(logs_end_us);
            return [first_absence, last_absence].into_iter().filter(|span| span.start < logs_end_us).collect();
        }
    };
    vec![span]
}

/// Returns the end of the monitor's or link's last healthy period, or 0 if none applies. The mark must not start
/// earlier, even if the finding's evidence includes older occurrences.
fn last_healthy_until_us(recording: &Recording, finding: &Finding, mark: &FindingMark) -> u64 {
    if let MarkSymbol::Link(peer) = mark.symbol {
        // The link was healthy until the election after the last one that put both of its ends in quorum.
        let has_both_ends =
            |election: &Election| election.quorum.contains(&mark.monitor) && election.quorum.contains(&peer);
        let Some(index) = recording.elections.iter().rposition(has_both_ends) else { return 0 };
        return recording.elections.get(index + 1).unwrap_or(&recording.elections[index]).at;
    }
    if !finding.is_explanation {
        return 0;
    }

    let periods = &recording.monitors[usize::from(mark.monitor)].periods;
    let Some(index) = periods.iter().rposition(|period| period.status.is_in_quorum()) else { return 0 };
    periods.get(index + 1).map_or(u64::MAX, |period| period.start_us)
}

/// Returns the first time after `start_us` at which the monitor is in quorum, or `None` if it never rejoins.
fn absence_end_us(monitor: &Monitor, start_us: u64) -> Option<u64> {
    let (status, _) = monitor.status_at(Time(start_us));
    if status.is_in_quorum() {
        return Some(start_us + 1);
    }

    let rejoins = |period: &&Period| period.start_us > start_us && period.status.is_in_quorum();
    monitor.periods.iter().find(rejoins).map(|period| period.start_us)
}
