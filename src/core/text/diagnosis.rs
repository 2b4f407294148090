//! The verdict, headings and notes of a diagnosis. `findings.rs` and `steps.rs` have the rest.

use super::Phrase;

phrases! {
    ListOr = " or ",

    // The verdict.
    SummaryQuorum = "Quorum: {quorum}.",
    SummaryLogged = "Quorum at the end of the logs: {quorum}, as of {time}.",
    SummaryClusterLog = "Last quorum in the logs: {quorum}, as of {time}.",
    SummaryMayHaveEnded = "The input does not show whether it has lasted.",
    SummaryUnlisted = "There is a quorum, but the input does not list its members.",
    SummaryLoggedUnlisted = "There was a quorum at the end of the logs, but they do not list its members.",
    SummaryUnstable = "No stable quorum: {count} elections in the last {span} of the logs.",
    SummaryLast = "Last quorum: {quorum}.",
    SummaryLost = "No quorum: it needs {needed} of {size} monitors.",
    SummaryTally = "Not running: {down}. Running but out of quorum: {outside}.",
    SummaryMinority = "No quorum: only {count} of {size} monitors were heard from, and a quorum needs {needed}.",
    SummaryStartAny = "If they are down, start {mons}: any one of them is enough.",
    SummaryStartSome = "If they are down, start any {count} of {mons}.",
    SummaryEnded = "Earlier quorum, which may no longer exist: {quorum}.",
    SummaryCount = "{count} of {size} ({members})",
    SummaryLeads = "{leader} leads, with {peons}",
    SummaryLeadsAlone = "{leader} leads alone",
    DiagnosisUnsaid = "The input does not show the quorum.",
    DiagnosisNoSpare = "One more failure loses quorum.",
    DiagnosisSpareOne = "It tolerates the loss of one monitor.",
    DiagnosisSpare = "It tolerates the loss of {spare} monitors.",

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
    ReportNoFault = "No fault found in the input.",
    ReportMonitors = "Monitors",
    ReportRestartPlan = "Restart plan",
    ReportPredictions = "Predictions",
    ReportTimes = "({count} times)",
    ReportPeriod = "from {from} to {to}",
    ReportRepeated = "{count} times from {from} to {to}, on average every {span}",
    ReportEmptyFile = "(the file is empty)",
    ReportWithheld = "(text withheld)",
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
    StatusSilent = "did not answer",
    StatusSince = "{state} since {time}",
    StatusLogged = "{state} at {time}",
    StatusInQuorum = "in quorum",
    StatusOutOfQuorum = "out of quorum",
    StatusNoMember = "not in the monmap",
    StatusRunning = "running; its state is unknown",
    StatusUnknown = "unknown: not asked",

    // What was assumed, or could not be read.
    NoteLeaderAssumed = "The input does not name the leader. With the default election strategy, `classic`, it is \
        {mon}.",
    NoteLogsEnd = "The findings describe the end of the logs, at {time}.",
    NoteStatusIsNewer = "The logs end at {time}. Status output has no timestamp, and is taken to be current.",
    NoteJournal = "With packages, the journal has only errors. Elections are in /var/log/ceph/ceph-mon.NAME.log.",
    NoteOtherCluster = "The input also shows a quorum of {mons} with another fsid. Diagnose each cluster separately.",
    NoteUnrelated = "The output of {mons} was left out: its monmap has another fsid and other members. Diagnose each \
        cluster separately.",
    InputTruncated = "the compressed file ends early, so only its beginning was read",
    InputDamaged = "the compressed file is damaged, so what was read from it may be wrong",
    InputScenario = "this is a scenario, not output from a Ceph cluster",

    // Predictions.
    DiagnosisCure = "Simulated: starting {mons} restores the quorum in {range}, with {mon} as leader. Real monitors \
        can take 30 s.",
    DiagnosisNoCure = "Simulated: starting {mons} does not restore the quorum.",
    PredictedRestart = "Simulated: restarting {mon} blocks map updates for {range}.",
    DiagnosisRestart = "Simulated: a restart blocks map updates for {restart}. If the monitor stays down, they are \
        blocked for {stop}.",
    DiagnosisRestartFatal = "If it stops, the quorum is lost until it is back.",
    DiagnosisOneHost = "{mons} share the host {place}. If it fails, the quorum is lost.",
    DiagnosisOneSite = "{mons} share the site {place}. If it fails, the quorum is lost.",
    DiagnosisOrder = "To restart all monitors, take one at a time, in this order: {mons}.",

    // The titles of the guides in docs/troubleshooting.md.
    ClinicTooFew = "Too few monitors are left",
    ClinicOutside = "One monitor stays outside",
    ClinicAgain = "Elections again and again",
    ClinicRestart = "Restart, upgrade or remove a monitor",
    ClinicComesAndGoes = "In and out every few seconds",
    ClinicLost = "Most monitors are lost for good",

    // The page's diagnosis panel.
    DiagnosisSilent = "Not heard from: it may be down, hung or unreachable.",
    DiagnosisStart = "Start {mons}",
    DiagnosisStop = "Stop {mons}",
    DiagnosisWatch = "Watch {mons}",
    DiagnosisShow = "Show me",
    DiagnosisSimulated = "The picture and the tabs are a simulation. They guess which monitors are running.",
    DiagnosisWhoIsOut = "Who is out, and why",
    DiagnosisCosts = "What a restart costs",
    DiagnosisInstalled = "installed as",
    DiagnosisPackages = "packages",
    DiagnosisAtNight = "Troubleshooting",
    CheckTitle = "Check it yourself",
}
