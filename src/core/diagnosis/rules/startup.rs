//! Rules for the fatal errors that make `ceph-mon` exit.

use super::Confidence::Observed;
use super::crashes::{LIMITS, describe_error};
use super::steps::{CONFIRM_QUORUM, DISK_SPACE, KEEP_STORE, MEMORY, REBUILD, START, STORE, Step, VERSIONS, step};
use super::{Context, Detect, Detection, Rule, Severity};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::detail::{Detail, ErrorClass};
use crate::input::logs::Kind;
use crate::input::observation::Message::*;
use crate::input::observation::{Fact, Message, Observation};
use crate::shell::Command::{
    Addresses, DescribeContainer, DiskSpace, ListStore, ListeningPorts, MonDump, ProcessState, RestoreOwner, Start,
};
use crate::text::{Phrase, Strings};

const ADDRESSES: Step = step(Phrase::StepAddresses, &[Addresses]);
const RECREATE: &[Step] = &[STORE, KEEP_STORE, CONFIRM_QUORUM, REBUILD];
const UPGRADE: &[Step] = &[VERSIONS];

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::Removed,
        Phrase::Removed,
        Detect::Messages(&[Removed]),
        &[
            step(Phrase::StepMonmap, &[MonDump]),
            KEEP_STORE,
            CONFIRM_QUORUM,
            step(Phrase::StepAddAgain, REBUILD.commands).only(REBUILD.applies),
        ],
    )
    .explains(&[Kind::Monmap])
    .likely(Phrase::RemovedLikely)
    .severity(Severity::Warning),
    Rule::new(
        Cause::NotAMember,
        Phrase::NotAMember,
        Detect::Monitor(not_a_member),
        &[step(Phrase::StepMonmap, &[MonDump])],
    )
    .likely(Phrase::NotAMemberLikely)
    .severity(Severity::Warning),
    Rule::new(Cause::DiskFull, Phrase::DiskFull, Detect::Messages(&[DiskFull]), &[DISK_SPACE, START])
        .explains(&[Kind::DiskFull])
        .likely(Phrase::DiskFullLikely)
        .independent(),
    Rule::new(
        Cause::StoreLocked,
        Phrase::StoreLocked,
        Detect::Messages(&[StoreLocked]),
        &[step(Phrase::StepSecondProcess, &[ProcessState])],
    ),
    Rule::new(
        Cause::StorePermissions,
        Phrase::StoreForbidden,
        Detect::Monitor(|_, it| store_error(it, StoreForbidden)),
        &[step(Phrase::StepOwner, &[ListStore, DiskSpace]), step(Phrase::StepRestoreOwner, &[RestoreOwner, Start])],
    )
    .likely(Phrase::StoreForbiddenLikely)
    .independent(),
    Rule::new(Cause::StoreCorrupt, Phrase::StoreCorrupt, Detect::Messages(&[StoreCorrupt]), RECREATE)
        .likely(Phrase::StoreCorruptLikely)
        .independent(),
    Rule::new(
        Cause::StoreBackend,
        Strings::StoreBackend,
        Detect::Messages(&[StoreBackend]),
        &[VERSIONS, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .likely(Strings::StoreBackendLikely),
    Rule::new(
        Cause::StoreFsid,
        Strings::StoreFsid,
        Detect::Messages(&[StoreFsid]),
        &[step(Strings::StepStoreFsid, &[])],
    ),
    Rule::new(
        Cause::NoKeyring,
        Strings::NoKeyring,
        Detect::Messages(&[NoKeyring]),
        &[step(Strings::StepKeyringFile, &[ListStore]), START],
    ),
    Rule::new(
        Cause::BadOption,
        Strings::BadOption,
        Detect::Messages(&[BadOption]),
        &[step(Strings::StepBadOption, &[]), START],
    ),
    Rule::new(Cause::StoreMissing, Phrase::StoreMissing, Detect::Messages(&[StoreMissing]), RECREATE)
        .likely(Phrase::StoreMissingLikely),
    Rule::new(
        Cause::StoreUnreadable,
        Phrase::StoreUnreadable,
        Detect::Monitor(|_, it| store_error(it, StoreUnreadable)),
        RECREATE,
    )
    .likely(Phrase::StoreUnreadableLikely),
    Rule::new(
        Cause::AddressMissing,
        Phrase::AddressMissing,
        Detect::Monitor(address_missing),
        &[ADDRESSES, step(Phrase::StepRestoreAddress, &[Start])],
    )
    .likely(Phrase::AddressMissingLikely)
    .independent(),
    Rule::new(
        Cause::AddressInUse,
        Phrase::AddressInUse,
        Detect::Messages(&[AddressInUse]),
        &[step(Phrase::StepListener, &[ListeningPorts]), START],
    ),
    Rule::new(
        Cause::BindFailed,
        Phrase::BindFailed,
        Detect::Messages(&[BindFailed]),
        &[ADDRESSES, step(Phrase::StepListener, &[ListeningPorts]), START],
    )
    .likely(Phrase::BindFailedLikely),
    Rule::new(
        Cause::NoAddress,
        Phrase::NoAddress,
        Detect::Messages(&[NoAddress]),
        &[step(Phrase::StepPublicAddress, &[Addresses]), START],
    ),
    Rule::new(
        Cause::BadMonHost,
        Phrase::BadMonHost,
        Detect::Messages(&[BadMonHost]),
        &[step(Phrase::StepMonHost, &[]), START],
    ),
    Rule::new(Cause::UpgradeTooFar, Phrase::UpgradeTooFar, Detect::Messages(&[UpgradeTooFar]), UPGRADE)
        .likely(Phrase::UpgradeTooFarLikely),
    Rule::new(Cause::TooOld, Phrase::TooOld, Detect::Monitor(too_old), UPGRADE).likely(Phrase::TooOldLikely),
    Rule::new(
        Cause::ContainerFailed,
        Strings::ContainerFailed,
        Detect::Messages(&[ContainerFailed]),
        &[step(Strings::StepContainer, &[DescribeContainer])],
    ),
];

/// Detects a store error, and reports the failed operation, its path and the errno.
fn store_error<'a>(monitor: &Monitor<'a>, kind: Message) -> Option<Detection<'a>> {
    let detection = Detection::of(monitor, Observed, monitor.current(&[kind]))?;
    let lines = monitor.current(&[kind, SystemError]).into_iter();
    let errors = lines.filter_map(|line| match line.detail.as_deref()? {
        Detail::System(error) if line.is(kind) || error.path.as_ref()?.contains("store.db") => Some((line, error)),
        _ => None,
    });
    // Ceph turns most of RocksDB's errors into `Invalid argument`, after it has logged the real one.
    let Some((line, error)) = errors.min_by_key(|(_, error)| error.class == ErrorClass::Other) else {
        return Some(detection);
    };
    let detection = detection.titled(Strings::StoreError).with("error", describe_error(error)).citing([line]);
    Some(match error.class {
        ErrorClass::Limit => detection.because(Strings::CrashLimits).advising(&[LIMITS, START]),
        ErrorClass::Memory => detection.because(Strings::CrashMemory).advising(&[MEMORY, START]),
        // A new store on the same device would fail too.
        ErrorClass::Device => detection.because(Strings::DeviceLikely).advising(&[STORE]),
        _ => detection,
    })
}

