//! The next steps of findings. Commands follow each sentence.

use super::Phrase;

phrases! {
    // Read-only.
    StepService = "On {host}, check the service and read the end of the log:",
    StepReadLog = "On {host}, read the monitor's own log:",
    StepAsk = "On {host}, query the monitor's state:",
    StepAskAgain = "On {host}, check the service:",
    StepAskEach = "Query each monitor on its own host, then run the diagnosis on the combined output. This works \
        without a quorum:",
    StepAskPeers = "Also query the other monitors, each on its own host. If the command fails, that monitor is down. \
        If the command does not return, that monitor is hung:",
    StepTriage = "Run this on {host}. An error means that the monitor is down, and no response means that it is hung. \
        A response means that the monitor is running but that its peers cannot reach it:",
    StepWhoIsDown = "List the monitors that are out of quorum:",
    StepHung = "On {host}, check the process state (in the output, `T` means paused and `D` means blocked on I/O):",
    StepHealth = "Show the details of the health check:",
    StepDiskSpace = "On {host}, check disk usage, then free up space without deleting any files in `store.db`:",
    StepLoad = "On {host}, check the disk latency and the load:",
    StepMemory = "On {host}, check free memory and the kernel log. In a container, check the memory limit too:",
    StepStore = "On {host}, check that the store is mounted, and look for disk errors:",
    StepOwner = "On {host}, check who owns the store:",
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
    StepMonmap = "List the monitors in the monmap:",
    StepFsid = "Make sure that this monitor does not belong to another active cluster. Then, on {host}, compare the \
        monitor's fsid with the cluster's, and correct `ceph.conf`:",
    StepKeys = "On each monitor's host, compare the keyrings and the Ceph versions:",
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
    StepOkToStop = "Do not stop the monitor if the following command reports that doing so is unsafe. Its approval is \
        not enough, because it only counts monitors: the others must also reach each other, and one of them must be \
        allowed to lead. Without a quorum, the command times out:",
    StepConfirmQuorum = "Confirm that the other monitors still have a quorum:",
    StepKeepStore = "Do not delete anything unless the other monitors have a quorum. If they have a quorum, add the \
        output of the following command to the input and rerun the diagnosis. The report will then explain how to \
        recreate the monitor. To check for a quorum, run:",

    // These change the cluster.
    StepStart = "After fixing the cause, start the `ceph-mon` daemon on {host} (rejoining the quorum takes 1 to 30 s):",
    StepStartIfDown = "Once started, a monitor takes 1 to 30 s to rejoin the quorum. Confirm that the monitor is down, \
        then start it on its host:",
    StepRestartHung = "If the monitor is still hung, restart it on {host} (the hung process can take 90 s to stop):",
    StepRestoreAddress = "If you want to keep the new address, see the troubleshooting guide \"A monitor is out of \
        quorum\". Otherwise, restore the original address, then start the monitor:",
    StepRestoreOwner = "Change the store's owner back to the daemon's user, and start the monitor:",
    StepRestoreKey = "If this is the only monitor whose key differs, replace its key on {host}. Run the commands in \
        order, and stop if any of them fails:",
    StepRebuild = "On {host}, stop the monitor and recreate it so that it synchronizes from the quorum. Run the \
        commands in order, and stop if any of them fails:",
    StepAddAgain = "If you still need this monitor, recreate it on {host}. Run the commands in order, and stop if any \
        of them fails:",
    StepQuorumEnter = "On {host}, tell the monitor to rejoin the quorum:",
    StepStopOneEnd = "If you cannot fix the link now and the remaining monitors form a majority, stop {mon} until the \
        link is fixed:",
    StepCompact = "When all placement groups are clean, compact one store at a time:",

    // These precede a step whose commands need an explanation.
    StepThenCephadm = "cephadm redeploys the monitor if the placement specification includes the monitor's host.",
    StepThenRook = "Rook's operator replaces a monitor that has been out of quorum for 10 minutes.",
    StepNoCommand = "monscope has no tested command for this installation method; follow your deployment tool's \
        documentation.",

    // The restart plan.
    StepPlanCheck = "Before each restart, check that there are no monitor warnings, that the other monitors can reach \
        each other, and that one of them is neither a disallowed leader nor the tiebreaker. `ok-to-stop` only counts \
        monitors, so its approval is not enough:",
    StepPlanRestart = "Restart the monitor on {host}, and wait for it to rejoin the quorum:",

    // Collecting input.
    StepCollectStatus = "On {host}, save the monitor's state. This works without a quorum:",
    StepCollectLog = "On {host}, save the end of the monitor's log:",
    StepCollectHealth = "On any host with an admin key, save the cluster's status. The command times out if there is \
        no quorum:",
}
