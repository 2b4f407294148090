//! Errors and notes about imported Ceph output.

crate::phrases! {
    // Import errors.
    PrintedInstead = "paste the output of `ceph daemon mon.X mon_status` or `ceph quorum_status -f json` instead",
    PrintedNoMons = "{what} does not list the monitors; {instead}",
    PrintedMonStat = "`ceph mon stat -f json` omits the addresses and the monitors that are out of quorum; {instead}",
    PrintedNeither = "the input is neither a scenario (an object with \"monscope\": 1) nor Ceph output that describes \
        monitors; {instead}",
    PrintedStatusJson = "the `ceph status -f json` output from this Ceph release",
    PrintedStatus = "the `ceph status` output from this Ceph release",
    PrintedOsds = "Ceph output about OSDs",
    PrintedCount = "this monmap has {count} monitors, but the simulator supports 1 to {most}",
    PrintedEpoch = "epoch {epoch} is too large for the simulator",
    PrintedStrategy = "an election strategy",
    PrintedNoStrategy = "unknown election strategy {number}",
    PrintedMons = "a list of monitors",
    PrintedRankOrder = "expected rank {expected}, found rank {found}",
    PrintedBetween = "this Ceph output contains extra characters, such as `> ` at the start of each line; paste the \
        original output",
    PrintedMember = "a monitor name and address",
    PrintedNotClassic = "this output does not show the election strategy. The strategy is unlikely to be `classic`, \
        because a monitor is disallowed as leader or the leader is not the quorum member with the lowest rank; \
        {instead}",

    // Notes on ignored input, assumptions, and settings that Ceph would reject. These are complete sentences.
    PrintedUnread = "`{name}` has an unknown format and was ignored.",
    PrintedNoSite = "The `crush_location` of mon.{name} has an unknown format and was ignored.",
    PrintedStranger = "`{name}` is not in the monmap, so all references to it were ignored.",
    PrintedNewer = "Release {number} is newer than any that monscope recognizes, so the monitors are simulated as if \
        they were running {known}.",
    PrintedNoRelease = "`min_mon_release` was ignored, because {number} is not a known release number.",
    PrintedGuessed = "`{command}` does not show the election strategy, so `classic` is assumed.",
    PrintedReleaseAssumed = "The cluster's `min_mon_release` is unknown, so {release} is assumed.",
    PrintedReleasesMixed = "The monitors run different releases. The input does not show the release of each monitor, \
        so {release} is assumed where it is unknown.",
    PrintedStrategyInferred = "mon.{name} leads without having the lowest rank, so the election strategy is not \
        `classic`. The input does not show the strategy, so `connectivity` is assumed.",
    PrintedNoAddresses = "`{command}` does not show addresses, so the simulation uses placeholder addresses.",
    PrintedSomeAddresses = "The input shows the addresses of only some monitors. The simulation includes those, and \
        uses placeholders for the others.",
    PrintedRanksGuessed = "The simulation assumes that ranks are in address order and that all monitors are running.",
    PrintedNewest = "The input contains {count} monmaps; only the latest (epoch {epoch}) is used.",
    PrintedCutOff = "this output is incomplete and does not show the quorum; paste the complete output of `ceph daemon \
        mon.X mon_status` or `ceph quorum_status -f json`",
    PrintedNoTiebreaker = "Stretch mode cannot be simulated without a tiebreaker, so it is turned off in the \
        simulation.",
    CephRefusesOption = "Ceph would reject {value} for {name}, which must be {range}. The simulation uses this value \
        anyway.",
    CephRefusesStretch = "Ceph would reject stretch mode with the `{strategy}` strategy, because stretch mode requires \
        `connectivity`. The simulation allows this combination anyway.",
    CephAtLeast = "at least {lowest}",
    CephBetween = "between {lowest} and {highest}",
    CephBelow = "less than {highest}",
}
