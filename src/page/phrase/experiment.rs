//! Notes on the results of sweeps and searches.

monscope_core::phrases! {
    SweepEndsEarly = "Some or all runs end before the scenario's last action, which each run delays by a random \
        offset. Use a later end time.",
    SweepFirstRunOnly = "Only the first run of the comparison is measured; `compare` lines are ignored.",
    SweepLowerBound = "≥ marks a lower bound: some runs ended too soon to show the full outage.",
    SweepHollowBars = "Hollow bars count these runs.",
    FindFirstRunOnly = "Only the first run of the comparison is searched; `compare` lines are ignored.",
}
