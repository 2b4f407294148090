//! The names of phases, the sentences that describe them, and their controls.

use super::Phrase;

phrases! {
    PhaseQuorum = "Quorum",
    PhaseBlocked = "Blocked",
    PhaseDetect = "Detect",
    PhaseProbe = "Probe",
    PhasePropose = "Propose",
    PhaseVote = "Vote",
    PhaseWait = "Wait",
    PhaseVictory = "Victory",
    PhaseRecover = "Recover",
    PhaseCommit = "Commit",
    ClaimLeading = "{=strong}{mon}{/} is leading a quorum of {size} of the {total} monitors.",
    ClaimLeadingAlone = "{=strong}{mon}{/} is the only monitor, so it leads without an election.",
    ClaimNoneRunning = "No monitor is running.",
    ClaimNoneRunningHere = "No monitor on this side is running.",
    ClaimBlocked = "No leader has a working quorum, so map updates are blocked.",
    ClaimBlockedHere = "No leader on this side has a working quorum.",
    ClaimDetectLease = "{=strong}{mon}{/} has not detected the fault yet; its lease timeout will fire in {left}.",
    ClaimDetectLeaseAck = "{=strong}{mon}{/} has not detected the fault yet; its lease ack timeout will fire in \
        {left}.",
    ClaimDetectOther = "{=strong}{mon}{/} has not detected the fault yet; it will time out in {left}.",
    ClaimProbing = "{=strong}{mon}{/} is sending {=tone}probes{/} to find out which monitors it can reach.",
    ClaimManyProbing = "{count} monitors are sending {=tone}probes{/} to find out which monitors they can reach.",
    ClaimProbingAgain = "{=strong}{mon}{/} cannot join a quorum yet; it will {=tone}probe{/} again in {left}.",
    ClaimSynchronizing = "{=strong}{mon}{/} must {=tone}synchronize{/} its store from another monitor before it can \
        vote.",
    ClaimNak = "{=strong}{mon}{/} is sending {=strong}{peer}{/} a {=tone}nak{/}, because {peer} lacks a required \
        feature.",
    ClaimProposing = "{=strong}{mon}{/} {=tone}proposes{/} itself as leader in epoch {epoch}; an odd epoch means an \
        election.",
    ClaimVoteByRank = "Each monitor {=tone}acks{/} the lowest-ranked candidate it knows of; ",
    ClaimVoteByAllowedRank = "Each monitor {=tone}acks{/} the lowest-ranked candidate that may lead; ",
    ClaimVoteByScore = "Each monitor {=tone}acks{/} a candidate by connection score, then by rank; ",
    ClaimVoteMixed = "Each monitor {=tone}acks{/} the candidate that its own strategy prefers; ",
    ClaimOwnVote = "{=strong}{mon}{/} has its own vote and needs {needed}.",
    ClaimVotes = "{=strong}{mon}{/} has {votes} votes and needs {needed}.",
    ClaimMajority = "{=strong}{mon}{/} has a majority: {votes} of {total} votes.",
    ClaimAwaitingVotes = "{=strong}{mon}{/} has a majority, but needs every vote to win early, so it waits \
        {left} more for {missing}.",
    ClaimManyMissing = "{count} monitors",
    ClaimTooFewVotes = "{=strong}{mon}{/} has {votes} of the {needed} votes it needs; its election timer will fire \
        in {left}.",
    ClaimAwaitingVictory = "{=strong}{mon}{/} has acked a candidate, and will wait up to {left} more for its victory \
        message.",
    ClaimWon = "{=strong}{mon}{/} announces its {=tone}victory{/}, and its epoch rises to {epoch}; an even epoch \
        means a result.",
    ClaimTwoLeaders = "{=strong}{mon}{/} and {=strong}{peer}{/} have both declared {=tone}victory{/} in epoch {epoch}.",
    ClaimRecovering = "{=strong}{mon}{/} is bringing its quorum to the same Paxos version before it grants leases.",
    ClaimCommitting = "An update is in progress; it is committed after every member of the quorum has accepted it.",
    HeadlineElection = "Election in {=tone}epoch {epoch}{/}",
    HeadlineDecided = "Election decided: {=tone}epoch {epoch}{/}",
    TallyVotes = "{=strong}mon.{mon}{/}: {votes} of {all} votes",
    MilestonesTitle = "So far",
    MilestoneSent = "{mon} sent {message}",
    PhasesLabel = "Phases",
    PhasesPrevious = "Previous phase",
    PhasesNext = "Next phase",
    PhasesHelp = "previous or next phase",
    PhasesSpeedIs = "{n} times the usual pace",
    PhasesSentence = "Current phase",
    PhasesRealTime = "Real time",
    PhasesRealTimeHint = "Play at the speed of the simulated clock instead of phase by phase",
}
