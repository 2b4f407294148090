//! Errors and warnings about links.

monscope_core::phrases! {
    // Links, and the page's options.
    LinkDamaged = "this part of the URL is corrupt; copy the complete URL again",
    LinkTwo = "this parameter was ignored because the URL also specifies another scenario",
    LinkNothingRead = "this URL is corrupt or incomplete, so its scenario cannot be loaded",
    LinkPartRead = "this URL is corrupt or incomplete, so only part of its scenario was loaded",
    LinkTime = "a time in milliseconds, up to 10 days",
    LinkPanel = "a panel",
    LinkSpeed = "a number from 0.01 to 100, with at most three decimal places",
    LinkNotes = "a display mode for notes",
    LinkPart = "a part of the page",
    LinkOption = "a page option",
}
