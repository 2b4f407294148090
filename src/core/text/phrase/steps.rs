//! The next steps that findings suggest. In a report, each sentence is followed by its commands.

crate::phrases! {
    // Read-only checks.
    StepService = "On {host}, check the service and read the end of the log:",
    StepReadLog = "On {host}, read the monitor's own log:",
    StepAsk = "On {host}, query the monitor's state:",
    StepWatchEpoch = "On {host}, run this command twice, a minute apart. If `election_epoch` is still rising, \
        elections are repeating:",
    StepAskAgain = "On {host}, check the service:",
    StepAskEach = "Query each monitor on its own host, then run the diagnosis on the combined output. This works \
        without a quorum:",
    StepAskPeers = "Also query the other monitors, each on its own host. An error means that the monitor is down, and \
        exit status 124 means that it is hung:",
    StepTriage = "Run this on {host}. An error means that the monitor is down, and exit status 124 means that it is \
        hung. Add the result to the input:",
    StepWhoIsDown = "List the monitors that are out of quorum:",
    StepCurrentQuorum = "Get the current status, and diagnose it without the older input:",
    StepHung = "On {host}, check the process state (in the output, `T` means paused and `D` means blocked on I/O):",
    StepHealth = "Show the details of the health check:",
    StepDiskSpace = "On {host}, check disk usage, then free up space without deleting any files in `store.db`:",
    StepLoad = "On {host}, check the disk latency and the load:",
    StepMemory = "On {host}, check free memory and the kernel log. In a container, check the memory limit too:",
    StepStore = "On {host}, check that the store is mounted, and look for disk errors:",
    StepFindStoreOwner = "On {host}, look for this line in the monitor's log:",
    StepOwner = "On {host}, check who owns the store or its volume, and which file system it is on:",
    StepSecondProcess = "On {host}, check whether another process, such as a second monitor, is already using the \
        store:",
    StepClock = "View the measured skew, then check NTP on {host}:",
    StepAddresses = "On {host}, list the network addresses:",
    StepListener = "On {host}, find the process that is listening on port 3300 or 6789:",
    StepPublicAddress = "On {host}, list the network addresses, and change `public_addr` or `public_network` to match \
        one of them:",
    StepCompareAddress = "On {host}, compare the host's addresses with the monmap, and restore the address that the \
        monmap lists:",
    StepMonHost = "On {host}, check that every name in the `mon_host` setting of `ceph.conf` resolves.",
    StepMonAddr = "To stop this warning, make the `mon addr` option on {host} match the monmap:",
    StepMonmap = "List the monitors in the monmap:",
    StepLeaderLog = "Add the leader's log from the same period to the input.",
    StepFsid = "Make sure that this monitor does not belong to another active cluster. Then, on {host}, compare the \
        monitor's fsid with the cluster's, and correct `ceph.conf`:",
    StepKeys = "Rotating the `mon.` key does not update the keyring files, so matching files do not prove that a key \
        is right. Compare the files with each other only if there is no quorum and the first command times out. \
        Otherwise, compare the checksum of the quorum's key with that of the key on {host}, and check the Ceph \
        version:",
    StepKeyErrors = "If the ports are open, look for authentication errors in the log on {host}:",
    StepVersions = "On {host}, compare the monitor's Ceph version with that of the rest of the cluster:",
    StepPorts = "From another monitor's host, test this monitor's ports. Then repeat the test in the other direction:",
    StepPeerPorts = "If the other monitors are running, test their ports from this monitor's host, and check the \
        firewalls:",
    StepLink = "From {first}'s host, check that {mon}'s ports are reachable. Then repeat the test in the other \
        direction:",
    StepMtu = "From another monitor's host, test the connection with large packets (use the second packet size only if \
        the MTU is 9000):",
    StepScores = "On {host}, look for monitors whose entry for a peer shows `\"peer_alive\": false` (Pacific or \
        later):",
    StepNotParticipating = "On {host}, look for `not participating` in the log, which confirms that the monitor \
        received `quorum exit`:",
    StepWait = "Wait a while. Then, on {host}, check that the monitor's state has changed:",
    StepJoinDrift = "On {host}, raise `paxos_max_join_drift` above the difference between the two versions in the \
        log's `too far ahead` lines. The new value applies without a restart, and lasts until the next one. For \
        example:",
    StepOkToStop = "Before you stop a member of a stable quorum, run the check in the troubleshooting guide \"Restart, \
        upgrade, add or remove a monitor\". The following command is not sufficient, because it misses recent \
        failures, broken links and disallowed leaders. Do not stop any monitor if it reports that doing so is unsafe. \
        Without a quorum, it times out:",
    StepConfirmQuorum = "Confirm that the other monitors still have a quorum:",
    StepKeepStore = "Do not delete anything unless the other monitors have a quorum. If they have a quorum, add the \
        output of the following command to the input and rerun the diagnosis. The report will then explain how to \
        recreate the monitor. To check for a quorum, run:",

    // Steps that change the cluster.
    StepStart = "After fixing the cause, start the `ceph-mon` daemon on {host}:",
    StepStartIfDown = "Confirm that the monitor is down, then start it on its host:",
    StepRestartHung = "If the monitor is still hung, restart it on {host} (the hung process can take 90 s to stop):",
    StepRestoreAddress = "If you want to keep the new address, see the troubleshooting guide \"A monitor is out of \
        quorum\". Otherwise, restore the original address, then start the monitor:",
    StepRestoreOwner = "Change the store's owner back to the daemon's user, and start the monitor:",
    StepRestoreKey = "If the monitor's key differs from the quorum's, replace it. If elections repeat afterwards, \
        restart each monitor that still logs `handle_auth_bad_method`, one at a time. To replace the key, run the \
        commands in order on {host}, and stop if any of them fails:",
    StepRebuild = "Stop the monitor and recreate it so that it synchronizes from the quorum. Run the commands in order \
        on {host}, and stop if any of them fails:",
    StepAddAgain = "If you still need this monitor, recreate it. Run the commands in order on {host}, and stop if any \
        of them fails:",
    StepQuorumEnter = "On {host}, tell the monitor to rejoin the quorum:",
    StepStopOneEnd = "If you cannot fix the link now, stop {mon} until the link is fixed, but only if the remaining \
        monitors form a majority, can all reach each other, and include one that is allowed to lead:",
    StepCompact = "When all placement groups are clean, compact one store at a time:",

    // Notes that precede a step whose commands need an explanation.
    StepThenCephadm = "cephadm needs an active manager, and redeploys the monitor only if the placement specification \
        includes the monitor's host.",
    StepThenRook = "Rook's operator replaces a monitor that has been out of quorum for 10 minutes, and deletes its \
        deployment and volume claim. It does not do so while any monitor has the label \
        `ceph.rook.io/do-not-reconcile`.",
    StepNoCommand = "monscope has no command for this installation method; follow your deployment tool's \
        documentation.",

    // Collecting input.
    StepCollectStatus = "On {host}, save the monitor's state. This works without a quorum:",
    StepCollectLog = "On {host}, save the end of the monitor's log:",
    StepCollectHealth = "On any host with an admin key, save the cluster's status. The command times out if there is \
        no quorum:",

    StepKeyWithoutQuorum = "A monitor that missed a key rotation can cause repeated elections. If its key differs from \
        the quorum's, see the troubleshooting guide \"A monitor is out of quorum\".",
    StepScrub = "Compare the stores again. When the scrub has finished, list the errors in the cluster log, and check \
        their times:",
    StepDiskErrors = "On {host}, look for disk and memory errors:",
    StepRebuildMinority = "Rebuild only the store that differs from the majority, and keep the old one as a backup; \
        see the troubleshooting guide \"A monitor is out of quorum\". If no majority of the stores agrees, do not \
        rebuild any of them.",
    StepMtuRook = "Unless the cluster uses host networking, the monmap lists a Service, which does not forward pings. \
        Find the address of the monitor's pod (POD_IP), and ping it with large packets from another monitor's node. \
        SIZE is the MTU of the pod network minus 28, or minus 48 for IPv6:",
    StepLocations = "List the locations of the other monitors, and the tiebreaker:",
    StepLocation = "On {host}, run the monitor once with its location so that it joins, then start its service. \
        Replace LOCATION with a single value such as `datacenter=site1`:",
    StepLocationCephadm = "Add the monitor's host to `crush_locations` in the specification of the `mon` service, and \
        apply the specification. Then redeploy the monitor, so that it starts with `--set-crush-location`:",
    StepLocationOtherTool = "Follow your deployment tool's documentation to start the monitor with \
        `--set-crush-location`.",
    StepTiebreaker = "Ceph refuses to remove the current tiebreaker. Only if {mon} is meant to replace that monitor, \
        wait until it has joined, then make it the tiebreaker:",
    StepStartAfterFix = "If you stopped {mon}, start it again after you have fixed the link:",

    // Where commands can run, and what they need.
    StepAdminHost = "a host with the `_admin` label",
    StepKubectlHost = "a host with `kubectl` access",
    StepNeedsKeyring = "The host needs the admin keyring.",
    StepNeedsAdminHost = "Run `cephadm shell` on a host with the `_admin` label; other hosts have no admin key.",
    StepNeedsToolbox = "This step needs Rook's toolbox, which is not deployed by default.",
    StepRookPath = "The path assumes the default `dataDirHostPath` and no volume claim.",
    StepRookStop = "Rook's operator can restart a stopped monitor. After 10 minutes, it replaces the monitor and \
        deletes its deployment and volume claim. The label prevents both, but suspends failover for all monitors.",
    StepRookResume = "The last command removes the label; run it only after the monitor has rejoined the quorum.",
    StepProxmoxMonHost = "If the monitor is no longer in the monmap, first remove its address from `mon_host` in \
        `/etc/pve/ceph.conf`, or `pveceph mon create` will reject the address as in use.",
    StepStretchAdd = "In stretch mode, the monitor also needs `--set-crush-location` to join; see the troubleshooting \
        guide \"Restart, upgrade, add or remove a monitor\".",
    StepStretchReplace = "In stretch mode, the new monitor needs a CRUSH location, and the tiebreaker cannot be \
        removed; first see the troubleshooting guide \"Restart, upgrade, add or remove a monitor\".",
    StepsUntested = "The commands for {tool} come from its documentation and source code, and have not been run by \
        monscope's developers. Check them before you run them.",
    StepsAssumePackages = "The commands assume packages; otherwise use `monscope why --install`.",
    StepFreeSpace = "On {host}, free up space without deleting any files in `store.db`.",
}
