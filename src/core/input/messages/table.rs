//! The messages that reveal a fault, as Ceph, systemd, the kernel and Rook print them.
//!
//! A row matches anywhere in a line, with or without a timestamp. Its words are as few and as close to the start of
//! the message as possible, because pagers cut lines off. Of two rows that overlap, the one that starts first wins.

use super::parse::{self, Hit, Parsed};
use crate::input::observation::Message::{self, *};

/// Which monitor a message is about.
#[derive(Clone, Copy)]
pub(super) enum Subject {
    /// The monitor that logged it. Only monitors log it, so it counts even if that monitor is not named.
    Writer,
    /// The same, but other daemons log it too, so it counts only in a monitor's log.
    Daemon,
    /// The function decides, and may reject the line.
    Parsed(fn(&Hit<'_>, Message) -> Option<Parsed>),
}

use Subject::{Daemon, Parsed as By, Writer};

pub(super) const ROWS: &[(&str, Message, Subject)] = &[
    // The process.
    ("process ceph-mon, pid", Started, Writer),
    ("starting mon.", Started, By(parse::starting)),
    ("Started Ceph cluster monitor daemon", ServiceStarted, Writer),
    ("Started Ceph mon.", ServiceStarted, By(parse::unit)),
    ("Started ceph-", ServiceStarted, By(parse::unit)),
    ("*** Got Signal Terminated", Terminated, Daemon),
    ("*** Got Signal Interrupt", Terminated, Daemon),
    ("*** Caught signal (", Crashed, Daemon),
    ("FAILED ceph_assert(", Crashed, Daemon),
    ("FAILED assert(", Crashed, Daemon),
    ("ceph_abort_msg(", Crashed, Daemon),
    ("terminate called after throwing", Crashed, Daemon),
    ("(ceph-mon)", OutOfMemory, By(parse::oom_kill)),
    ("OOMKilled", OutOfMemory, Daemon),
    ("Failed with result 'oom-kill'", OutOfMemory, By(parse::unit)),
    ("killed by the OOM killer", OutOfMemory, By(parse::unit)),
    ("Start request repeated too quickly", RestartLoop, By(parse::unit)),
    ("start request repeated too quickly", RestartLoop, By(parse::unit)),
    ("CrashLoopBackOff", RestartLoop, By(parse::unit)),
    ("ain process exited, code=", Exited, By(parse::exit_status)),
    ("Active: ", Exited, By(parse::unit_state)),
    ("admin_socket: exception getting command descriptions", SocketRefused, By(parse::socket_error)),
    // The store.
    ("monitor data filesys", DiskFull, Writer),
    ("(code=exited, status=28", DiskFull, By(parse::own_process)),
    ("reached critical levels of", DiskFull, Writer),
    ("No space left on device", DiskFull, Daemon),
    ("reached concerning levels of available space on", DiskLow, Writer),
    ("monitor data directory at", StoreMissing, By(parse::data_directory)),
    ("error accessing monitor data directory", StoreUnreadable, By(parse::store_error)),
    ("error opening mon data directory", StoreUnreadable, By(parse::store_error)),
    ("changing ownership of '/var/lib/ceph/mon", StoreForbidden, Writer),
    ("unable to read magic from mon data", StoreMissing, Writer),
    ("does not exist (create_if_missing is false)", StoreMissing, Daemon),
    ("store.db", StoreUnreadable, By(parse::store_path)),
    ("Corruption: ", StoreCorrupt, By(parse::database_error)),
    ("block checksum mismatch", StoreCorrupt, By(parse::database_error)),
    ("unable to obtain a monmap", StoreCorrupt, Writer),
    ("can't decode monmap", StoreCorrupt, Writer),
    ("scrub mismatch", ScrubMismatch, By(parse::scrub_mismatch)),
    (" ScrubResult(", ScrubMismatch, By(parse::scrub_result)),
    // The address.
    ("unable to bind to ", BindFailed, By(parse::bind_error)),
    ("unable to bind monitor to", BindFailed, Writer),
    ("unable to find any IP", NoAddress, Daemon),
    ("no public_addr or public_network specified", NoAddress, Writer),
    ("does not match monmap file", AddressMismatch, Writer),
    ("unable to parse addrs in", BadMonHost, Daemon),
    ("server name not found", BadMonHost, Daemon),
    // Joining the quorum.
    ("preinit fsid ", Fsid, By(parse::next_word)),
    ("handle_probe ignoring fsid", ForeignFsid, Writer),
    ("ignoring election msg fsid", ForeignFsid, Writer),
    ("handle_auth_bad_method", AuthFailed, By(parse::auth_rejected)),
    ("verify_authorizer could not decrypt ticket", AuthFailed, Daemon),
    ("verify_authorizer: could not decrypt ticket", AuthFailed, Daemon),
    ("could not get service secret for service mon", AuthFailed, Daemon),
    ("verify_reply couldn't decrypt", AuthFailed, Daemon),
    ("failed verifying authorize reply", AuthFailed, Daemon),
    ("failed verifying authorizer reply", AuthFailed, Daemon),
    ("connect got BADAUTHORIZER", AuthFailed, Daemon),
    ("removed from monmap, suicide", Removed, Writer),
    ("not in monmap and have been in a quorum before", Removed, Writer),
    ("does not exist in monmap, will attempt to join", Joining, Writer),
    (" attempted to join from ", NoLocation, By(parse::rejected_join)),
    ("handle_probe require release", TooOld, Writer),
    ("handle_probe_reply missing features", TooOld, Writer),
    ("handle_probe missing features", TooOld, Writer),
    ("Shutting down because I am release", TooOld, Writer),
    ("Shutting down because I lack required", TooOld, Writer),
    ("Shutting down because I do not support", TooOld, Writer),
    ("on disk data includes unsupported features", TooOld, Writer),
    ("current monmap has recorded min_mon_release", UpgradeTooFar, Writer),
    ("current monmap has min_mon_release", UpgradeTooFar, Writer),
    ("not starting new election -- not participating", QuorumExit, Writer),
    ("entity='admin socket' cmd=", QuorumExit, By(parse::socket_command)),
    ("lease_timeout -- calling new election", LeaseTimeout, Writer),
    // Delays and clocks.
    ("get_health_metrics reporting", SlowOps, By(parse::own_slow_ops)),
    (" slow ops, oldest one blocked for ", SlowOps, By(parse::slow_daemons)),
    ("resetting beacon timeouts due to mon delay", Stalled, By(parse::stall)),
    ("lease_expire from mon.", LeaseExpired, By(parse::lease_expired)),
    ("message from mon.", FutureStamp, By(parse::future_stamp)),
    // Health checks.
    ("clock skew detected on ", ClockSkew, By(parse::listed_after)),
    ("clock skew ", ClockSkew, By(parse::measured_skew)),
    ("low on", DiskLow, By(parse::listed_before)),
    ("very low on", DiskCritical, By(parse::listed_before)),
    ("% avail", DiskLow, By(parse::free_space)),
    ("low disk space", DiskLow, By(parse::named_before)),
    ("very low disk space", DiskCritical, By(parse::named_before)),
    ("using a lot of disk space", StoreLarge, By(parse::listed_before)),
    ("store is getting too big", StoreLarge, By(parse::named_before)),
    ("Netsplit detected between ", Netsplit, By(parse::listed_after)),
    (" crashed on host ", RecentCrash, By(parse::named_before)),
    (" mons down, quorum ", OutOfQuorum, By(parse::monitors_down)),
    (" is down (out of quorum)", OutOfQuorum, By(parse::named_before)),
    ("MON_", OtherCheck, By(parse::check_code)),
    ("have not enabled msgr2", OtherCheck, By(|hit, _| parse::check(hit, "MON_MSGR2_NOT_ENABLED"))),
    (" network partition", OtherCheck, By(parse::netsplit_summary)),
    ("Health check cleared: ", Cleared, By(parse::cleared)),
    ("Cluster is now healthy", Cleared, By(parse::cluster)),
    ("HEALTH_", Cleared, By(parse::health_status)),
    (" mons at {", Fsid, By(parse::logged_monmap)),
    // Rook's operator.
    ("marking mon ", OutOfQuorum, By(parse::rook_mark)),
    (" not found in quorum", OutOfQuorum, By(parse::rook_missing)),
    (" is back in quorum", BackInQuorum, By(parse::rook_missing)),
    ("op-mon: removed monitor ", Removed, By(parse::named_after)),
    ("waiting for monitors to reach quorum", ClientTimeout, By(parse::cluster)),
    // Clients.
    ("failed: got timeout", ClientTimeout, By(parse::proxmox_timeout)),
    ("Cluster connection aborted", ClientTimeout, By(parse::cluster)),
    ("Cluster connection interrupted", ClientTimeout, By(parse::cluster)),
    ("timed out", ClientTimeout, By(parse::client_timeout)),
    ("connecting to cluster: TimedOut", ClientTimeout, By(parse::cluster)),
    ("RADOS permission denied", ClientDenied, By(parse::cluster)),
];

/// Error-level lines that need no explanation: routine ones, and those that only follow a message in [`ROWS`].
pub(super) const HARMLESS: &[&str] = &[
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
];
