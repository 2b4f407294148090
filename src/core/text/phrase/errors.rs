//! Text for findings that quote details from an error message or a health check.

crate::phrases! {
    // Crashes.
    CrashedBecause = "{mons} crashed: {reason}",
    CrashLoopBecause = "{mons} is in a crash loop: {reason}",
    CrashAssertion = "the assertion `{value}` failed",
    CrashAbort = "it aborted with `{value}`",
    CrashException = "uncaught exception `{value}`",
    CrashExceptionWithMessage = "uncaught exception `{value}` (`{message}`)",
    CrashSignal = "signal {value}",
    CrashUnknown = "the backtrace ends",
    CrashIn = "{reason} in `{function}`",
    CrashCpu = "This build of Ceph uses instructions that the CPU does not have.",
    CrashMemory = "The monitor could not allocate memory.",
    CrashLimits = "The process reached a limit on threads or open files, or its container may not create threads.",
    CrashDuplicateAddress = "The initial monmap lists one address twice, usually because `mon_host` does.",
    CrashMonmap = "The initial monmap could not be built from `mon_host`.",
    CrashCommand = "A command triggered a bug. A client that retries the command can crash the other monitors too.",
    CrashDatabase = "The monitor could not read or write its store. The disk is full or failing, or the store is \
        corrupt.",
    CrashStoreContents = "The monitor could not load a map from its store. Either the store is damaged, or this Ceph \
        version cannot handle the map. Do not restart the other monitors: they may fail in the same way.",
    CrashDecoding = "The monitor could not decode data that is damaged or comes from an incompatible Ceph version.",
    StepCpu = "On {host}, compare the CPU's flags with those of a working host. In a virtual machine, check the CPU \
        type:",
    StepLimits = "Check the limits of the service (`TasksMax`, `LimitNOFILE`) or of the container.",
    StepCheckMonHost = "On {host}, check that `mon_host` lists each monitor's address exactly once:",
    StepLastCommand = "Find the last `handle_command` line before the crash, and stop the client that sent that \
        command.",
    StepSearchTracker = "Search Ceph's issue tracker and release notes for this error and your Ceph version.",
    StepRebuildIfAlone = "If the other monitors have a quorum and run the same version, recreate this one; see the \
        troubleshooting guide \"A monitor is out of quorum\".",

    // Other errors of the process.
    ExitedWithError = "{mons} exited with an error",
    SystemdFailed = "Exit status {status} means that systemd could not run the program of {mon}; see `man \
        systemd.exec`.",
    SystemError = "{mons} logged an error: {error}",
    StoreError = "{mons} cannot use its store: {error}",
    DeviceLikely = "The disk or its file system has failed.",
    StoreBackend = "{mons} cannot open its store, because this Ceph version does not support the store's database",
    StoreBackendLikely = "The store uses LevelDB instead of RocksDB. Its data is intact, and the previous Ceph version \
        can still open it.",
    StoreFsid = "{mons} cannot start because its store and its monmap have different fsids",
    NoKeyring = "{mons} cannot start because it cannot read its keyring",
    BadOption = "{mons} cannot start because a lease option is out of range",
    ContainerFailed = "the container runtime could not start {mons}",
    ContainerNotStarted = "{mons} is not running, because its container has not started",
    PodNotReady = "the pod of {mons} is not ready",
    PodNotReadyLikely = "One of the pod's containers is starting or failing. It may be a sidecar, such as the log \
        collector, rather than the monitor.",
    DaemonUnconfirmed = "cephadm does not report {mons} as running",
    DaemonUnconfirmedLikely = "The daemon is still starting, or cephadm cannot check it on its host.",
    FurtherErrors = "{mons} also logged other errors",
    OmittedErrors = "Earlier errors that are not shown: {count}.",
    StepOwnHost = "the monitor's host",
    StepJournal = "On {host}, read the service's output, which includes errors during startup:",
    StepHostLogs = "On {host}, check what the service and the kernel logged at that time:",
    StepPathOwner = "On {host}, check the owner, permissions and SELinux label of that path.",
    StepPathExists = "On {host}, check that the path exists, and that its volume is mounted.",
    StepStoreFsid = "Compare both fsids in the message with the cluster's. If you injected a monmap, create it again \
        with the right `--fsid`.",
    StepKeyringFile = "On {host}, check that the data directory has a file named `keyring` that the daemon's user can \
        read:",
    StepBadOption = "Set `mon_lease_renew_interval_factor` below 1, and `mon_lease_ack_timeout_factor` above 1.",
    StepDescribePod = "Read the pod's events and the states of its containers. If a container has failed, such as an \
        init container, read that container's log too:",
    StepContainer = "Fix the image, volume or setting that the error names. For the complete error, run:",

    // Peers.
    NotFoundEachOther = "{mons} are running, but are still probing for a majority",
    NotFoundLikely = "Either they have not found each other, or they are too few for a majority.",
    HasWaited = "{mon} has had operations waiting for {span}.",
    HasInitialMonmap = "{mon} has no committed monmap (`e0`), so its store has never been part of a quorum.",
    PeerUnknown = "{mons} ignored election messages from {address}, which is not in the monmap",
    PeerUnknownLikely = "The monitor at that address was removed, or its address has changed.",
    PeerTooOld = "{mons} rejected the monitor at {address}, whose release is too old",
    CatchingUp = "{mons} found outdated monitor state; Ceph normally corrects this automatically",

    // Slow operations.
    SlowOpsOne = "one slow operation",
    SlowOpsMany = "{count} slow operations",
    SlowOpsCount = "{mons} has {operations}",
    SlowOpsAge = "{mons} has {operations}, the oldest blocked for {span}",
    SlowOpsOneAge = "one operation has been stuck on {mons} for {span}",
    SlowOpsShared = "Several daemons have {count} in total, and the oldest has been blocked for {span}.",
    SlowOpsType = "The oldest operation is of type `{type}`.",
    SlowFailureReports = "The monitor keeps a report of a failed OSD until it marks that OSD down, so check the OSDs' \
        network.",
    StuckLikely = "The quorum is working, so the operation was probably abandoned rather than delayed. Restarting the \
        monitor discards it.",
    StepOperations = "On {host}, list the waiting operations:",
    StepRestartStuck = "Restart the monitor on {host}:",
    StepRestartLater = "Restart {mon} only when the other monitors can form a quorum without it.",

    // Health checks.
    SiteDown = "{failure}, which probably explains the absence of {mons}",
    SiteFailure = "a {site} is down or cut off",
    SiteFailureStretched = "one {site} is down or cut off (degraded stretch mode)",
    SiteDataCenter = "data center",
    SiteUnknown = "site",
    SiteDownLikely = "The site has lost power or its network connection. Its monitors rejoin when it is back.",
    SiteSplit = "the network between the sites `{first}` and `{second}` is broken",
    HostDown = "{mons} is out of quorum, and its host is down or cut off",
    HostDownPlural = "{mons} are out of quorum, and their hosts are down or cut off",
    HostDownSuspected = "{mons} is out of quorum, possibly because its host is down or cut off",
    HostDownSuspectedPlural = "{mons} are out of quorum, possibly because their hosts are down or cut off",
    HostDownUnnamed = "the quorum is incomplete, possibly because a host is down or cut off",
    HostDownLikely = "Ceph also reports a failed host, but the input does not show whether a monitor is on it.",
    OtherChecks = "Ceph reports health checks about {topics}, which monscope does not diagnose",
    SlowOsds = "The slow operations are on {osds}.",
    TopicHosts = "hosts",
    TopicOsds = "OSDs",
    TopicPools = "pools",
    TopicManagers = "managers",
    TopicAuthentication = "authentication settings",
    TopicUnknown = "unspecified daemons or settings",
    StepSite = "Check that site's power and network first.",
    StepWhichSite = "List the site and the hosts that are down:",
    StepSiteLink = "Check the link, routes and firewalls between the two sites, in both directions.",
    StepHost = "Check the power and the network of {host}.",
    StepFindHost = "Find the failed host, and check its power and network:",
    StepPlacementGroups = "Check that all placement groups are `active+clean`. Until they are, the stores keep \
        growing. The command needs an active manager:",
    StepHealthManual = "Look up the code under \"Health checks\" in Ceph's documentation.",

    // Clients.
    ClientNoKeyring = "a client such as `ceph` has no keyring",
    ClientNoConfig = "a client such as `ceph` has no usable configuration",
    ClientError = "a client such as `ceph` reported an error",
    ClientSetupLikely = "The file is missing on that host, or the user cannot read it. This says nothing about the \
        monitors.",
    StepClientFiles = "Run the command as root on a host that has this cluster's `ceph.conf` and admin keyring:",
    StoreLargeClean = "All placement groups are clean, so the store probably needs compaction.",
    StepClientMonHost = "Check that `mon_host` in the client's `ceph.conf` lists each monitor's address exactly \
        once.",
}
