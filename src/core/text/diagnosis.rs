//! The verdict, headings and notes of a diagnosis. `findings.rs` and `steps.rs` have the rest.

use super::Phrase;

phrases! {
    ListOr = " or ",

    // The verdict.
    SummaryQuorum = "Quorum: {quorum}.",
    SummaryLogged = "Quorum at the end of the logs: {quorum}, as of {time}.",
    SummaryClusterLog = "Last quorum in the logs: {quorum}, as of {time}.",
    SummaryMayHaveEnded = "The input does not show whether this quorum still exists.",
    SummaryUnlisted = "There is a quorum, but the input does not list its members.",
    SummaryLoggedUnlisted = "There was a quorum at the end of the logs, but the logs do not list its members.",
    SummaryUnstable = "No stable quorum: {count} elections in the last {span} of the logs.",
    SummaryLast = "Last quorum: {quorum}.",
    SummaryLost = "No quorum: a quorum requires {needed} of the {size} monitors.",
    SummaryTally = "Not running: {down}. Running but out of quorum: {outside}.",
    SummaryMinority = "No quorum: only {count} of {size} monitors responded, and a quorum requires {needed}.",
    SummaryStartAny = "If the missing monitors are down, you only need to start one: {mons}.",
    SummaryStartSome = "If the missing monitors are down, start any {count} of {mons}.",
    SummaryEnded = "The last known quorum, which may no longer exist, was {quorum}.",
    SummaryCount = "{count} of {size} ({members})",
    SummaryLeads = "the leader, {leader}, plus {peons}",
    SummaryLeadsAlone = "only the leader, {leader}",
    DiagnosisUnsaid = "The input does not show whether there is a quorum.",
    DiagnosisNoSpare = "If one more monitor fails, the cluster will lose quorum.",
    DiagnosisSpareOne = "The cluster can tolerate the loss of one monitor.",
    DiagnosisSpare = "The cluster can tolerate the loss of {spare} monitors.",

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
    ReportNoFault = "No faults were found in the input.",
    ReportMonitors = "Monitors",
    ReportRestartPlan = "Restart plan",
    ReportPredictions = "Predictions",
    ReportTimes = "({count} times)",
    ReportPeriod = "from {from} to {to}",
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
    StatusSince = "{state} since {time}",
    StatusLogged = "{state} at {time}",
    StatusInQuorum = "in quorum",
    StatusOutOfQuorum = "out of quorum",
    StatusNoMember = "not in the monmap",
    StatusRunning = "running, state unknown",
    StatusUnknown = "unknown (not queried)",

    // What was assumed, or could not be read.
    NoteLeaderAssumed = "The input does not name the leader. With the default election strategy (`classic`), the \
        leader would be {mon}.",
    NoteLogsEnd = "The findings describe the cluster at the end of the logs ({time}).",
    NoteStatusIsNewer = "The logs end at {time}. The status output has no timestamp, so it is assumed to be current.",
    NoteJournal = "If Ceph was installed from packages, the systemd journal contains only errors. Elections are logged \
        in /var/log/ceph/ceph-mon.NAME.log.",
    NoteOtherCluster = "The input also shows another quorum ({mons}), which has a different fsid. Diagnose each \
        cluster separately.",
    NoteUnrelated = "The output from {mons} was ignored because it comes from another cluster: both the fsid and the \
        monmap members differ. Diagnose each cluster separately.",
    InputTruncated = "the compressed file is truncated, so only the first part was read",
    InputDamaged = "the compressed file is corrupt, so the data read from it may be wrong",
    InputScenario = "this is a scenario, not output from a Ceph cluster",

    // Predictions.
    DiagnosisCure = "In the simulation, starting {mons} restores the quorum in {range}, with {mon} as leader. On a \
        real cluster, this can take up to 30 s.",
    DiagnosisNoCure = "In the simulation, starting {mons} does not restore the quorum.",
    PredictedRestart = "In the simulation, restarting {mon} blocks map updates for {range}.",
    DiagnosisRestart = "In the simulation, a restart blocks map updates for {restart}. If the monitor stays down, \
        updates are blocked for {stop}.",
    DiagnosisRestartFatal = "If this monitor stops, the cluster will have no quorum until the monitor is running \
        again.",
    DiagnosisOneHost = "{mons} are on the same host, {place}. If that host fails, the cluster will lose quorum.",
    DiagnosisOneSite = "{mons} are at the same site, {place}. If that site fails, the cluster will lose quorum.",
    DiagnosisOrder = "If you need to restart all monitors, restart them one at a time in this order: {mons}.",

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
    DiagnosisSimulated = "The diagram and the tabs show a simulation, based on a guess about which monitors are \
        running.",
    DiagnosisWhoIsOut = "Monitors out of quorum",
    DiagnosisCosts = "Impact of a restart",
    DiagnosisInstalled = "installed with",
    DiagnosisPackages = "packages",
    DiagnosisAtNight = "Troubleshooting",
    CheckTitle = "How to verify",
}
