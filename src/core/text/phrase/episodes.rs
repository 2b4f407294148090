//! The reasons why a monitor refuses a command.

crate::phrases! {
    ReactionWithDetails = "{step} {details}",

    RefusalNotMember = "that monitor is not in the latest monmap",
    RefusalAlreadyMember = "that monitor is already in the monmap",
    RefusalTiebreaker = "the tiebreaker cannot be removed",
    RefusalLastMonitor = "it would remove the last monitor",
    RefusalNoLocation = "that monitor has no location, which stretch mode requires",
    RefusalUnchanged = "it would not change the latest monmap",
    RefusalClassic = "it changes nothing under the classic strategy",
    RefusalUnsupported = "this release has no such setting",
    RefusalLastLeader = "it would leave no monitor that may lead",
    RefusalStretchStrategy = "stretch mode requires the connectivity strategy",
    RefusalNoStretch = "stretch mode is not enabled",
    RefusalDataSite = "a tiebreaker cannot share its location with other monitors",
}
