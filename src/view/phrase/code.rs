//! The reasons for a decision, and a monitor's status in the Code tab.

monscope_core::phrases! {
    CodeNotParticipating = "{mon} would start an election now, but after “quorum exit” it is not participating, so it \
        sends no proposal.",
    CodeStarted = "{mon} has started. It does not know whether there is a quorum, so it probes the other monitors.",
    CodeAborted = "One of Ceph's assertions fails, so the process of {mon} aborts.",
    ReasonElecting = "an election is in progress",
    ReasonInQuorum = "{mon} is already in the quorum",
    ReasonFoundTooFew = "An election requires {needed} monitors, but {mon} has found {count}",
    ReasonNotMember = "{mon} is not in the monmap and cannot call an election",
    ReasonAllVotes = "With every vote, it wins immediately.",
    ReasonMajority = "That is a majority, but it keeps waiting for every vote until its election timer fires: a \
        voter left out would call a new election.",
    ReasonMinority = "It keeps waiting: it needs every vote to win now, or {n} votes when its election timer fires.",
    ReasonBestScore = "the monitor that it voted for, {mon}, has the best score",
    ReasonSmallLead = "the best score exceeds its candidate's by only {lead}, below the margin of {margin}",
    ReasonDisallowed = "{mon} is not allowed to lead",
    ReasonSameVote = "{mon} already has its vote",
    ReasonLowerRank = "{mon} has a lower rank than {other} ({a} < {b})",
    ReasonHigherScore = "{mon} has a higher score than {other} ({a} > {b})",
    ReasonTie = "{mon} has the same score as {other} ({score}) and a lower rank ({a} < {b})",
}
