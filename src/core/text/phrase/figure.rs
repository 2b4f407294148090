//! The results of checking a claim about a run.

crate::phrases! {
    ClaimFalse = "`{claim}` is false: at {time}, {actual}",
    ClaimValue = "`{subject}` is {value}",
    ClaimQuorum = "mon.{mon} is the leader, and the quorum is {members}",
    ClaimBlockedQuorum = "mon.{mon} is the leader, and the quorum is {members}, but map updates are blocked",
    ClaimNoLeader = "there is no leader that its whole quorum follows",
    ClaimBranchTaken = "branch {id} has been taken",
    ClaimBranchNotTaken = "branch {id} has not been taken as claimed",
    ClaimUnchecked = "this expectation was not checked, because the run is too long or stops at a limit; test an \
        earlier time, or remove it",
}