/// Detects a stopped monitor that is not in the monmap. Such a leftover or misnamed service needs no repair.
fn not_a_member<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let evidence = monitor.stop_evidence();
    let is_plain = |it: &&Observation| {
        matches!(it.fact, Fact::Process { .. } | Fact::Message(StoreMissing | Exited | RestartLoop | Terminated, _))
    };
    let applies = cluster.has_quorum() && cluster.is_member(monitor.name) == Some(false);
    let detection = Detection::of(monitor, Observed, evidence).filter(|it| applies && it.evidence.iter().all(is_plain));
    Some(detection?.citing(cluster.quorum().map(|quorum| quorum.observation)))
}

fn address_missing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let evidence = monitor.current(&[AddressMissing]);
    let address = evidence.first()?.value().and_then(|address| address.parse::<std::net::SocketAddr>().ok());
    let host = address.map_or_else(|| "ADDRESS".to_owned(), |address| address.ip().to_string());
    Some(Detection::of(monitor, Observed, evidence)?.with("address", host))
}

fn too_old<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let required = context.cluster.monmap.and_then(|monmap| monmap.min_release);
    let release = monitor.find(|fact| matches!(fact, Fact::Release(release) if Some(*release) < required));
    let mut evidence = monitor.current(&[TooOld]);
    evidence.extend(release.filter(|_| monitor.in_quorum != Some(true)));
    Detection::of(monitor, Observed, evidence)
}
