//! Rules for the fatal errors that make `ceph-mon` exit.

use super::Confidence::Observed;
use super::crashes::{CHECK_LIMITS, describe_error};
use super::steps::{
    CHECK_DISK_SPACE, CHECK_MEMORY, CHECK_STORE, CHECK_VERSIONS, CONFIRM_QUORUM, DESCRIBE_POD, KEEP_STORE, REBUILD,
    START_MONITOR, Step, step,
};
use super::{Context, Detection, Detector, Rule, Severity};
use crate::evidence::detail::{Detail, ErrorClass, PathKind};
use crate::evidence::logs::Kind;
use crate::evidence::observation::Message::*;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::findings::Cause;
use crate::findings::failure::MAX_AGE_US;
use crate::findings::monitor::Monitor;
use crate::phrase;
use crate::shell::Command::{
    DescribeContainer, DiskSpace, HostAddresses, ListStore, ListeningPorts, MonDump, ProcessState, RestoreOwner, Start,
};

const CHECK_ADDRESSES: Step = step(phrase::StepAddresses, &[HostAddresses]);
const REBUILD_STORE_STEPS: &[Step] = &[CHECK_STORE, KEEP_STORE, CONFIRM_QUORUM, REBUILD];
const UPGRADE_STEPS: &[Step] = &[CHECK_VERSIONS];

/// The errors that a failing disk can cause, and whose usual fix is a new store.
const REBUILD_MESSAGES: &[Message] = &[StoreMissing, StoreCorrupt, StoreUnreadable, StoreBackend, Removed];

