//! Command-line messages.

monscope_core::phrases! {
    CliMessageLimit = "the simulation stopped at {at} s: it reached the limit of {limit} messages in flight",
    CliEventLimit = "the simulation stopped at {at} s: it reached the limit of {limit} events",
    CliEventRateLimit = "the simulation stopped at {at} s: it reached the limit of {limit} events in one simulated \
        second",
    CliExpectSkipped = "skipped `{expect}`: the simulation ended at {at} s",
    CliOmitted = "(the middle of the run is omitted; `--format json` prints every event)",
    CliSimulated = "This output comes from a simulation. To diagnose the real cluster, use `monscope why`.",
    CliState = "{headline}. {detail}",
    CliEnd = "At {at} s: {state}",
    CliViolation = "{what} was violated by {mon} at {at} s: {why}.",
    CliViolations = "{what} was violated {n} times, first by {mon} at {at} s: {why}.",
    CliTotals = "Elections won: {n}. Map updates were blocked for {span} in total, including startup.",
    CliExpectations = "Expectations: {met} met, {failed} failed, {skipped} skipped.",
    CliSweepEndsEarly = "some or all runs end before the scenario's last action, which each run delays by a random \
        offset; use a later `--until`",
    CliSweepModern = "all variants use `edition modern`, because Luminous has only the classic strategy",
    CliSweepMessenger = "all variants use `session messenger`, because the scenario's sessions cannot lose packets",
    CliSweepInterrupted = "interrupted after {done} of {runs} runs per variant; the results are partial",
    CliSweepRuns = "Runs per variant: {runs}, each {until} s long.",
    CliSweepPartial = "Partial results. Runs per variant: {done} of {runs}, each {until} s long.",
    CliSweepBlocked = "Longest outage (s)",
    CliSweepBlockedAxis = "Longest time with map updates blocked (s)",
    CliSweepElections = "Elections won",
    CliSweepUnrecovered = "unrecovered",
    CliSweepUnrecoveredRuns = "unrecovered runs: {n}",
    CliSweepLeaders = "final leader (runs)",
    CliSweepRunsAxis = "Runs",
    CliSweepMin = "min",
    CliSweepMedian = "median",
    CliSweepP95 = "p95",
    CliSweepMax = "max",
    CliSweepSummary = "median {median}, p95 {high}, max {max}",
    CliSweepLegend = "During an outage, map updates are blocked. An unrecovered run ends without one lasting \
        quorum. Startup is not counted.",
    CliFindIgnored = "the search starts at the first full quorum; later actions in the scenario are ignored: {n}",
    CliFindFound = "found in run {run}; the goal holds at {at} s. Faults needed: {faults}",
    CliFindNoFaults = "the goal holds at {at} s without any fault",
    CliFindInterrupted = "interrupted after {done} of {runs} runs; the search is partial",
    CliFindUnshrunk = "interrupted while shrinking run {run}, in which the goal holds; repeat the command to get the \
        scenario",

    CliScriptOnHosts = "No input was given. To collect evidence, paste this script into a root shell on each \
        monitor's host. It does not change the cluster.",
    CliScriptOnce = "No input was given. To collect evidence, paste this script into a shell in which `kubectl` can \
        reach the cluster. It does not change the cluster.",
    CliScriptThen = "The script writes `monscope-HOST.txt` in the current directory. Copy each such file to this \
        machine, and run `monscope why monscope-*.txt`. For another installation method, add `--install` with \
        packages, cephadm, rook, microceph or proxmox. The script masks keys and configuration values, but can miss \
        a secret: read each file before you share it.",
}
