//! Findings about past outages and planned changes.

crate::phrases! {
    SummaryOutage = "{mons} had no quorum for at least the last {span} of the logs, since {time}.",
    SummaryOthersUnknown = "The input does not show whether there is a quorum among the other monitors.",
    SummaryWasLeader = "{mon} was the leader at {time}.",
    SummaryWasPeon = "{mon} was a peon at {time}.",
    LogsWholeSeconds = "Some timestamps have only whole seconds, so each time and outage may be off by 1 s, and the \
        order of events within a second is uncertain. For exact times, use `journalctl -o short-iso-precise`.",

    EarlierOutage = "earlier, there was no quorum {length}",
    EarlierOutageRestarted = "earlier, there was no quorum {length}; {mons} restarted",
    EarlierIsolation = "earlier, {mons} had no quorum {length}",
    OutageLength = "for about {span}",
    OutageLengthRepeated = "{count} times, most recently for about {span}",
    EarlierOutageLikely = "Too few monitors could reach each other. The logs show no restart during the outage.",
    EarlierOutageDown = "Too few monitors were running or reachable until {mons} started again.",
    EarlierIsolationLikely = "Either this monitor was cut off, or too many of the others were down. Their logs show \
        whether they had a quorum.",

    MonitorAdded = "{mons} was added to the monmap",
    MonitorAddedJoined = "{mons} was added to the monmap and joined the quorum",
    MonitorRemoved = "{mons} was removed from the monmap",
    SettingStrategy = "the election strategy was changed",
    SettingLeaderDisallowed = "{mons} was added to the disallowed leaders",
    SettingLeaderAllowed = "{mons} was removed from the disallowed leaders",
    SettingStretchEnabled = "stretch mode was enabled",
    SettingStretchDisabled = "stretch mode was disabled",
    SettingTiebreaker = "{mons} was made the tiebreaker",
    SettingLocation = "the location of {mons} was set",
    MonmapChangeLikely = "An operator or an orchestrator made this change. Every change of the monmap causes an \
        election, which is not a fault.",
    StepShowMonmap = "Check that the monmap is as you intended:",
}