pub(super) const RULES: &[Rule] = &[
    // This rule precedes all that suggest a rebuild, because a new store on the same device would fail too.
    Rule::new(Cause::StoreUnreadable, phrase::StoreError, Detector::Monitor(detect_device_error), &[CHECK_STORE])
        .with_likely_cause(phrase::DeviceLikely),
    Rule::new(
        Cause::Removed,
        phrase::Removed,
        Detector::Messages(&[Removed]),
        &[
            step(phrase::StepMonmap, &[MonDump]),
            KEEP_STORE,
            CONFIRM_QUORUM,
            step(phrase::StepAddAgain, REBUILD.commands).only_if(REBUILD.condition),
        ],
    )
    .explains(&[Kind::Monmap])
    .with_likely_cause(phrase::RemovedLikely)
    .severity(Severity::Warning),
    Rule::new(
        Cause::NotAMember,
        phrase::NotAMember,
        Detector::Monitor(detect_non_member),
        &[step(phrase::StepMonmap, &[MonDump])],
    )
    .with_likely_cause(phrase::NotAMemberLikely)
    .severity(Severity::Warning),
    Rule::new(Cause::DiskFull, phrase::DiskFull, Detector::Messages(&[DiskFull]), &[CHECK_DISK_SPACE, START_MONITOR])
        .explains(&[Kind::DiskFull])
        .with_likely_cause(phrase::DiskFullLikely)
        .independent(),
    Rule::new(
        Cause::StoreLocked,
        phrase::StoreLocked,
        Detector::Messages(&[StoreLocked]),
        &[step(phrase::StepSecondProcess, &[ProcessState])],
    ),
    Rule::new(
        Cause::StorePermissions,
        phrase::StoreForbidden,
        Detector::Monitor(|context, monitor| detect_store_error(context, monitor, StoreForbidden)),
        &[step(phrase::StepOwner, &[ListStore, DiskSpace]), step(phrase::StepRestoreOwner, &[RestoreOwner, Start])],
    )
    .with_likely_cause(phrase::StoreForbiddenLikely)
    .independent(),
    Rule::new(Cause::StoreCorrupt, phrase::StoreCorrupt, Detector::Monitor(detect_corruption), REBUILD_STORE_STEPS)
        .with_likely_cause(phrase::StoreCorruptLikely)
        .independent(),
    Rule::new(
        Cause::StoreBackend,
        phrase::StoreBackend,
        Detector::Messages(&[StoreBackend]),
        &[CHECK_VERSIONS, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .with_likely_cause(phrase::StoreBackendLikely),
    Rule::new(
        Cause::StoreFsid,
        phrase::StoreFsid,
        Detector::Messages(&[StoreFsid]),
        &[step(phrase::StepStoreFsid, &[])],
    ),
    Rule::new(
        Cause::NoKeyring,
        phrase::NoKeyring,
        Detector::Messages(&[NoKeyring]),
        &[step(phrase::StepKeyringFile, &[ListStore]), START_MONITOR],
    ),
    Rule::new(
        Cause::BadOption,
        phrase::BadOption,
        Detector::Messages(&[BadOption]),
        &[step(phrase::StepBadOption, &[]), START_MONITOR],
    ),
    Rule::new(Cause::StoreMissing, phrase::StoreMissing, Detector::Messages(&[StoreMissing]), REBUILD_STORE_STEPS)
        .with_likely_cause(phrase::StoreMissingLikely),
    Rule::new(
        Cause::StoreUnreadable,
        phrase::StoreUnreadable,
        Detector::Monitor(|context, monitor| detect_store_error(context, monitor, StoreUnreadable)),
        REBUILD_STORE_STEPS,
    )
    .with_likely_cause(phrase::StoreUnreadableLikely),
    Rule::new(
        Cause::AddressMissing,
        phrase::AddressMissing,
        Detector::Monitor(detect_address_missing),
        &[CHECK_ADDRESSES, step(phrase::StepRestoreAddress, &[Start])],
    )
    .with_likely_cause(phrase::AddressMissingLikely)
    .independent(),
    Rule::new(
        Cause::AddressInUse,
        phrase::AddressInUse,
        Detector::Messages(&[AddressInUse]),
        &[step(phrase::StepListener, &[ListeningPorts]), START_MONITOR],
    ),
    Rule::new(
        Cause::BindFailed,
        phrase::BindFailed,
        Detector::Messages(&[BindFailed]),
        &[CHECK_ADDRESSES, step(phrase::StepListener, &[ListeningPorts]), START_MONITOR],
    )
    .with_likely_cause(phrase::BindFailedLikely),
    Rule::new(
        Cause::NoAddress,
        phrase::NoAddress,
        Detector::Messages(&[NoAddress]),
        &[step(phrase::StepPublicAddress, &[HostAddresses]), START_MONITOR],
    ),
    Rule::new(
        Cause::BadMonHost,
        phrase::BadMonHost,
        Detector::Messages(&[BadMonHost]),
        &[step(phrase::StepMonHost, &[]), START_MONITOR],
    ),
    Rule::new(Cause::UpgradeTooFar, phrase::UpgradeTooFar, Detector::Messages(&[UpgradeTooFar]), UPGRADE_STEPS)
        .with_likely_cause(phrase::UpgradeTooFarLikely),
    Rule::new(Cause::TooOld, phrase::TooOld, Detector::Monitor(detect_too_old), UPGRADE_STEPS)
        .with_likely_cause(phrase::TooOldLikely),
    Rule::new(
        Cause::ContainerFailed,
        phrase::ContainerFailed,
        Detector::Monitor(detect_container_failure),
        &[step(phrase::StepContainer, &[DescribeContainer])],
    ),
];

/// Detects a failure of the store's disk or file system, and cites the store errors that follow from it.
fn detect_device_error<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let store_errors = monitor.current_messages(REBUILD_MESSAGES);
    let mut lines = monitor.current_messages(&[StoreForbidden]);
    if !store_errors.is_empty() {
        // Include recent runs: after a disk error, a restarted monitor may find only a missing or corrupt store.
        let all_errors = monitor.messages(&[REBUILD_MESSAGES, &[StoreForbidden, SystemError]].concat());
        let is_relevant =
            |line: &&Observation| !monitor.is_superseded(line) || context.cluster.is_recent(line, MAX_AGE_US);
        lines.extend(all_errors.into_iter().filter(is_relevant));
    }

    // If RocksDB finds a file corrupt or missing, Ceph itself reports the failure to open the store as an I/O error.
    let is_bad_file = |line: &&Observation| {
        line.is_message(StoreCorrupt) || (line.is_message(StoreMissing) && line.source.summary == "store.db")
    };
    if store_errors.iter().any(is_bad_file) {
        lines.retain(|line| line.source.summary != "error opening mon data directory");
    }

    let (line, error) = lines.into_iter().find_map(|line| {
        let Detail::System(error) = line.detail.as_deref()? else { return None };
        let is_about_other_file = line.is_message(SystemError) && error.path_kind == Some(PathKind::Other);
        (error.class == ErrorClass::Device && !is_about_other_file).then_some((line, error))
    })?;
    let detection = Detection::for_monitor(monitor, Observed, vec![line])?;
    Some(detection.with("error", describe_error(error)).with_evidence(store_errors))
}

fn has_device_error<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> bool {
    detect_device_error(context, monitor).is_some()
}

fn detect_corruption<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if has_device_error(context, monitor) {
        return None;
    }
    Detection::for_monitor(monitor, Observed, monitor.current_messages(&[StoreCorrupt]))
}

