//! The results of log analysis: the summary, the incidents, and notes about the input.

monscope_core::phrases! {
    // The summary of the elections.
    LogsNoElection = "No elections in these logs.",
    LogsNoneLost = "{=strong}No elections in these logs.{/} {outage} A monitor that cannot reach a majority does not \
        call elections.",
    LogsElections = "{=strong}{count} in {span}.{/} {outage} {verdict}",
    LogsRhythm = "{=strong}{count} in {span}, one election every {pause}.{/} {outage} {verdict}",
    LogsOneElection = "1 election",
    LogsSomeElections = "{count} elections",
    LogsOutage = "Map updates were blocked for {span} in total.",
    LogsOutageAndBefore = "Map updates were blocked for {span} during this period, and had already been blocked for \
        about {before} when it began.",
    LogsNoOutage = "The logs show no outage.",
    LogsOutageUnknown = "The logs do not show how long map updates were blocked.",
    LogsNormal = "Each election followed a monitor's start or stop, or a command. Not checked: why a monitor \
        restarted.",
    LogsNotNormal = "This is not normal: a healthy cluster holds an election only when an operator starts or stops a \
        monitor, or changes the monmap.",
    LogsMaybeNormal = "The logs do not show the cause of at least one election. An election is expected if an operator \
        started or stopped a monitor or changed the monmap; otherwise, it indicates a fault.",
    LogsFaults = "The logs also show a fault.",
    LogsStillOut = "The elections were caused by monitors starting or stopping, or by commands. However, in these \
        logs the last quorum does not include {mons}.",
    LogsTo = "{from} to {to}",
    LogsAnd = "{names} and {last}",

    // Times and time ranges.
    LogsAt = "at {at}",
    LogsBetween = "between {from} and {to}",
    LogsRepeated = "{latest} This has happened {count} times since {first}; only the latest occurrence is shown.",
    LogsRepeatedEvery = "{latest} This has happened {count} times since {first}, about once every {period}; only the \
        latest occurrence is shown.",

    // Incidents.
    LogsNoMajority = "{mons} called an election {when}, but the logs show no winner after {count} rounds: too few \
        monitors responded.",
    LogsQuorumLost = "{mons} dropped out of quorum {when}, and could not reach a majority of the monitors after that.",
    LogsCrashLoop = "{mons} started {count} times {when}. Each restart can trigger an election.",
    LogsBrokenLink = "{mons} were running but could not reach each other. The link between them failed {when}.",
    LogsCutOff = "{mons} kept running but could no longer reach a majority of the monitors. Connectivity was lost \
        {when}.",
    LogsOtherCluster = "{mons} received probes with a different fsid {when}. Monitors with different fsids cannot \
        form a quorum together.",
    LogsOutside = "{mons} was running but out of quorum {when}.",
    LogsOutOfMemory = "The kernel killed {mons} {when} because its host ran out of memory.",
    LogsLateLease = "Leases from {mons} arrived {when} but had already expired. Either the leader was slow, or there \
        was clock skew between the leader and a peon.",
    LogsComesAndGoes = "{mons} left and rejoined the quorum {count} times {when}. The logs do not show why.",
    LogsLeftOut = "{mons} called an election {when} but was left out of the resulting quorum. Votes (acks) between it \
        and the other monitors arrived too late or not at all.",
    LogsLeftOutOften = "{mons} called {count} elections {when} but was left out of the quorum each time. Votes (acks) \
        between it and the other monitors arrived too late or not at all.",
    LogsStop = "{mons} stopped {when}. The logs contain no shutdown or crash message.",
    LogsCrash = "{mons} crashed {when}.",
    LogsDiskFull = "{mons} shut down {when} because its disk was full.",
    LogsShutdown = "{mons} received a shutdown request {when}.",
    LogsFreeze = "{mons} hung {when}, and later resumed without a restart.",
    LogsLost = "{mons} stopped responding {when}. The logs do not show whether the process, its host or the network \
        failed.",
    LogsSlowStore = "The lease timeout fired on all peons {when}, while the leader, {mons}, was still running and a \
        write was in progress. This points to a slow store on the leader, not to a fault in a peon.",
    LogsClockSkew = "Ceph reported clock skew on {mons} {when}.",
    LogsClockAhead = "The clock on {mons} is {span} ahead of the time on {other}.",
    LogsClockBehind = "The clock on {mons} is {span} behind the time on {other}.",
    LogsClockDiffers = "The clock on {mons} is off by {span} relative to the time on {other}.",
    LogsOtherMonitors = "the other monitors",
    LogsMeasured = "{skew} Ceph measured this {when}.",
    LogsRestart = "{mons} started {when}.",
    LogsBack = "{mons} rejoined the quorum or became reachable again {when}.",
    LogsQuorumExit = "{mons} received `quorum exit` {when}.",
    LogsQuorumEnter = "{mons} received `quorum enter` {when}.",
    LogsMonmap = "The monmap was changed with `{command}` {when}.",
    LogsMonmapRequested = "The command `{command}` was received {when}, but these logs do not confirm that the monmap \
        changed.",
    LogsJoined = "{mons} was added to the monmap {when}.",
    LogsRemoved = "{mons} was removed from the monmap {when}.",
    LogsNotInMap = "{mons} started {when}, but had already been removed from the monmap.",
    LogsWrites = "A burst of {count} commands of the same type began {when}, causing writes to the monitor store.",

    // Files that cannot be decoded. These are clauses of a longer message.
    DecodeArchive = "this file is in {format} format, which monscope cannot read",
    DecodeUnpack = "extract it first with `{command}`",
    DecodeTruncated = "this compressed file or archive is truncated",
    DecodeDamaged = "this compressed file or archive is corrupt",
    // `www/element/telling.js` has a copy of these three, and uses their translations.
    DecodeInvalid = "line {line} is not valid UTF-8; save the file as UTF-8",
    DecodeInvalidUtf16 = "line {line} is not valid UTF-16; save the file as UTF-8",
    DecodeBinary = "this is a binary file, or UTF-16 without a byte order mark; save the file as UTF-8 text",
    DecodeZeroByte = "line {line} has a zero byte, as in UTF-16 without a byte order mark; save the file as UTF-8",

    // Notes on assumptions and unreadable input.
    LogsNoLog = "{file} is not a log: none of its lines starts with a recognized timestamp. Export the journal with \
        `journalctl -o short-iso-precise`, or export the cluster log as plain text with `ceph log last`.",
    LogsEmpty = "{file} is empty.",
    LogsUnsupported = "{file}: {why}.",
    LogsCut = "{file} is truncated. Lines read: {lines}.",
    LogsDamaged = "{file} is corrupt: its data is invalid or its checksum does not match, so the content may be wrong. \
        Lines read: {lines}.",
    LogsNoZone = "Some timestamps have no time zone, so {zone} is assumed.",
    LogsNoYear = "Some timestamps have no year, so {year} is assumed.",
    LogsSummerTime = "The timestamps jump back one hour at {at}, when daylight saving time ended. To keep events in \
        order, times before that point are shown one hour earlier than in the logs.",
    LogsZoneAhead = "The timestamps from {mons} are {span} ahead of those in the other logs, which suggests a \
        different time zone. These timestamps were adjusted to match the other logs.",
    LogsZoneBehind = "The timestamps from {mons} are {span} behind those in the other logs, which suggests a different \
        time zone. These timestamps were adjusted to match the other logs.",
    LogsNoClock = "The logs do not show the clock offset between {mons} and the other monitors, so events may be out \
        of order.",
    LogsLikeThis = "Simulation based on your logs ({mons} monitors)",
    LogsFull = "The logs contain too many events to fit in memory, so only the most recent period was analyzed: {from} \
        to {to}. Use `--until` to select an earlier period.",

    LogsOpenOutage = "These logs record no quorum after {at}.",
    LogsUnderOneSecond = "less than 1 s",
    EventsOmitted = "Events not shown: {count}. `monscope run --log` prints all of them as JSON lines.",
    EventsWithheld = "The individual events in the logs are omitted, because they name monitors.",
    EventsDated = "{date}: {elections}",
    LogsStopOrHang = "{mons} stopped or hung {when}. The logs contain no shutdown or crash message.",
    LogsOutageAtLeast = "Map updates were blocked for at least {span} in total.",
}
