//! Clock offsets, lease expiry and the leader's time checks.

monscope_core::phrases! {
    ClockAhead = "{span} ahead",
    ClockBehind = "{span} behind",
    ClockCorrect = "correct",
    LogSkewFound = "{=fault}MON_CLOCK_SKEW{/}: clock skew detected on {mons}",
    LogSkewNone = "time check: no clock skew",
    WhySkewFound = "The leader compared each peon's clock with its own. The skew on {mons} exceeds {limit}, so Ceph \
        raises MON_CLOCK_SKEW. The warning never names the leader, even if it is the leader's clock that is wrong.",
    WhySkewNone = "The leader compared each peon's clock with its own. No difference exceeds {limit}, so there is no \
        MON_CLOCK_SKEW warning.",
    WhyLeaseExpired = "This lease had already expired when it arrived, because the clock on {mon} is {span} ahead of \
        the leader's. {mon} still acks the lease and stays in the quorum, but it cannot serve reads.",
    WhyLeaseShort = "The clock on {mon} is {span} ahead of the leader's, so this lease is valid for only {left}.",
    WhyLeaseLong = "The clock on {mon} is {span} behind the leader's, so {mon} treats this lease as valid for longer \
        than the leader intended.",
    WhyCommandHeld = "{mon} has no valid lease, because its clock is ahead of the leader's. The command waits until \
        {mon} has a valid lease.",
    WhyJumpForward = "This timer fired early because the clock on {mon} jumped forward. In Pacific and earlier \
        releases, timers use the wall clock.",
    WhyJumpBack = "The clock on {mon} jumped back, which delayed the monitor's next lease renewal. In Pacific and \
        earlier releases, timers use the wall clock.",
    FieldLeaseExpired = "expired according to this monitor's clock",
    SetGroupClocks = "Clocks",
}
