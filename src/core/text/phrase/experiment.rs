//! Comparisons, sweeps and searches: their errors and results.

crate::phrases! {
    DocChange = "a change to compare",
    DocChangeSuch = "a change such as `strategy connectivity` or `monitors 4`",
    DocOneChange = "each item of `compare` must have exactly one change",
    DocMonitorCount = "the number of monitors",
    DocNoSuchAction = "the script has no action `{action}`",
    VariantNeedsModern = "the scenario uses a strategy, rule or action that requires `edition modern`",
    VariantTooManyMonitors = "there are too many monitors, including those that the script adds",
    VariantNoTiebreaker = "reducing the number of monitors would remove the tiebreaker",
    VariantMissingMonitor = "`{action}` names mon.{mon}, which does not exist with `monitors {count}`",
    ExperimentRuns = "the total number of runs must be between 1 and {most}, but is {runs}",
    ExperimentUntil = "the end time must be later than 0 s and no later than 24 hours",
    ExperimentTooLarge = "{runs} runs of {seconds} s each are too many; use at most {most} runs in total, or an \
        earlier end time",
    SweepSetting = "a setting to vary",
    SweepVaryForm = "expected a setting and its values, such as `mon_lease=2s,5s`, found `{text}`",
    SweepBadValue = "invalid value `{value}` for `{name}`: {reason}",
    SweepNoValues = "list at least one value for `{name}`",
    SweepValueForm = "separate the values with single commas",
    SweepValueTwice = "it is listed twice",
    SweepSettingTwice = "`{name}` is varied twice; list all its values together",
    SweepStrategyAndEdition = "`strategy` cannot be varied together with the luminous edition, which has only the \
        classic strategy",
    SweepTooManyAxes = "at most two settings can be varied",
    SweepTooManyVariants = "the sweep has {count} variants, but the limit is {most}",
    SweepRunTooLarge = "a run has too many events or messages in flight; use an earlier end time, or longer timers",
    SweepPresetTitle = "A peon stalls, and then the leader dies",
    FindBadGoal = "invalid goal: {reason}",
    FindPeriodTooLate = "the goal counts events after the end of the run; use a later end time",
    FindMaxFaults = "the maximum number of faults must be between 1 and {most}",
    FindNoFaults = "none of the selected faults can affect this cluster",
    FindNoQuorum = "the cluster forms no quorum before the end time, so the search has no starting point",
    FindTitle = "Search result: {goal}",
    FindNotFound = "Not found: `{goal}`. Runs searched: {runs}, each {until} s long, with search seed {seed}. Faults \
        per run: up to {faults} ({kinds}). The search is random, so this does not prove that the goal is unreachable.",
    FindIncomplete = "{searched} Runs stopped early because they had too many events: {runs}.",
    FindTwoLeaders = "Two leaders in one epoch",
    FindRepeatedElections = "Elections that keep repeating while every monitor is up",
    FindLeftOut = "A quorum that leaves out a running monitor",
    ExperimentOverridden = "The action `{action}` overrides `{option}`, so the setting has no effect from then on.",
    SweepCutOff = "{n} of {runs} runs ended before the cluster had settled, or before a delayed action. Their outages \
        are lower bounds. To see whether these runs recover, use a later end time.",
    SweepEarlyFault = "In {n} of {runs} runs, the first fault occurs during startup, so its outage cannot be measured \
        separately. Move the fault to a later time.",
    SweepNoDifference = "`{option}` had no effect on the results: all its values gave the same measurements.",
    FindLowerBoundAlone = "`unwritable >=` and `outage >=` cannot be combined with other conditions",
}
