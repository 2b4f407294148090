//! The result of a solved task, and what to try next.

monscope_core::phrases! {
    TaskReached = "The goal was reached {span} after {action}.",
    TaskReachedAtOnce = "The goal was reached as soon as {action}.",
    TaskReachedAllBlocked = "The goal was reached {span} after {action}. Map updates were blocked the whole time.",
    TaskReachedBlocked = "The goal was reached {span} after {action}. In that time, map updates were blocked for \
        {blocked}.",
    SuggestPartition = "Partition {mon} from the others",
    SuggestExit = "Run quorum exit on {mon}",
    SuggestEnter = "Let {mon} rejoin the quorum",
}
