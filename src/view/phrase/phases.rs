//! The names of phases, the headlines of an election, and their controls.

monscope_core::phrases! {
    HeadlineElection = "Election in {=tone}epoch {epoch}{/}",
    HeadlineDecided = "Election decided: {=tone}epoch {epoch}{/}",
    TallyVotes = "{=strong}mon.{mon}{/}: {votes} of {all} votes",
}
