//! The title and likely cause of each finding. A title is one line, names the monitors, and has no final period.

crate::phrases! {
    // Health checks.
    DiskCritical = "{mons} is almost out of disk space",
    DiskCriticalPlural = "{mons} are almost out of disk space",
    DiskCriticalLikely = "The file system that holds the monitor's store has 5% or less free space. Do not restart the \
        monitor: it will refuse to start.",
    DiskLow = "{mons} is low on disk space",
    DiskLowPlural = "{mons} are low on disk space",
    DiskLowLikely = "The file system that holds the monitor's store is filling up; this warning is not about the OSDs. \
        A monitor refuses to start if 5% or less of the file system is free.",
    DiskLowThreshold = "Free space is above the default threshold of 30%, so check whether the `mon_data_avail_warn` \
        option has been raised.",
    StoreLarge = "the store on {mons} is using a lot of disk space",
    StoreLargePlural = "the stores on {mons} are using a lot of disk space",
    StoreLargeLikely = "Either the monitors are keeping old maps because some placement groups are not clean, or the \
        store needs compaction.",
    Netsplit = "the network link between {mons} is broken",
    OtherCheck = "the health check {code} is failing",

    // Clocks.
    Skew = "the clock on {mons} is {offset} relative to the leader's clock",
    SkewLikely = "Time synchronization (NTP) has failed on this monitor's host or on the leader's.",
    SkewUnknown = "skewed",
    SkewBy = "off by {span}",
    SkewAhead = "{span} ahead",
    SkewBehind = "{span} behind",
    SkewBetween = "the clock on {mons} is {span} ahead of the clock on {peer}",
    SkewBetweenLikely = "Time synchronization (NTP) has failed on one of the two hosts.",
    LeaderSkew = "the clock on the leader, {mons}, is probably {offset} relative to the peons' clocks",
    LeaderSkewUnnamed = "the leader's clock is probably {offset} relative to the peons' clocks",
    LeaderSkewLikely = "Ceph measures skew relative to the leader. Several peons show skew, so NTP has probably failed \
        on the leader's host.",
    ExpiredLeases = "leases from {peer} expire before they reach {mons}, because of clock skew or a slow leader",
    ExpiredLeasesLikely = "Commands sent to the affected peon can hang, even though the peon is in the quorum.",

    // Failures at startup.
    Removed = "{mons} was removed from the monmap, and has exited",
    RemovedLikely = "The monitor was removed with `ceph mon remove` or by a deployment tool. It cannot rejoin with its \
        old store.",
    NotAMember = "{mons} is not running and is not in the monmap",
    NotAMemberLikely = "The monitor was removed or has not been added yet, or the service name is wrong. This monitor \
        does not count toward the quorum.",
    DiskFull = "{mons} cannot run because its disk is full",
    DiskFullLikely = "A monitor needs more than 5% free space on the file system that holds its store.",
    StoreLocked = "the store of {mons} could not be opened, because another process has locked it",
    StoreForbidden = "{mons} cannot open its store: permission denied",
    StoreForbiddenLikely = "The files belong to another user, SELinux is denying access, or the file system does not \
        support Unix permissions.",
    StoreCorrupt = "{mons} cannot run because its store is corrupt",
    StoreCorruptLikely = "A power failure, a full disk or a failing disk has damaged the database.",
    StoreMissing = "{mons} cannot open its store: the store is missing",
    StoreMissingLikely = "The store was deleted or never created, or its volume is not mounted.",
    StoreUnreadable = "{mons} cannot open its store",
    StoreUnreadableLikely = "The store is missing, corrupt or inaccessible. The preceding log line usually gives the \
        reason.",
    AddressMissing = "{mons} cannot bind to {address}: its host does not have that address",
    AddressMissingLikely = "The host's address has changed, or its network interface was down when the monitor \
        started.",
    AddressInUse = "{mons} cannot bind to its address: another process is using the port",
    BindFailed = "{mons} cannot bind to its address",
    BindFailedLikely = "The host does not have the address listed in the monmap, or another process is using the port.",
    NoAddress = "{mons} cannot find an address to listen on: check `public_addr` and `public_network`",
    BadMonHost = "{mons} cannot start because it cannot resolve an address in `mon_host`",
    UpgradeTooFar = "{mons} cannot start because its store is from a release that is too old",
    UpgradeTooFarLikely = "An upgrade can skip at most one major release. Upgrade to an intermediate release first.",
    TooOld = "{mons} is running a release that is too old for the cluster",
    TooOldLikely = "The monitor was skipped during an upgrade, or was installed from an older repository. Upgrade it.",

    // Process failures.
    OutOfMemory = "{mons} was killed because it ran out of memory",
    CrashLoop = "{mons} is in a crash loop: it keeps failing after it starts",
    CrashLoopPlural = "{mons} are in a crash loop: they keep failing after they start",
    Crashed = "{mons} crashed",
    RestartedRepeatedly = "{mons} restarted repeatedly without a clean shutdown",
    Stopped = "{mons} is not running",
    StoppedPlural = "{mons} are not running",
    StoppedOrderly = "The monitor was stopped cleanly, which is normal during maintenance.",
    StoppedAbruptly = "The process crashed or was killed. The monitor's admin socket still exists; a clean shutdown \
        would have removed it.",
    NoSocket = "{mons} has no admin socket, so it is probably not running",
    NoSocketNoMember = "{mons} is not in the monmap and has no admin socket, so it may have been removed",
    NoSocketLikely = "The monitor has exited, or the command was run on another host or with the wrong monitor name.",
    NoSocketAfterStart = "The monitor exited during startup without writing an error to its log. Look for the cause in \
        the service's systemd journal.",
    Hung = "{mons} did not respond, and may be hung",
    HungPlural = "{mons} did not respond, and may be hung",
    HungLikely = "The process is paused or blocked on disk I/O. If the process had exited, the command would have \
        returned an error.",
    Disagreement = "{mons} is listed in the quorum, but may have just stopped",
    DisagreementRestarted = "{mons} is listed in the quorum, but may have restarted since",
    Restarted = "{mons} has restarted, possibly since the quorum formed",
    RestartedLikely = "A monitor that rejoins causes an election, and the status does not prove that one followed this \
        start. The monitor may not have rejoined, or the status may be out of date. In a pod, the container that \
        restarted can also be a sidecar.",
    LogEndsInState = "the log of {mons} ends while the monitor is {state}",
    LogEndsInRepeatedRounds = "the log of {mons} ends in repeated election rounds",
    LogEndsInLongElection = "the log of {mons} ends in a long election",
    LogEndsWithoutWinner = "the logs end in an election that has had no winner for {span}",
    LogEndsOutOfQuorumLikely = "The monitor's last logged state is {state}, and no later line shows it in a quorum. \
        The quorum in this report may be older than that state.",
    RivalQuorum = "the input also shows a different quorum ({members}), which may be the newer one",
    RivalSize = "the input also shows this quorum with {size} monitors in the monmap, which may be the newer state",
    Absent = "{mons} is out of quorum: it may be down, hung or unreachable",
    AbsentPlural = "{mons} are out of quorum: they may be down, hung or unreachable",
    AbsentRunning = "{mons} is running, but is out of quorum",
    AbsentLastSeen = "The monitor's state was still {state} at {time}.",
    Unresponsive = "{mons} is not responding to pings from {peer}: it may be down, hung or unreachable",
    AbsentUnnamed = "the quorum is missing {count} of the monitors, but monscope could not identify them",
    Isolated = "{mons} is {state}, and has not formed a quorum with {peers}",
    IsolatedPlural = "{mons} are running, but have not formed a quorum with {peers}",
    IsolatedLikely = "This state alone does not show whether the other monitors are down, are unreachable (for \
        example, behind a firewall), or have a quorum.",
    ClientTimeout = "a client such as `ceph` got no response from the monitors",
    ClientTimeoutLikely = "Either there is no quorum, or this client cannot reach the monitors in the quorum.",
    ClientDenied = "the monitors rejected a client's key (for example, the key used by the `ceph` command)",
    ClientDeniedLikely = "The client's keyring is wrong. This does not indicate a problem with the monitors.",

    // Monitors that their peers reject.
    WrongFsid = "{mons} has a different fsid from the monitors that it is contacting",
    WrongFsidSuspected = "{mons} is out of quorum, and may have a different fsid",
    WrongFsidLikely = "A monitor store was created for another cluster, or with the wrong `ceph.conf`. Restarting the \
        monitor will not help.",
    OwnCluster = "{mons} is running but has formed a separate one-monitor cluster",
    OwnClusterSuspected = "{mons} is out of quorum and appears to have formed a separate one-monitor cluster (unless \
        its status output is out of date)",
    OwnClusterLikely = "The monitor's store was created without the cluster's monmap. Clients that connect to this \
        monitor see a separate cluster, which is usually empty.",
    WrongKey = "{mons} is running but cannot authenticate with the other monitors",
    WrongKeySuspected = "{mons} is out of quorum, and may be unable to authenticate with the other monitors",
    WrongKeyLikely = "This monitor's `mon.` key differs from that of the other monitors, for example because the key \
        was rotated while the monitor was out of quorum. A less common cause is that the monitors are running \
        incompatible Ceph releases.",
    Loopback = "{mons} is listening on a loopback address such as 127.0.0.1, which other hosts cannot reach",
    AddressChanged = "{mons} is listening on {own}, but the other monitors expect it at {expected}",
    AddressMismatch = "the `mon addr` option in `ceph.conf` differed from the monmap, so {mons} used the monmap's \
        address",
    NotInMonmap = "{mons} is running, but is no longer in the monmap",
    Joining = "{mons} has not been added to the monmap yet",
    JoiningLikely = "A new monitor joins automatically once it can reach the quorum. If it has not joined within a \
        minute, check its network, fsid and `mon.` key. In stretch mode, it also needs a CRUSH location: look for \
        `lacks a crush_location` in the leader's log.",
    Synchronizing = "{mons} is synchronizing its store from another monitor",
    SynchronizingLikely = "The monitor will join the quorum when synchronization is complete. For a large store, this \
        takes several minutes.",
    EndlessSync = "{mons} has been synchronizing its store for {span} without finishing",
    EndlessSyncLikely = "The store is very large, a disk is slow, or the network is dropping large packets. At the \
        default log level, a series of short syncs looks like one long sync; set `debug_mon` to 10 to tell them apart.",
    SyncLoop = "{mons} finishes each sync and then starts another, so it cannot join the quorum",
    SyncLoopLikely = "During each sync, the quorum commits more versions than `paxos_max_join_drift` (10 by default), \
        so the monitor is too far behind again. The cluster is busy, or the monitor's disk or network is slow.",
    FullSyncLoopLikely = "The quorum trims the versions that the monitor needs before it can fetch them, so it copies \
        the whole store again. Raising `paxos_max_join_drift` does not help: the monitor's disk or network is too slow \
        for the rate of updates.",
    QuorumExit = "{mons} is running, but was taken out of the quorum with `quorum exit`",

    // The network.
    BrokenLink = "{mons} are running but cannot reach each other: the link between them is broken",
    BrokenLinkSuspected = "the link between {mons} may be broken",
    BrokenLinkLikely = "There is a firewall, routing or MTU problem between these two monitors. The other monitors can \
        still reach both monitors in the pair, so whichever of the two is left out of the quorum keeps triggering new \
        elections.",
    EarlierBrokenLink = "the link between {mons} was broken earlier",
    Mtu = "{mons} reached the other monitors but cannot finish an election, possibly because of an MTU mismatch",
    MtuLikely = "Small packets are getting through but large ones are not, or the network failed just after the \
        monitor started.",
    LeftElection = "{mons} is running but missed the last election, possibly because of `quorum exit`",
    LeftElectionLikely = "The monitor's election epoch is lower than the quorum's. Either the monitor is cut off from \
        the other monitors, or an operator told it to leave the quorum.",
    StaleMonmap = "{mons} is out of quorum and has an outdated monmap: epoch {own} instead of {newest}",
    StaleMonmapLikely = "This monitor has not reached the other monitors since the monmap changed, and may not know \
        their current addresses.",
    Partition = "{mons} is running, but a network partition or an MTU mismatch is probably keeping it out of the \
        quorum",
    PartitionPlural = "{mons} are running, but a network partition or an MTU mismatch is probably keeping them out of \
        the quorum",
    PartitionLikely = "Election messages are not getting through.",
    Unreachable = "{mons} is running but probably cannot reach the quorum because of {causes}",
    UnreachablePlural = "{mons} are running but probably cannot reach the quorum because of {causes}",
    UnreachableCauses = "a blocked port or a network fault",
    UnreachableOrKeyCauses = "a blocked port, a network fault or a wrong key",
    UnreachableLikely = "A firewall is blocking port 3300 or 6789, or the network is down.",
    UnreachableOrKey = "A firewall is blocking port 3300 or 6789, or the network is down. A wrong `mon.` key causes \
        the same symptoms, but also leaves errors in the log.",
    NoLeader = "{mons} are running but have not elected a leader",
    NoLeaderLikely = "An election normally takes a few seconds. The input does not show why there is still no leader; \
        the next steps check for a broken link and for lost large packets (MTU).",
    RepeatedElections = "the monitors are holding repeated elections: {count} in a row",
    RepeatedElectionsLikely = "Common causes are a broken link, a network that drops large packets (MTU), and a slow \
        monitor.",
    EpochRose = "the election epoch rose from {from} to {to} between two outputs",
    EpochRoseLikely = "Each election adds 2, and one or two elections after a start are normal. The outputs have no \
        timestamps, so they do not show how long the rise took.",

    // Delays and past faults.
    Slow = "{mons} has slow operations",
    SlowPlural = "{mons} have slow operations",
    Stalled = "{mons} stalled for {span}",
    StalledAndSlow = "{mons} stalled for {span} and reported slow operations",
    SlowCommit = "{mons} took too long to commit a write, and its peons timed out",
    SlowLikely = "The monitor's disk is slow, its host is overloaded, or the monitor was waiting for an election to \
        finish.",
    Flapping = "{mons} is flapping: it left the quorum {count} times",
    FlappingRejoined = "{mons} is flapping: it left and rejoined the quorum {count} times",
    FlappingLikely = "The monitor restarted, stalled or lost its network connection. Check that monitor's log to find \
        out which of these happened.",
    Interruption = "{mons} dropped out of the quorum but has since rejoined",
    InterruptionKilled = "The monitor exited with no log message, which happens when the process is killed or the host \
        loses power.",
    InterruptionHung = "The monitor process hung, and later resumed without a restart.",
    InterruptionCutOff = "The monitor was running, but could not reach a majority of the monitors.",
    OtherErrors = "{mons} logged errors that are no longer occurring or that concern another daemon",
    OtherFsid = "{mons} ignored a monitor that has a different fsid",
    OtherKey = "authentication failed between {mons} and another daemon or client",
    Unrecognized = "{mons} logged errors that monscope does not recognize",
    Unexplained = "monscope did not recognize or cannot explain some of the input, which may show a monitor fault",
    Maintenance = "{mons} was stopped cleanly and has rejoined; this is not a fault",
    MaintenancePlural = "{mons} were stopped cleanly and have rejoined; this is not a fault",
    MaintenanceUnconfirmed = "{mons} was stopped cleanly, and no line confirms that it is back in quorum",
    MaintenanceUnconfirmedLikely = "The quorum includes the monitor, but a status can list a monitor for about 10 s \
        after it has stopped.",

    NoLeaderDisputed = "{mons} were running without a leader, according to some of the files",
    StoreMismatch = "a scrub found that the stores of {mons} differ",
    StoreMismatchOne = "a scrub found that the store of {mons} differs from another monitor's",
    StoreMismatchUnnamed = "a scrub found that the monitors' stores differ",
    StoreMismatchLikely = "A store is damaged, although the monitors can stay in the quorum and Ceph raises no health \
        warning. The leader compares its store with each peon's. After each `scrub mismatch`, it logs its own rank and \
        then the peon's. If only one of several peons differs, suspect that peon. If all of them differ, suspect the \
        leader.",
    UnattributedStoreError = "a store reported an error, and the input does not show which daemon it belongs to",
    UnattributedStoreErrorLikely = "Monitors and OSDs both use RocksDB. If a monitor wrote this line, its store is \
        damaged, or its disk is full or failing, and it may exit.",
    NoLocation = "{mons} cannot join because it has no CRUSH location, which stretch mode requires",
    NoLocationLikely = "The monitor was started without `--set-crush-location`, so the leader is ignoring its requests \
        to join.",
}
