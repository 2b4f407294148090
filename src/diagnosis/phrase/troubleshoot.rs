//! Text for the Troubleshoot page.

monscope_core::phrases! {
    // Reading the input.
    CasePasted = "paste {number}",
    CaseStopped = "Reading was stopped, so the report covers only part of the input.",
    CaseIncomplete = "Some of the input was skipped or only partly read.",
    CaseUnreadable = "Cannot read {file}. If it is a folder, open it and drag its files onto the page. If the file has \
        changed, open it again.",
    CaseOneScenario = "You selected {count} files, but only the first scenario was opened.",

    // The evidence of a case.
    CaseRead = "Read: {files}.",
    CaseReadLogs = "Read: {files}. {lines} lines, {from} to {to} UTC.",
    CaseFileCount = "{count} files",

    // The report.
    CaseHeadline = "{date}: {elections} {cause}",
    CaseQuotes = "Evidence ({count})",
    CaseEvents = "Events in the logs",
    CaseMixed = "Some of the evidence is from another cluster and was excluded from the diagnosis. Start a new case \
        for that cluster.",

    // Simulations.
    CaseSimulations = "Simulations",
    CaseAssumesFixed = "This simulation assumes that the original fault has been fixed, and that the monitor is \
        stopped and ready to start.",
    CaseCluster = "A model of your cluster",
    CaseClusterResult = "Inject faults and test fixes in the sandbox.",
    CaseLikeLogs = "Faults similar to those in your logs",
    CaseLikeLogsResult = "This simulation is based on the event times in your logs. Use the simulation to test fixes.",

    CaseSomeQuotes = "Evidence ({count} of {total})",
    CaseSomeLines = "{event} The event log lists {count} of its {total} lines.",
}
