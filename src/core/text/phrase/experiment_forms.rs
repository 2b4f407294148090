//! The questions that What if asks.

crate::phrases! {
    AskLeaderCrash = "What if the leader crashes?",
    AskBrokenLink = "What if a link to the leader fails?",
    AskCrashes = "What if {n} monitors crash?",
}
