//! What is said of logs: what happened to a cluster, how that is known, and what to check next.

use super::Phrase;

phrases! {
    // The summary. The page shows the strong part as a heading.
    LogsNone = "{=strong}No election in these logs.{/} This does not show whether there is a quorum. If this is the \
        journal of a package install, use /var/log/ceph/ceph-mon.NAME.log instead.",
    LogsNoElection = "No election in these logs.",
    LogsNoneLost = "{=strong}No election in these logs.{/} {outage} A monitor that cannot reach a majority does not \
        call elections.",
    LogsElections = "{=strong}{count} in {span}.{/} {outage} {verdict}",
    LogsRhythm = "{=strong}{count} in {span}, every {pause}.{/} {outage} {verdict}",
    LogsOneElection = "1 election",
    LogsSomeElections = "{count} elections",
    LogsOutage = "Map updates were blocked for {span} in total.",
    LogsOutageAndBefore = "Map updates were blocked for {span} of that time, and for about {before} before it.",
    LogsNoOutage = "No outage is seen.",
    LogsOutageUnknown = "The log does not show how long map updates were blocked.",
    LogsNoQuorumSince = "These logs show no quorum since {at}.",
    LogsNormal = "That is normal: monitors elect when one of them starts or stops, or when their map changes.",
    LogsNotNormal = "That is not normal: a healthy cluster elects only when somebody starts or stops a monitor, or \
        changes the map.",
    LogsMaybeNormal = "The log doesn't say why: that is normal only if somebody started or stopped a monitor, or \
        changed the map.",
    LogsFaults = "The logs also show a fault: see the findings.",
    LogsStillOut = "The elections follow from starts, stops or commands, but the last quorum does not include {mons}.",
    LogsTo = "{from} to {to}",
    LogsAnd = "{names} and {last}",

    // When.
    LogsAt = "at {at}",
    LogsBetween = "between {from} and {to}",
    LogsRepeated = "{latest} This is the latest of {count} occurrences since {first}.",
    LogsRepeatedEvery = "{latest} This is the latest of {count} occurrences since {first}, about {period} apart.",

    // What happened.
    LogsNoMajority = "An election that {mons} called {when} has no winner in these logs after {count} rounds: too \
        few monitors answered.",
    LogsQuorumLost = "{mons} dropped out of quorum {when} and has not reached a majority of the monitors since.",
    LogsCrashLoop = "{mons} started {count} times {when}. Each start may call an election.",
    LogsBrokenLink = "{mons} ran, but didn't hear each other. Their connection broke {when}.",
    LogsCutOff = "{mons} ran, but couldn't reach the majority any more. The connection broke {when}.",
    LogsOtherCluster = "{mons} received probes with a different fsid {when}. Monitors with different fsids cannot \
        form a quorum together.",
    LogsOutside = "{mons} ran {when}, but was in no quorum: it was still looking for the others.",
    LogsOutOfMemory = "The kernel ended the process of {mons} {when}: its host had no memory left.",
    LogsLateLease = "Leases from {mons} had expired on arrival {when}: it was slow, or its clock and that of a peon \
        differ.",
    LogsComesAndGoes = "{mons} left the quorum {count} times {when}, and came back. The log doesn't say why.",
    LogsLeftOut = "{mons} called an election {when} and didn't get into its quorum: the votes came too late, or not at \
        all.",
    LogsLeftOutOften = "{mons} called {count} elections {when} and got into no quorum: the votes came too late, or not \
        at all.",
    LogsStop = "{mons} stopped without a word {when}. Why, the log doesn't say.",
    LogsCrash = "{mons} crashed {when}.",
    LogsDiskFull = "{mons} shut down {when} because of a full disk.",
    LogsShutdown = "{mons} got the order to stop {when}.",
    LogsFreeze = "{mons} stood still, beginning {when}, and went on later without a restart.",
    LogsLost = "{mons} went missing {when}. Whether the process, its host or the network failed, the log doesn't say.",
    LogsSlowStore = "The lease timeout fired on all peons of {mons} {when}, in the middle of a write, although the \
        leader was there. No peon is to blame: the leader's store was slow.",
    LogsClockSkew = "Ceph reported clock skew on {mons} {when}.",
    LogsClockAhead = "The clock of {mons} is {span} ahead of that of {other}.",
    LogsClockBehind = "The clock of {mons} is {span} behind that of {other}.",
    LogsClockDiffers = "The clock of {mons} differs by {span} from that of {other}.",
    LogsOtherMonitors = "the other monitors",
    LogsMeasured = "{skew} Ceph measured this {when}.",
    LogsRestart = "{mons} started {when}.",
    LogsBack = "{mons} came back to the quorum, heard again or started {when}.",
    LogsQuorumExit = "{mons} got the order to leave the quorum {when} (`quorum exit`).",
    LogsQuorumEnter = "{mons} got the order to enter the quorum again {when} (`quorum enter`).",
    LogsMonmap = "Somebody changed the monmap {when}: `{command}`.",
    LogsMonmapRequested = "The command `{command}` was received {when}. These logs do not show that the monmap \
        changed.",
    LogsJoined = "{mons} joined the monmap {when}.",
    LogsRemoved = "Somebody removed {mons} from the monmap {when}.",
    LogsNotInMap = "{mons} started {when}, but is in the monmap no more: somebody had removed it.",
    LogsWrites = "{count} commands of one kind wrote to the monitors' store, beginning {when}.",

    // Files that cannot be decoded. These are clauses of a longer message.
    DecodeArchive = "this file is in {format} format, which monscope does not read",
    DecodeUnpack = "unpack it first with `{command}`",
    DecodeTruncated = "this compressed file or archive is truncated",
    DecodeDamaged = "this compressed file or archive is corrupt",

    // What was assumed, or couldn't be read.
    LogsNoLog = "{file} is not a log: no line starts with a known timestamp. Export a journal with `journalctl -o \
        short-iso-precise`, and the cluster log with `ceph log last` in plain text.",
    LogsEmpty = "{file} is empty.",
    LogsUnsupported = "{file}: {why}.",
    LogsCut = "{file} is truncated. Lines read: {lines}.",
    LogsDamaged = "{file} is damaged: it is invalid or fails its checksum, so its content may be wrong. Lines read: \
        {lines}.",
    LogsNoZone = "Some times name no zone: {zone} was assumed.",
    LogsNoYear = "Some times name no year: {year} was assumed.",
    LogsSummerTime = "Local times go back one hour at {at}, when daylight saving time ended. Earlier times are shown \
        one hour earlier than in the logs.",
    LogsZoneAhead = "The local times of {mons} are {span} ahead of the other logs, which suggests another time zone. \
        They were aligned.",
    LogsZoneBehind = "The local times of {mons} are {span} behind the other logs, which suggests another time zone. \
        They were aligned.",
    LogsNoClock = "The logs don't tell how the clocks of {mons} differ from the others': events may be out of order.",
    LogsLikeThis = "Like the logs of {mons} monitors",
    LogsFull = "The logs have more events than fit into memory. Only the newest period was analyzed, from {from} to \
        {to}. Select an earlier one with `--until`.",
}