/// Detects a store error, and reports the failed operation, its path and the errno.
fn detect_store_error<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>, kind: Message) -> Option<Detection<'a>> {
    if has_device_error(context, monitor) {
        return None;
    }
    let detection = Detection::for_monitor(monitor, Observed, monitor.current_messages(&[kind]))?;

    let lines = monitor.current_messages(&[kind, SystemError]).into_iter();
    let errors = lines.filter_map(|line| match line.detail.as_deref()? {
        Detail::System(error) if line.is_message(kind) || error.path_kind == Some(PathKind::Store) => {
            Some((line, error))
        }
        _ => None,
    });
    // Prefer a specific errno: Ceph logs RocksDB's real error first, and then usually reports it as `Invalid argument`.
    let Some((line, error)) = errors.min_by_key(|(_, error)| error.class == ErrorClass::Other) else {
        return Some(detection);
    };

    let detection = detection.with_title(phrase::StoreError).with("error", describe_error(error)).with_evidence([line]);
    Some(match error.class {
        ErrorClass::OpenFileLimit => {
            detection.with_likely_cause(phrase::CrashLimits).with_steps(&[CHECK_LIMITS, START_MONITOR])
        }
        ErrorClass::Memory => {
            detection.with_likely_cause(phrase::CrashMemory).with_steps(&[CHECK_MEMORY, START_MONITOR])
        }
        _ => detection,
    })
}

/// Detects a stopped monitor that is not in the monmap. Such a leftover or misnamed service needs no repair.
fn detect_non_member<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    if !cluster.has_quorum() || cluster.is_member(monitor.name) != Some(false) {
        return None;
    }

    let evidence = monitor.stop_evidence();
    let is_ordinary_exit = evidence.iter().all(|line| {
        matches!(line.fact, Fact::Process { .. } | Fact::Message(StoreMissing | Exited | RestartLoop | Terminated, _))
    });
    // A pod that has not started may be a new monitor, which Rook has created to replace a failed one.
    let is_pending = evidence.iter().any(|line| line.has_detail(&Detail::ContainerNotStarted));
    if !is_ordinary_exit || is_pending {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Observed, evidence)?;
    Some(detection.with_evidence(cluster.quorum().map(|quorum| quorum.observation)))
}

fn detect_container_failure<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if let Some(detection) = Detection::for_monitor(monitor, Observed, monitor.current_messages(&[ContainerFailed])) {
        return Some(detection);
    }
    if monitor.in_quorum == Some(true) {
        return None;
    }

    let mut evidence = monitor.stop_evidence();
    evidence.retain(|line| line.has_detail(&Detail::ContainerNotStarted));
    let detection = Detection::for_monitor(monitor, Observed, evidence)?;
    Some(detection.with_title(phrase::ContainerNotStarted).with_steps(&[DESCRIBE_POD]))
}

fn detect_address_missing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let evidence = monitor.current_messages(&[AddressMissing]);
    let address = evidence.first()?.value().and_then(|address| address.parse::<std::net::SocketAddr>().ok());
    let host = match address {
        Some(address) => address.ip().to_string(),
        None => "ADDRESS".to_owned(),
    };
    Some(Detection::for_monitor(monitor, Observed, evidence)?.with("address", host))
}

fn detect_too_old<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.in_quorum == Some(true) {
        return None;
    }

    let min_release = context.cluster.monmap.and_then(|monmap| monmap.min_release);
    let is_too_old = |release| min_release.is_some_and(|min_release| release < min_release);
    let old_release = monitor.find_latest(|fact| matches!(fact, Fact::Release(release) if is_too_old(*release)));
    let mut evidence = monitor.current_messages(&[TooOld]);
    evidence.extend(old_release);
    Detection::for_monitor(monitor, Observed, evidence)
}
