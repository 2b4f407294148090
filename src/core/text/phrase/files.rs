//! The groups of built-in scenarios, and errors in exported web pages.

crate::phrases! {
    // The list of scenarios.
    GalleryFirstSteps = "First steps",
    GalleryFailures = "Failures",
    GalleryNetworks = "Networks",
    GalleryMembership = "Membership",
    GalleryStrategies = "Strategies",
    GalleryRare = "Edge cases",

    // Export.
    ExportedEmpty = "this exported web page has no scenario of its own; open it in a browser instead",
    ExportedDamaged = "this exported web page is incomplete or damaged; download or export it again",
    ExportedLater = "this web page was exported by a later version of monscope; upgrade monscope, or open the file in \
        a browser",
}
