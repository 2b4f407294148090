//! Text for the Troubleshoot page.

monscope_core::phrases! {
    TroubleshootTitle = "Troubleshoot",

    // The start screen.
    CaseStartTitle = "What is wrong with your cluster?",
    CaseExampleOf = "Show an example: {symptom}",
    CaseStartPaste = "Paste the output, or drop files anywhere on the page",
    CasePlaceholder = "Status output, monitor logs or a monscope scenario",
    CaseDiagnose = "Diagnose",
    CasePrivacy = "Log files can be plain text, .gz or .tar.gz. No data leaves your browser.",
    CaseMethod = "Commands for",

    // Reading the input.
    CaseDocument = "imported cluster",
    CaseReading = "Reading…",
    CaseProgress = "Reading {name}: {done} of {total} MB",
    CaseStop = "Stop",
    CaseRefused = "The input could not be read for the following reasons:",
    CaseNoWorker = "The diagnosis engine failed to load or run. Check your connection and try again, reload the page, \
        or use `monscope why`.",
    CaseNoServer = "Cannot load the files from the local server. Check that `monscope` is still running.",
    CaseUnsavedOnDisk = "For privacy, a page that is opened from disk stores no data from a real cluster. That data \
        will be lost if you reload the page.",
    CaseUnsaved = "This evidence will be lost if you reload the page. Either the evidence exceeds 2 MB, or your \
        browser has blocked storage.",
    CaseFileChangedQuestion = "{file} has changed or moved since you opened it, so you will have to open it again. \
        Switch the language anyway?",
    CaseLost = "The evidence was too large to save, so it was lost when the page was reloaded. Open the files again.",

    // The evidence of a case.
    CaseIsExample = "This is an example, recorded on a test cluster.",
    CaseAdded = "The new input was added to the current diagnosis.",
    CaseStarted = "Started a new troubleshooting case.",
    CaseMerge = "Add the previous case's evidence",
    CaseEvidence = "Evidence",
    CaseEvidenceHint = "Output that you paste or drop is added to this case. To diagnose another cluster, start a new \
        case.",
    CaseOwnEvidence = "Diagnose your own cluster",
    CaseOwnEvidenceHint = "Paste or drop status output or logs to start a new case.",
    CaseRemove = "Remove",
    CaseRemoveFile = "Remove {file}",

    // The report.
    CaseReportTab = "Report",
    CaseLogTab = "Event log",
    CaseFindings = "Findings",
    CaseNextSteps = "Next steps",
    CaseRestartGuide = "Open the restart guide",
    CaseLikely = "Likely explanation: {likely}",
    CaseNotes = "Notes",
    CaseGuides = "Troubleshooting guides",
    CaseAddEvidence = "Add evidence",
    CaseCopyMarkdown = "Copy as Markdown",
    CaseCopyFailed = "Cannot copy",
    CaseAnonymize = "Anonymize",
    CaseAnonymizeTip = "Replace names, addresses and fsids with placeholders, both on screen and in copied or printed \
        reports",
    CasePrint = "Print",
    CaseNew = "New case",
    CaseReopen = "Reopen the previous report",

    // Simulations.
    CaseSimulate = "Simulate",
    CaseSimulateFix = "Simulate this fix",
    CaseSimulateLogs = "Simulate a run like this",
    CaseLabelled = "{label}: {text}",
    CaseSimulation = "Simulation of your cluster",
    CaseSimulationOf = "Simulation: {label}",
    CaseSimulationNote = "This simulation is partly based on assumptions and may not reproduce the reported fault.",
    CaseObserved = "Observed:",
    CaseBack = "Back to the report",

    CaseShowNames = "Show real names",
    CaseCollectTitle = "Collect the evidence",
    CaseCollectOnHosts = "Paste this script into a root shell on each monitor's host. It writes `monscope-HOST.txt` \
        in the current directory. Open those files here.",
    CaseCollectOnce = "Paste this script into a shell in which `kubectl` can reach your cluster. It writes \
        `monscope-HOST.txt` in the current directory. Open that file here.",
    CaseCollectSafety = "The script does not change the cluster, and works without a quorum. It masks keys and \
        configuration values, but can miss a secret: read each file before you share it.",
    CaseCopyScript = "Copy the script",
    CaseShowScript = "Show the script",
    CaseExamples = "Examples from a test cluster",
    CaseDetails = "Details",
}
