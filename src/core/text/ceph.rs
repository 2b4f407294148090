//! What is said of Ceph's own output: of what it printed, when that is read, and of what it would print.

use super::Phrase;

phrases! {
    // What Ceph printed.
    PrintedInstead = "paste the output of `ceph daemon mon.X mon_status` or `ceph quorum_status -f json` instead",
    PrintedNoMons = "{what} doesn't list the monitors; {instead}",
    PrintedMonStat = "`ceph mon stat -f json` lists neither addresses nor the monitors outside the quorum; {instead}",
    PrintedNeither = "this is neither a scenario (an object with \"monscope\": 1) nor Ceph's output about monitors; \
        {instead}",
    PrintedStatusJson = "`ceph status -f json` of this release",
    PrintedStatus = "`ceph status` of this release",
    PrintedOsds = "Ceph's output about OSDs",
    PrintedCount = "this map has {count} monitors; from 1 to {most} can run here",
    PrintedEpoch = "epoch {epoch} is higher than any that can run here",
    PrintedStrategy = "an election strategy",
    PrintedNoStrategy = "there is no election strategy with the number {number}",
    PrintedMons = "a list of monitors",
    PrintedRankOrder = "expected rank {expected} here, found rank {found}",
    PrintedTornOut = "the text around this is missing or damaged: paste the whole output",
    PrintedBetween = "this is Ceph's output about monitors, but with other characters in between, such as `> ` before \
        each line: paste it unchanged",
    PrintedMember = "a name and its address",
    PrintedNoAddress = "mon.{name} has no readable address: `{addr}`",
    PrintedNotClassic = "this cluster doesn't use the strategy `classic` (the lowest rank of its quorum doesn't lead, \
        or some monitors may not lead), and this output doesn't name its strategy; {instead}",

    // What was not understood of it, or guessed; and what runs here, but not in Ceph. Whole sentences.
    PrintedUnread = "`{name}` has an unknown format, and was left out.",
    PrintedNoSite = "The `crush_location` of mon.{name} has an unknown format: its site was left out.",
    PrintedStranger = "`{name}` is not in this map: it was left out wherever it is named.",
    PrintedNewer = "Release {number} is newer than this page: its monitors run like those of {known}.",
    PrintedNoRelease = "`min_mon_release` was left out: no known release has the number {number}.",
    PrintedGuessed = "`{command}` doesn't name the election strategy: `classic` was assumed.",
    PrintedNoAddresses = "`{command}` doesn't print addresses: these were made up.",
    PrintedRanksGuessed = "The simulation assumes that ranks follow addresses and that all monitors are running.",
    PrintedNewest = "Of {count} maps, only the newest counts: epoch {epoch}.",
    PrintedAnswers = "Of {count} answers, only one counts: that of {name}.",
    PrintedCutOff = "parts of this output are missing, so the input does not show the quorum: paste the whole output \
        of `ceph daemon mon.X mon_status`, or of `ceph quorum_status -f json`",
    PrintedNoTiebreaker = "Stretch mode without a tiebreaker is not simulated: the cluster runs without stretch mode.",
    CephRefusesOption = "Ceph refuses {value} for {name}: it accepts {range}. Here it runs all the same.",
    CephRefusesStretch = "Ceph refuses stretch mode with the strategy `{strategy}`: it needs `connectivity`. Here it \
        runs all the same.",
    CephAtLeast = "{lowest} or more",
    CephBetween = "{lowest} to {highest}",
    CephBelow = "less than {highest}",

    // What a monitor of the run would print.
    CephCopy = "Copy",
    CephCopied = "Copied",
    CephNobody = "{mon} is not running: there is no answer.",
    CephNote = "Left out, because not modelled here: dates, and the feature bits of real releases.",
    CephCommand = "Command",
}
