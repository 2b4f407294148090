//! The verdict, headings and notes of a diagnosis. `findings.rs` and `steps.rs` have the rest.

crate::phrases! {
    ListOr = " or ",

    // The verdict.
    SummaryQuorum = "Quorum: {quorum}.",
    SummaryLogged = "Quorum at the end of the logs: {quorum}, as of {time}.",
    SummaryClusterLog = "Last quorum in the logs: {quorum}, as of {time}.",
    SummaryReply = "{mon} reported a quorum in its reply to a probe.",
    SummaryMayHaveEnded = "The input does not show whether this quorum still exists.",
    SummaryUnlisted = "There is a quorum, but the input does not list its members.",
    SummaryLoggedUnlisted = "There was a quorum at the end of the logs, but the logs do not list its members.",
    SummaryUnstable = "No stable quorum: {count} elections in the last {span} of the logs.",
    SummaryMayBeUnstable = "There is a quorum in the last output, but it may not be stable.",
    SummaryLast = "Last quorum: {quorum}.",
    SummaryLost = "No quorum: a quorum requires {needed} of the {size} monitors.",
    SummaryTally = "Known to be down: {down}. Running but out of quorum: {outside}.",
    SummaryMinority = "No quorum: only {count} of {size} monitors responded, and a quorum requires {needed}.",
    SummaryStartAny = "If the missing monitors are down, you only need to start one: {mons}.",
    SummaryStartSome = "If the missing monitors are down, start any {count} of {mons}.",
    SummaryEnded = "The last known quorum, which may no longer exist, was {quorum}.",
    SummaryCount = "{count} of {size} ({members})",
    SummaryLeads = "the leader, {leader}, plus {peons}",
    SummaryLeadsAlone = "only the leader, {leader}",
    DiagnosisUnsaid = "The input does not show whether there is a quorum.",
    DiagnosisNoSpare = "If one more monitor fails, the cluster will lose quorum.",
    SummaryNewestStatus = "This is what the newest status in the input shows.",
    SummaryNoFault = "monscope recognized no fault in the input.",
    SummaryNoMonitorFault = "monscope recognized no monitor fault in the input.",
    SummaryLimits = "It checked only the lines that it recognized, and cannot know what has happened since. For \
        restarts, see the troubleshooting guide \"Restart, upgrade, add or remove a monitor\".",
    SummaryDamagedStatus = "monscope could not parse a later status at line {line} of {file}. Diagnose a fresh status.",

    // Parts of a report.
    ReportError = "error",
    ReportWarning = "warning",
    ReportNote = "note",
    ReportEvidence = "evidence",
    ReportWhen = "when",
    ReportLikely = "likely",
    ReportConfidence = "basis",
    ReportNext = "next",
    ReportObserved = "observed",
    ReportInferred = "inferred",
    ReportPossible = "possible: the evidence also fits other causes",
    ReportMonitors = "Monitors",
    ReportRestartGuide = "docs/troubleshooting.md#restart-upgrade-add-or-remove-a-monitor",
    ReportTimes = "({count} times)",
    ReportPeriod = "from {from} to {to}",
    ReportFirstAndLast = "first seen at {from}, last seen at {to}",
    ReportRepeated = "{count} times from {from} to {to}, on average every {span}",
    ReportEmptyFile = "(the file is empty)",
    ReportWithheld = "(text redacted)",
    ReportRank = "rank {rank}",
    ReportUnnamed = "the monitor",
    ReportOthers = "the other monitors",
    ReportHost = "the host of {mon}",
    ReportEachHost = "each monitor's host",
    ReportMinutes = "{n} min",
    ReportHours = "{n} h",
    ReportDays = "{n} days",
    ReportRange = "{from} to {to} s",
    ReportSentence = "{text}.",
    ReportSentences = "{first} {second}",
    ReportWithLikely = "{title} Likely explanation: {likely}",

    // The last known state of a monitor.
    StatusStopped = "not running",
    StatusSilent = "did not respond",
    StatusSince = "{state} since at least {time}",
    StatusLogged = "{state} at {time}",
    StatusInQuorum = "in quorum",
    StatusOutOfQuorum = "out of quorum",
    StatusNoMember = "not in the monmap",
    StatusRunning = "running, state unknown",
    StatusUnknown = "unknown (not queried)",

    // Notes on assumptions and unreadable input.
    NoteLeaderAssumed = "The input does not name the leader. With the default election strategy (`classic`), the \
        leader would be {mon}.",
    NoteLogsEnd = "The findings describe the cluster at the end of the logs ({time}).",
    NoteStatusIsNewer = "The logs end at {time}. The status output has no timestamp, so it is assumed to be current.",
    NoteWatch = "The logs end at {time}. The cluster log below the status output is assumed to continue it, as in \
        `ceph -w`. That log cannot show a loss of quorum.",
    NoteImportOutdated = "The simulation starts from the status output, but the rest of the input shows that its \
        quorum may have changed. Run `monscope why` on this input.",
    NoteJournal = "If Ceph was installed from packages, the systemd journal contains only errors. Elections are logged \
        in /var/log/ceph/ceph-mon.NAME.log.",
    NoteOtherCluster = "The input also shows another quorum ({mons}), which has a different fsid. Diagnose each \
        cluster separately.",
    NoteUnrelated = "The output from {mons} was ignored because it comes from another cluster: both the fsid and the \
        monmap members differ. Diagnose each cluster separately.",
    NoteScenario = "This report was rebuilt from a shared scenario, which has no health checks, logs or connection \
        scores. The original Ceph output may show faults that are missing here.",
    NoteUnreadFiles = "monscope could not read all of {files}, which may show a fault.",
    InputTruncated = "the compressed file is truncated, so only the first part was read",
    InputDamaged = "the compressed file is corrupt, so the data read from it may be wrong",
    InputScenario = "this is a scenario, not output from a Ceph cluster",
    InputUnknownLine = "monscope did not recognize this line",
    InputUnknownLines = "monscope did not recognize any of these {count} lines",

    // Predictions.
    DiagnosisCure = "In the simulation, starting {mons} restores the quorum in {range}, with {mon} as leader. On a \
        real cluster, this can take up to 30 s.",
    DiagnosisNoCure = "In the simulation, starting {mons} does not restore the quorum.",
    PredictedRestart = "In the simulation, restarting {mon} with 5 s of downtime blocks map updates for {range}.",
    DiagnosisRestart = "In the simulation, a restart with 5 s of downtime blocks map updates for {restart}, and a stop \
        blocks them for {stop}.",
    DiagnosisRestartFatal = "If this monitor stops, the cluster will have no quorum until the monitor is running \
        again.",
    DiagnosisOneHost = "{mons} are on the same host, {place}. If that host fails, the cluster will lose quorum.",
    DiagnosisOneSite = "{mons} are at the same site, {place}. If that site fails, the cluster will lose quorum.",

    // The titles of the guides in docs/troubleshooting.md.
    ClinicTooFew = "No quorum",
    ClinicOutside = "A monitor is out of quorum",
    ClinicAgain = "Repeated elections",
    ClinicRestart = "Restart, upgrade, add or remove a monitor",
    ClinicComesAndGoes = "A monitor is flapping",
    ClinicClockSkew = "Clock skew",
    ClinicLost = "Most monitors are permanently lost",

    // The page's diagnosis panel.
    DiagnosisSilent = "No response: the monitor may be down, hung or unreachable.",
    DiagnosisStart = "Start {mons}",
    DiagnosisStop = "Stop {mons}",
    DiagnosisWatch = "Watch {mons}",
    DiagnosisShow = "Show me",
    DiagnosisPackages = "packages",

    SummaryConflict = "The quorum is unknown, because the files conflict.",
    ConflictFailed = "{mon} responds in {first}, but not in {second}.",
    ConflictMemberFailed = "{first} shows a quorum, but in {second}, {mon} does not respond.",
    ConflictLeft = "{mon} is in quorum in {first}, but out of quorum in {second}.",
    ConflictQuorums = "{first} and {second} show different quorums.",
    ConflictTimeout = "{first} shows a quorum, but in {second}, a client gets no response.",
    ConflictLog = "{mon} is in quorum in {first}, but stopped or out of quorum at the end of {second}.",
    ConflictClusters = "{first} and {second} are from different clusters.",
    NoteConflict = "Status output has no timestamp, so any of these files may be out of date. Remove the files that \
        are older or from another cluster, or collect all the output again, and repeat the diagnosis. If new output \
        conflicts too, the monitors may be holding repeated elections; their logs would show that.",
    StatusConflict = "unknown (the files conflict)",
    ToleranceOneLeader = "The cluster cannot tolerate the loss of {mon}: no other monitor in the quorum is allowed to \
        lead.",
    ToleranceLink = "The cluster cannot tolerate the loss of {mons}: {ends} cannot reach each other.",
    NoteAnonymized = "This report is anonymized. Monitor names such as MON_1, addresses, fsids and file names are \
        placeholders. Replace them with the real values before you run a command.",
    RealNames = "The real names, which are not part of the report: {names}",
    NoteSizeUnknown = "The input does not show how many monitors the cluster has, so one may be out of quorum.",
    NoteOtherMonmap = "The input also has a monmap with different members, which may be newer than the status.",
    NoteOutsideWindow = "No log line is within the period of `--since` and `--until`, so the logs were not used.",
    InputOwnReport = "skipped the monscope report that begins at line {line}, because the evidence that it quotes may \
        be out of date",
    InputOwnFile = "skipped, because monscope's own files and SVG images are not evidence about a cluster",
    InputUnknownName = "the monitor in the file name is not in the monmap, so the file is not attributed to a monitor; \
        rename the file, as in `mon_status.NAME.txt`",
    InputTwoClusters = "this file and {other} are from different clusters, because their fsids differ; diagnose one \
        cluster at a time",
    InputUnread = "this file or folder could not be read",
    InputLongText = "this text has no status output about monitors, and is too long to be a scenario",
    InputMoreFiles = "{files} and {count} more files",
    InputOtherProblems = "skipped or only partly read, for other reasons",
    InputMoreSkipped = "More files that were skipped or only partly read: {count}.",
    DecodeZeros = "this file is not text: it begins with a long run of zero bytes",
    OneLeader = "only {mons} is allowed to lead",
    OneLeaderLikely = "The other monitors in the quorum are disallowed leaders, the tiebreaker, or marked down by \
        stretch mode. If this monitor stops, there is no quorum, even if `ok-to-stop` approves.",
    StepOneLeader = "Do not stop {mon} until another monitor is allowed to lead. `ceph mon rm disallowed_leader NAME` \
        allows one. List the disallowed leaders:",
    ToleranceDoubtful = "Some monitors cannot reach each other, so the cluster may not tolerate the loss of a \
        monitor.",
    ToleranceUnknownRules = "The leader does not have the lowest rank, so the other monitors may not be allowed to \
        lead (see `ceph mon dump`).",
    ConflictStorm = "{first} shows a stable quorum, but {second} ends during repeated elections.",
    NoteMissingSocket = "A missing admin socket can also mean that the command did not run on the monitor's host or in \
        its container.",
}
