//! The table of recognized log lines, as Ceph, systemd, the kernel, container runtimes and Rook print them.
//!
//! Each row maps log text to a timeline event, a message for the diagnosis, or both.
//!
//! - An event's pattern is anchored at the start of its component's text, and `{…}` captures a value. The first
//!   pattern that matches wins.
//! - A message's keywords match anywhere in any line. Keep them short and near the start of the line, because pagers
//!   truncate long lines. If two matches overlap, the leftmost wins.
//! - In a row that gives both, backticks mark the keywords, unless they are the whole pattern.

use super::event::EventKind as E;
use super::header::Component;
use super::header::Component::*;
use super::health;
use super::values::{self, KeywordMatch, ParsedMessage};
use crate::evidence::observation::Message;
use crate::evidence::observation::Message::*;
use Subject::{Client, Daemon, Parsed, Writer};

/// A recognized log line, and the event or diagnostic message that it produces.
pub(crate) struct Row {
    pub(crate) text: &'static str,
    pub(crate) event: Option<EventSpec>,
    pub(crate) message: Option<(Message, Subject)>,
}

pub(super) struct EventSpec {
    pub(crate) component: Component,
    /// The debug level at which the line is logged. The default for `debug_mon` and `debug_paxos` is 1.
    pub(crate) level: i8,
    /// The releases that log the line: `12.2.3..`, `..12.2.2`, or `..` for all.
    pub(crate) releases: &'static str,
    pub(crate) kind: E,
}

/// Which monitor a message is about.
#[derive(Clone, Copy)]
pub(super) enum Subject {
    /// The monitor that logged the message. Only monitors log it, so it is recorded even if the monitor's name is
    /// unknown.
    Writer,
    /// Like `Writer`, but other programs log the message too, so it is recorded only in output that comes from a
    /// monitor.
    Daemon,
    /// A client's error, which is not about any particular monitor.
    Client,
    /// A function that extracts the subject from the line, or returns `None` to reject the match.
    Parsed(fn(&KeywordMatch<'_>, Message) -> Option<ParsedMessage>),
}

const fn event(component: Component, level: i8, releases: &'static str, text: &'static str, kind: E) -> Row {
    Row { text, event: Some(EventSpec { component, level, releases, kind }), message: None }
}

const fn message(text: &'static str, message: Message, subject: Subject) -> Row {
    Row { text, event: None, message: Some((message, subject)) }
}

impl Row {
    /// Adds a diagnostic message to an event's row.
    const fn with_message(self, message: Message, subject: Subject) -> Self {
        Self { message: Some((message, subject)), ..self }
    }

    pub(crate) fn keywords(&self) -> &'static str {
        self.text.split('`').nth(1).unwrap_or(self.text)
    }
}

impl EventSpec {
    pub(crate) fn has_ranks_by_address(&self) -> bool {
        self.releases == "..12.2.2"
    }

    /// Returns the first release that logs the line, or an empty string if there is no lower bound.
    pub(crate) fn first_release(&self) -> &'static str {
        self.releases.split("..").next().unwrap_or_default()
    }
}

