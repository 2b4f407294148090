//! Findings about keys and links between monitors.

crate::phrases! {
    KeysDiffer = "the `mon.` keys of {mons} differ",
    KeysMayDiffer = "the `mon.` keys of {mons} may differ",
    KeysDifferFromPeer = "{mons} cannot authenticate with another monitor: their `mon.` keys probably differ",
    KeysDifferLikely = "Both sides log the failure, so the input does not show which key is correct. A less common \
        cause is that the monitors are running incompatible Ceph releases.",
    FsidsDiffer = "the fsids of {mons} differ",
    FsidsDifferFromPeer = "{mons} ignored another monitor because their fsids differ",
    FsidsDifferLikely = "A monitor's store was created for another cluster, or with the wrong `ceph.conf`. The input \
        does not show which fsid is correct.",
    RemovedOrAdded = "{mons} is running, but the cluster's status does not list it",
    RemovedOrAddedLikely = "The monitor was removed from the monmap, or was added after the status was collected.",
    JoiningByOwnMonmap = "{mons} has not been added to the monmap yet, or has not received the new monmap",
    NotJoined = "{mons} reaches a quorum, but has not joined it",
    NotJoinedNoMember = "{mons} reaches a quorum, but is not in the monmap and has not joined",
    NotJoinedLikely = "{peer} replies to its probes and reports a quorum. The input does not show what prevents the \
        monitor from joining.",
    PartitionOrExitLikely = "Election messages are not getting through. `quorum exit` causes the same symptoms.",
    LinkFaultLikely = "There is a firewall, routing or MTU problem between these two monitors.",
    NotJoinedSinceStart = "{mons} has not joined the quorum since it started: it may be unreachable or synchronizing",
    NotJoinedSinceStartLikely = "A port is blocked, the network is down, or the monitor is still copying the store. \
        Synchronization is not logged by default, but `mon_status` shows it.",
    OneLeaderInQuorum = "{mons} is the only monitor in the quorum that is allowed to lead",
    NoEligibleLeader = "{mons} are running, but none of them is allowed to lead",
    NoEligibleLeaderLikely = "They are disallowed leaders, the tiebreaker, or marked down by stretch mode. There is no \
        quorum until {allowed} is running and can reach them.",
    ToleranceNoSpareInQuorum = "If one more monitor fails, the cluster will lose quorum unless another rejoins.",
    ToleranceOneLeaderInQuorum = "The cluster cannot tolerate the loss of {mon} unless another monitor rejoins: no \
        other monitor in the quorum is allowed to lead.",
}
