//! The headlines of an election.

monscope_core::phrases! {
    HeadlineElection = "Election in {=tone}epoch {epoch}{/}",
    HeadlineDecided = "Election decided: {=tone}epoch {epoch}{/}",
    TallyVotes = "{=strong}mon.{mon}{/}: {votes} of {all} votes",
}