pub(super) static ROWS: &[Row] = &[
    // The cluster log.
    event(Cluster, 0, "..12.2.2", "mon.{mon} calling new monitor election", E::ElectionCall),
    event(Cluster, 0, "12.2.3..", "mon.{mon} calling monitor election", E::ElectionCall),
    event(Cluster, 0, "..12.2.2", "mon.{mon}@{rank} won leader election with quorum {ranks}", E::NewLeader),
    event(Cluster, 0, "12.2.3..", "mon.{mon} is new leader, mons {mons} in quorum (ranks {ranks})", E::NewLeader),
    event(Cluster, 0, "0.48..", "monmap e{n}: {text} mons at {map}", E::Monmap),
    event(
        Cluster,
        0,
        "12.2..",
        "`Health check cleared: `MON_DOWN (was: {text}/{n} mons down, quorum {mons})",
        E::MonDownCleared,
    )
    .with_message(Cleared, Parsed(health::parse_cleared_check)),
    event(Cluster, 0, "12.2..", "Health check failed: {text}/{n}` mons down, quorum `{mons} (MON_DOWN)", E::MonDown)
        .with_message(OutOfQuorum, Parsed(health::parse_mons_down)),
    event(Cluster, 0, "14.2..", "mon.{mon} (rank {rank}) addr {text}` is down (out of quorum)`", E::RankAssigned)
        .with_message(OutOfQuorum, Parsed(health::parse_mon_before)),
    event(Cluster, 0, "..12.1", "HEALTH_WARN; {text} mons down, quorum {ranks} {mons}", E::RankAssigned),
    event(Cluster, 0, "12.2..", "Health check failed: `clock skew detected on `{mons} (MON_CLOCK_SKEW)", E::ClockSkew)
        .with_message(ClockSkew, Parsed(health::parse_mons_after)),
    event(Cluster, 0, "..", "mon.{peer} {text} clock skew {n} > max ", E::ClockSkew),
    event(
        Cluster,
        0,
        "..",
        "`message from mon.`{from} was stamped {n}s in the future, clocks not synchronized",
        E::FutureMessage,
    )
    .with_message(FutureStamp, Parsed(values::parse_future_timestamp)),
    event(Cluster, 0, "14.2..", "mon.{peer} clock skew {n}s > max ", E::ClockSkew),
    event(Cluster, 0, "14.2..", "[WRN] MON_CLOCK_SKEW: clock skew detected on {mons}", E::ClockSkew),
    event(Cluster, 0, "12.2..", "overall HEALTH_WARN clock skew detected on {mons}", E::ClockSkew),
    event(Cluster, 0, "14.2..", "Health detail: HEALTH_WARN clock skew detected on {mons}", E::ClockSkew),
    event(Cluster, 0, "..12.1", "HEALTH_WARN; clock skew detected on {mons}", E::ClockSkew),
    event(Cluster, 0, "..", "osdmap e{n}: ", E::Commit),
    event(Cluster, 0, "..12.1", "pgmap v{n}: ", E::Commit),
    event(Cluster, 0, "12.2..", "overall HEALTH_", E::Commit),
    event(Cluster, 0, "14..", "{from} clock skew {n}s > max ", E::ClockSkew),
    // The audit log.
    event(
        Audit,
        0,
        "..",
        "from='admin socket' `entity='admin socket' cmd=`'quorum exit' args={text}: dispatch",
        E::QuorumExit,
    )
    .with_message(QuorumExit, Parsed(values::parse_quorum_command)),
    event(
        Audit,
        0,
        "..",
        "from='admin socket' entity='admin socket' cmd='quorum enter' args={text}: dispatch",
        E::QuorumEnter,
    ),
    event(Audit, 0, "..", "from='{peer}cmd={text}: dispatch", E::Command),
    // Lines logged by Ceph's `Monitor` class, and by its monmap and data health services.
    event(Monitor, 0, "0.40..", "`removed from monmap, suicide`.", E::Removed).with_message(Removed, Writer),
    event(
        Monitor,
        -1,
        "0.80..",
        "`not in monmap and have been in a quorum before`; must have been removed",
        E::NotInMap,
    )
    .with_message(Removed, Writer),
    event(Monitor, 0, "..", "adding/updating {mon} at {text} to monitor cluster", E::Joined),
    event(Monitor, 0, "..", "handle_command mon_command({text} v ", E::Command),
    event(Monitor, -1, "..", "`*** Got Signal Terminated` ***", E::Terminated).with_message(Terminated, Daemon),
    event(Monitor, -1, "..", "`*** Got Signal Interrupt` ***", E::Terminated).with_message(Terminated, Daemon),
    event(
        Monitor,
        -1,
        "..",
        "`reached critical levels of` available space on local monitor storage -- shutdown!",
        E::DiskFull,
    )
    .with_message(DiskFull, Writer),
    event(Monitor, -1, "12.2..", "`get_health_metrics reporting` {n} slow ops, oldest is {text}", E::Alive)
        .with_message(SlowOps, Parsed(values::parse_own_slow_ops)),
    event(Monitor, 1, "14..", "handle_auth_request failed to assign global_id", E::Alive),
    event(Monitor, 0, "..", "`handle_probe ignoring fsid` {text}", E::ForeignFsid).with_message(ForeignFsid, Writer),
    event(Monitor, 4, "..", "probe_timeout ", E::Alive),
    event(Monitor, 1, "..", "win_standalone_election", E::Alive),
    event(Monitor, 10, "..", "win_election epoch {n} quorum {ranks} features", E::WinElection),
    event(
        Monitor,
        10,
        "..",
        "lose_election, epoch {n} leader is mon{from} quorum is {ranks} features",
        E::LoseElection,
    ),
    event(Monitor, 10, "..", "monmap is e{n}: {text} mons at {map}", E::Monmap),
    event(Monitor, 10, "..", "handle_probe_reply mon.{from} {text} name {peer} quorum {ranks} ", E::ProbeReply),
    event(Monitor, 10, "..", "outside_quorum now {mons}, need {n}", E::OutsideQuorum),
    event(Monitor, 0, "14..", "`monmap addrs for rank` {text}respawning", E::Terminated)
        .with_message(CatchingUp, Writer),
    // Lines logged by `Elector` and `ElectionLogic`.
    event(Elector, 0, "..", "not starting new election -- not participating", E::NotParticipating)
        .with_message(QuorumExit, Writer),
    event(Elector, 1, "12.1.4..", "init, last seen epoch {n}, mid-election, bumping", E::RoundBumped),
    event(Elector, 1, "..", "init, last seen epoch {n}", E::RoundStarted),
    event(Elector, 1, "..", "init, first boot, initializing epoch at {n} ", E::FirstBoot),
    event(Elector, 5, "..", "handle_propose from mon.{from}", E::ProposalReceived),
    event(
        Elector,
        5,
        "..15",
        "got propose from old epoch, quorum is {ranks}, mon.{from} must have just started",
        E::OldProposal,
    ),
    event(Elector, 5, "15..", "got propose from old epoch, {from} must have just started", E::OldProposal),
    event(Elector, 5, "..", "defer to {from}", E::Deferred),
    event(Elector, 5, "..", "handle_ack from mon.{from}", E::AckReceived),
    event(Elector, 5, "..", "handle_victory from mon.{from} quorum_features", E::VictoryReceived),
    event(Elector, 5, "..", "handle_victory from mon.{from}", E::VictoryReceived),
    // Paxos timeouts and expired leases.
    event(Paxos, 1, "0.67..", "lease_timeout -- calling new election", E::LeaseTimeout)
        .with_message(LeaseTimeout, Writer),
    event(Paxos, 1, "0.67..", "lease_ack_timeout -- calling new election", E::LeaseAckTimeout),
    event(Paxos, 1, "0.67..", "collect timeout, calling fresh election", E::CollectTimeout),
    event(Paxos, 1, "0.67..", "accept timeout, calling fresh election", E::AcceptTimeout),
    event(Paxos, -1, "..", "`lease_expire from mon.`{from} {text} is {n} seconds in the past; ", E::LateLease)
        .with_message(LeaseExpired, Parsed(values::parse_lease_expired)),
    // Process startup and exit.
    event(Process, 0, "..", "ceph version {text}, `process ceph-mon, pid` {n}", E::Started)
        .with_message(Started, Writer),
    event(Process, 0, "12..13", "ceph version {text}, process (unknown), pid {n}", E::Started),
    event(Process, 0, "..", "`starting mon.`{mon} rank {rank} at ", E::RankAssigned)
        .with_message(Started, Parsed(values::parse_startup_address)),
    event(Process, -1, "..", "rocksdb: {text}`No space left on device`{text}/ceph-{mon}/store.db", E::DiskFull)
        .with_message(DiskFull, Daemon),
    event(
        Process,
        -1,
        "..",
        "error: `monitor data filesys`tem reached concerning levels of available storage space",
        E::DiskFull,
    )
    .with_message(DiskFull, Writer),
    event(Process, -1, "..", "received  signal: Terminated", E::Terminated),
    event(Process, -1, "..", "received  signal: Interrupt", E::Terminated),
    event(Process, -1, "..", "`*** Caught signal (`{text})", E::Crashed).with_message(Crashed, Daemon),
    // systemd and the kernel.
    event(Host, 0, "..", "`Started Ceph mon.`{mon} for ", E::UnitStarted)
        .with_message(ServiceStarted, Parsed(values::parse_unit_line)),
    event(Host, 0, "..", "Started Ceph cluster monitor daemon", E::UnitStarted).with_message(ServiceStarted, Writer),
    event(Host, 0, "..", "`Started ceph-`mon@{mon}.service", E::UnitStarted)
        .with_message(ServiceStarted, Parsed(values::parse_unit_line)),
    event(Host, 0, "..", "Started ceph-{text}@mon.{mon}.service", E::UnitStarted),
    event(Host, 0, "..", "`Stopping Ceph mon.`{mon} for ", E::Terminated)
        .with_message(Terminated, Parsed(values::parse_unit_line)),
    event(Host, 0, "..", "Stopping Ceph cluster monitor daemon", E::Terminated).with_message(Terminated, Writer),
    event(Host, 0, "..", "`Stopping ceph-`mon@{mon}.service", E::Terminated)
        .with_message(Terminated, Parsed(values::parse_unit_line)),
    event(Host, 0, "..", "Stopping ceph-{text}@mon.{mon}.service", E::Terminated),
    event(Host, 0, "..", "ceph-mon@{mon}.service: Main process exited, ", E::Exited),
    event(Host, 0, "..", "ceph-{text}@mon.{mon}.service: Main process exited, ", E::Exited),
    event(Host, 0, "..", "Started snap.microceph.mon.service", E::UnitStarted).with_message(ServiceStarted, Writer),
    event(Host, 0, "..", "Started Service for snap application microceph.mon", E::UnitStarted)
        .with_message(ServiceStarted, Writer),
    event(Host, 0, "..", "Stopping snap.microceph.mon.service", E::Terminated).with_message(Terminated, Writer),
    event(Host, 0, "..", "Stopping Service for snap application microceph.mon", E::Terminated)
        .with_message(Terminated, Writer),
    event(Host, 0, "..", "snap.microceph.mon.service: Main process exited, ", E::Exited),
    event(Host, 0, "..", "{text}Killed process {n} `(ceph-mon)`", E::OutOfMemory)
        .with_message(OutOfMemory, Parsed(values::parse_oom_kill)),
    event(Host, 0, "..", "{text}Kill process {n} (ceph-mon)", E::OutOfMemory),
    // Process crashes, exits and startup failures.
    message("FAILED ceph_assert(", Crashed, Daemon),
    message("FAILED assert(", Crashed, Daemon),
    message("ceph_abort_msg(", Crashed, Daemon),
    message("terminate called after throwing", Crashed, Daemon),
    message("OOMKilled", OutOfMemory, Parsed(values::parse_container_state)),
    message("Failed with result 'oom-kill'", OutOfMemory, Parsed(values::parse_unit_line)),
    message("killed by the OOM killer", OutOfMemory, Parsed(values::parse_unit_line)),
    message("Start request repeated too quickly", RestartLoop, Parsed(values::parse_unit_line)),
    message("start request repeated too quickly", RestartLoop, Parsed(values::parse_unit_line)),
    message("Failed with result 'exit-code'", Exited, Parsed(values::parse_unit_line)),
    message("Failed with result 'timeout'", Exited, Parsed(values::parse_unit_line)),
    message("  Restarting (", RestartLoop, Parsed(values::parse_docker_row)),
    message("CrashLoopBackOff", RestartLoop, Parsed(values::parse_container_state)),
    message("ain process exited, code=", Exited, Parsed(values::parse_exit_status)),
    message("Active: ", Exited, Parsed(values::parse_unit_state)),
    message("admin_socket: exception getting command descriptions", SocketRefused, Parsed(values::parse_socket_error)),
    message("(code=exited, status=28", DiskFull, Parsed(values::parse_main_process_exit)),
    message("microceph.mon ", Exited, Parsed(values::parse_snap_service)),
    message("Result: start-limit", RestartLoop, Daemon),
    message(" is in error state", Exited, Parsed(values::parse_failed_daemon)),
    message("[exit status 124]", ClientTimeout, Parsed(values::parse_command_timeout)),
    message("option sanitization failed", BadOption, Writer),
    message("mon_lease_renew_interval_factor (", BadOption, Writer),
    message("mon_lease_ack_timeout_factor (", BadOption, Writer),
    // Container and pod failures.
    message("unable to find container", Exited, Parsed(values::parse_missing_container)),
    message("Back-off restarting failed container", RestartLoop, Parsed(values::parse_container_state)),
    message("Error response from daemon", ContainerFailed, Parsed(values::parse_container_state)),
    message("OCI runtime", ContainerFailed, Parsed(values::parse_container_state)),
    message("Error: crun:", ContainerFailed, Parsed(values::parse_container_state)),
    message("Error: runc:", ContainerFailed, Parsed(values::parse_container_state)),
    message("Error: statfs ", ContainerFailed, Parsed(values::parse_container_state)),
    message("Error: initializing source", ContainerFailed, Parsed(values::parse_container_state)),
    message("creating container storage", ContainerFailed, Parsed(values::parse_container_state)),
    message("Cannot connect to the Docker daemon", ContainerFailed, Parsed(values::parse_container_state)),
    message("ErrImagePull", ContainerFailed, Parsed(values::parse_container_state)),
    message("ImagePullBackOff", ContainerFailed, Parsed(values::parse_container_state)),
    message("Failed to pull image", ContainerFailed, Parsed(values::parse_container_state)),
    message("CreateContainerError", ContainerFailed, Parsed(values::parse_container_state)),
    message("CreateContainerConfigError", ContainerFailed, Parsed(values::parse_container_state)),
    message("RunContainerError", ContainerFailed, Parsed(values::parse_container_state)),
    message("ContainerCannotRun", ContainerFailed, Parsed(values::parse_container_state)),
    message("FailedCreatePodSandBox", ContainerFailed, Parsed(values::parse_container_state)),
    message("FailedScheduling", ContainerFailed, Parsed(values::parse_container_state)),
    message("FailedMount", ContainerFailed, Parsed(values::parse_container_state)),
    message("FailedAttachVolume", ContainerFailed, Parsed(values::parse_container_state)),
    message("No resources found", Exited, Parsed(values::parse_missing_pod)),
    message("container not found (\"mon\")", Exited, Parsed(values::parse_missing_pod)),
    // Errors in the monitor's data store.
    message("reached concerning levels of available space on", DiskLow, Writer),
    message("monitor data directory at", StoreMissing, Parsed(values::parse_missing_data_dir)),
    message("error accessing monitor data directory", StoreUnreadable, Parsed(values::parse_store_error)),
    message("error opening mon data directory", StoreUnreadable, Parsed(values::parse_store_error)),
    message("changing ownership of '/var/lib/ceph/mon", StoreForbidden, Writer),
    message("unable to read magic from mon data", StoreMissing, Writer),
    message("does not exist (create_if_missing is false)", StoreMissing, Daemon),
    message("store.db", StoreUnreadable, Parsed(values::parse_store_file_error)),
    message("Corruption: ", StoreCorrupt, Parsed(values::parse_database_error)),
    message("block checksum mismatch", StoreCorrupt, Parsed(values::parse_database_error)),
    message("unable to obtain a monmap", StoreCorrupt, Writer),
    message("can't decode monmap", StoreCorrupt, Writer),
    message("scrub mismatch", ScrubMismatch, Parsed(values::parse_scrub_mismatch)),
    message(" ScrubResult(", ScrubMismatch, Parsed(values::parse_scrub_result)),
    message("error accessing '", StoreUnreadable, Parsed(values::parse_access_error)),
    message("error checking monitor data's fs stats", StoreUnreadable, Parsed(values::parse_store_error)),
    message("something wrong happened while reading the store", StoreUnreadable, Writer),
    message("_scrub store got: ", StoreUnreadable, Writer),
    message("MonitorDBStore::get() error obtaining", StoreUnreadable, Writer),
    message("mon fs magic '", StoreCorrupt, Writer),
    message("unable to load initial keyring", NoKeyring, Writer),
    message("cluster_uuid file exists with value", StoreFsid, Writer),
    message(" db back storage in", StoreBackend, Writer),
    // Address configuration and bind errors.
    message("unable to bind to ", BindFailed, Parsed(values::parse_bind_error)),
    message("unable to bind monitor to", BindFailed, Writer),
    message("unable to find any IP", NoAddress, Daemon),
    message("no public_addr or public_network specified", NoAddress, Writer),
    message("does not match monmap file", AddressMismatch, Writer),
    message("unable to parse addrs in", BadMonHost, Daemon),
    message("server name not found", BadMonHost, Daemon),
    message("error generating initial monmap", BadMonHost, Writer),
    // Joining the quorum.
    message("preinit fsid ", Fsid, Parsed(values::parse_next_word)),
    message("ignoring election msg fsid", ForeignFsid, Writer),
    message("handle_auth_bad_method", AuthFailed, Parsed(values::parse_auth_failure)),
    message("verify_authorizer could not decrypt ticket", AuthFailed, Daemon),
    message("verify_authorizer: could not decrypt ticket", AuthFailed, Daemon),
    message("could not get service secret for service mon", AuthFailed, Daemon),
    message("verify_reply couldn't decrypt", AuthFailed, Daemon),
    message("failed verifying authorize reply", AuthFailed, Daemon),
    message("failed verifying authorizer reply", AuthFailed, Daemon),
    message("connect got BADAUTHORIZER", AuthFailed, Daemon),
    message("does not exist in monmap, will attempt to join", Joining, Writer),
    message(" attempted to join from ", NoLocation, Parsed(values::parse_rejected_join)),
    message("handle_probe require release", TooOld, Writer),
    message("handle_probe missing features", TooOld, Writer),
    message("Shutting down because I am release", TooOld, Writer),
    message("Shutting down because I lack required", TooOld, Writer),
    message("Shutting down because I do not support", TooOld, Writer),
    message("on disk data includes unsupported features", TooOld, Writer),
    message("recorded min_mon_release", UpgradeTooFar, Writer),
    message("current monmap has min_mon_release", UpgradeTooFar, Writer),
    message("couldn't get secret for mon service", AuthFailed, Writer),
    message(", or missing features", PeerTooOld, Parsed(values::parse_ignored_peer)),
    message("discarding election message: ", PeerUnknown, Parsed(values::parse_ignored_peer)),
    message("clean up potentially inconsistent store state", CatchingUp, Writer),
    message("has first_committed ahead of us", CatchingUp, Writer),
    message(" to list of hints", CatchingUp, Writer),
    message("has newer monmap epoch", CatchingUp, Writer),
    message("has older monmap epoch", CatchingUp, Writer),
    message("I got a propose from my own rank", CatchingUp, Writer),
    message("I should have been elected over this leader", CatchingUp, Writer),
    message("dropping PING_REPLY stamp", CatchingUp, Writer),
    // Slow operations and stalls.
    message(" slow ops, oldest one blocked for ", SlowOps, Parsed(values::parse_slow_daemons)),
    message("resetting beacon timeouts due to mon delay", Stalled, Parsed(values::parse_stall)),
    // Health checks.
    message("clock skew ", ClockSkew, Parsed(health::parse_clock_skew)),
    message("low on", DiskLow, Parsed(health::parse_mons_before)),
    message("very low on", DiskCritical, Parsed(health::parse_mons_before)),
    message("% avail", DiskLow, Parsed(health::parse_free_space)),
    message("low disk space", DiskLow, Parsed(health::parse_mon_before)),
    message("very low disk space", DiskCritical, Parsed(health::parse_mon_before)),
    message("using a lot of disk space", StoreLarge, Parsed(health::parse_mons_before)),
    message("store is getting too big", StoreLarge, Parsed(health::parse_mon_before)),
    message("Netsplit detected between ", Netsplit, Parsed(health::parse_mons_after)),
    message(" crashed on host ", RecentCrash, Parsed(health::parse_mon_before)),
    message("MON_", OtherCheck, Parsed(health::parse_check_code)),
    message(
        "have not enabled msgr2",
        OtherCheck,
        Parsed(|hit, _| health::with_check_code(hit, "MON_MSGR2_NOT_ENABLED")),
    ),
    message(" network partition", OtherCheck, Parsed(health::parse_netsplit_summary)),
    message("Cluster is now healthy", Cleared, Parsed(values::for_cluster)),
    message("HEALTH_", Cleared, Parsed(health::parse_health_status)),
    message(" mons at {", Fsid, Parsed(values::parse_monmap_line)),
    message("have nonexistent CRUSH location", OtherCheck, Parsed(health::parse_unknown_location)),
    message("Health check failed: ", ClusterCheck, Parsed(health::parse_cluster_check)),
    message("Health check update: ", ClusterCheck, Parsed(health::parse_cluster_check)),
    message(">= mon_data_size_warn", StoreLarge, Parsed(health::parse_mon_before)),
    // Rook's operator.
    message("marking mon ", OutOfQuorum, Parsed(values::parse_rook_quorum_change)),
    message(" not found in quorum", OutOfQuorum, Parsed(values::parse_rook_missing_mon)),
    message(" NOT found in quorum", OutOfQuorum, Parsed(values::parse_rook_missing_mon)),
    message(" is back in quorum", BackInQuorum, Parsed(values::parse_rook_missing_mon)),
    message(" removed monitor ", Removed, Parsed(values::parse_rook_removed_mon)),
    message("waiting for monitors to reach quorum", ClientTimeout, Client),
    // Errors from clients, such as the `ceph` command.
    message("failed: got timeout", ClientTimeout, Parsed(values::parse_proxmox_timeout)),
    message("Cluster connection aborted", ClientTimeout, Client),
    message("Cluster connection interrupted", ClientTimeout, Client),
    message("timed out", ClientTimeout, Parsed(values::parse_client_timeout)),
    message("connecting to cluster: TimedOut", ClientTimeout, Client),
    message("RADOS permission denied", ClientDenied, Client),
    message("[errno 110] error connecting", ClientTimeout, Client),
    message("[errno 13] error connecting", ClientDenied, Client),
    message("connecting to cluster: Permission", ClientDenied, Client),
    message("unable to find a keyring on", ClientNoKeyring, Parsed(values::parse_keyring_error)),
    message("no keyring found at", ClientNoKeyring, Parsed(values::parse_keyring_error)),
    message("monclient: keyring not found", ClientNoKeyring, Client),
    message("missing keyring, cannot use cephx", ClientNoKeyring, Client),
    message("error calling conf_read_file", ClientNoConfig, Client),
    message("unable to get monitor info from DNS SRV", ClientNoConfig, Client),
    message("failed for service _ceph-mon", ClientNoConfig, Client),
    message("cannot identify monitors to contact", ClientNoConfig, Client),
    message("no monitors specified to connect to", ClientNoConfig, Client),
    message("error connecting to the cluster", ClientError, Client),
    message("connecting to cluster: ", ClientError, Client),
    // The severity labels of Ceph, Rook, Kubernetes and deployment tools. They count only if nothing else matches.
    message("[WRN]", Unrecognized, Parsed(health::parse_warning)),
    message("[ERR]", Unrecognized, Parsed(health::parse_warning)),
    message("W | ", Unrecognized, Parsed(health::parse_warning)),
    message("E | ", Unrecognized, Parsed(health::parse_warning)),
    message("Warning ", Unrecognized, Parsed(health::parse_warning)),
    message("WARNING", Unrecognized, Parsed(health::parse_warning)),
    message("ERROR", Unrecognized, Parsed(health::parse_warning)),
];

/// Substrings of error-level lines to ignore, because they are routine or merely follow an error that [`ROWS`]
/// recognizes.
pub(super) const HARMLESS_ERRORS: &[&str] = &[
    "received  signal",
    "*** Got Signal",
    "bind was unable to bind",
    "commit suicide",
    "failed to initialize",
    "compacting",
    "mon fs missing feature list",
    "AdminSocket: request",
    "failed to get devid",
    "collect_metadata",
    "invalid 'mon addr' config option",
    "you should first upgrade",
    "continuing with monmap configuration",
    "has different cookie",
    "log_to_monitors",
    "Falling back to public interface",
    "set_mon_vals failed to set",
    "no beacon from mds",
    "failed to open '/var/log/ceph",
    "stashing newest monmap",
    // The sender of logrotate's signal has already exited.
    "Fail to open '/proc/",
    // Ignore health reports: if one check is an error, Ceph logs all of the report's lines at error level.
    "] : Health ",
    "] : overall HEALTH_",
    "] : [ERR] ",
    "] : [WRN] ",
    "] :     ",
];
