//! Button icons, as SVG paths in a 14×14 view box.

use yew::prelude::*;

/// An icon, as two SVG paths: the first is stroked and the second is filled. Either may be empty.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Icon(&'static str, &'static str);

pub(crate) const PLAY: Icon = Icon("", "M3 1.5L12.5 7L3 12.5Z");
pub(crate) const PAUSE: Icon = Icon("M4.5 2V12M9.5 2V12", "");
pub(crate) const START: Icon = Icon("M3 2V12M11.5 2.5L5.5 7L11.5 11.5Z", "");
pub(crate) const STEP: Icon = Icon("M4.5 2.5L10 7L4.5 11.5", "");
pub(crate) const STEP_BACK: Icon = Icon("M9.5 2.5L4 7L9.5 11.5", "");
pub(crate) const PREVIOUS: Icon = Icon("M12 2.5L7 7L12 11.5M7 2.5L2 7L7 11.5", "");
pub(crate) const NEXT: Icon = Icon("M2 2.5L7 7L2 11.5M7 2.5L12 7L7 11.5", "");
pub(crate) const BACK: Icon = Icon("M9.5 2.5L4 7L9.5 11.5", "");
pub(crate) const DOWN: Icon = Icon("M3.5 5.5L7 9L10.5 5.5", "");
pub(crate) const THEME: Icon = Icon("M12 7A5 5 0 1 1 2 7A5 5 0 1 1 12 7Z", "M7 2A5 5 0 0 1 7 12Z");
pub(crate) const SUN: Icon = Icon(
    "M9.6 7A2.6 2.6 0 1 1 4.4 7A2.6 2.6 0 1 1 9.6 7ZM7 .8V2M7 12V13.2M.8 7H2M12 7H13.2\
     M2.6 2.6L3.5 3.5M10.5 10.5L11.4 11.4M2.6 11.4L3.5 10.5M10.5 3.5L11.4 2.6",
    "",
);
pub(crate) const MOON: Icon = Icon("M11.8 8.6A5 5 0 0 1 5.4 2.2A5 5 0 1 0 11.8 8.6Z", "");
pub(crate) const HELP: Icon = Icon("M4.8 5.2C4.8 2.2 9.3 2.3 9.2 5C9.1 6.8 7 6.7 7 8.8M7 11.6V11.7", "");
pub(crate) const SETTINGS: Icon = Icon(
    "M1.5 4.2H5M8.6 4.2H12.5M1.5 9.8H5.4M9 9.8H12.5M8.6 4.2A1.8 1.8 0 1 1 5 4.2A1.8 1.8 0 1 1 8.6 4.2Z\
     M9 9.8A1.8 1.8 0 1 1 5.4 9.8A1.8 1.8 0 1 1 9 9.8Z",
    "",
);
pub(crate) const DICE: Icon = Icon(
    "M3.5 1.8H10.5A1.7 1.7 0 0 1 12.2 3.5V10.5A1.7 1.7 0 0 1 10.5 12.2H3.5A1.7 1.7 0 0 1 1.8 10.5V3.5\
     A1.7 1.7 0 0 1 3.5 1.8Z",
    "M4.8 4.7H4.9M7 7H7.1M9.2 9.3H9.3",
);
pub(crate) const UNDO: Icon = Icon("M5.5 2.5L2.5 5.5L5.5 8.5M2.5 5.5H9A2.8 2.8 0 0 1 9 11.2H6", "");
pub(crate) const REPLAY: Icon = Icon("M2.6 5A4.8 4.8 0 1 1 2.5 8.7M2.2 1.8V5.2H5.6", "");
pub(crate) const CROSS: Icon = Icon("M3.5 3.5L10.5 10.5M10.5 3.5L3.5 10.5", "");
pub(crate) const OPEN: Icon = Icon("M6 3H3V11H11V8M8 2.5H11.5V6M11.5 2.5L6.5 7.5", "");

pub(crate) const MORE: Icon =
    Icon("", "M2 7A.5 .5 0 1 0 2 6.99ZM6.5 7A.5 .5 0 1 0 6.5 6.99ZM11 7A.5 .5 0 1 0 11 6.99Z");
pub(crate) const LAYERS: Icon = Icon("M7 2L12.5 5L7 8L1.5 5ZM1.5 8.5L7 11.5L12.5 8.5", "");
pub(crate) const MAGNIFIER: Icon = Icon("M10 6A4 4 0 1 1 2 6A4 4 0 1 1 10 6ZM9 9L12.2 12.2", "");
pub(crate) const HOURGLASS: Icon = Icon("M3.5 2H10.5V3.5L3.5 10.5V12H10.5V10.5L3.5 3.5Z", "");
pub(crate) const CHECK: Icon = Icon("M2 7.5L5.5 11L12 3.5", "");

impl Icon {
    /// Renders the icon. It is hidden from screen readers, so its button needs a label.
    pub(crate) fn view(self) -> Html {
        let Self(stroked, filled) = self;
        html! {
            <svg class="icon" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                if !stroked.is_empty() { <path d={stroked} /> }
                if !filled.is_empty() { <path class="full" d={filled} /> }
            </svg>
        }
    }
}

/// Renders the monscope logo: a ring of three monitors with the leader on top.
pub(crate) fn logo() -> Html {
    html! {
        <svg class="logo" width="22" height="22" viewBox="-11 -11 22 22" aria-hidden="true">
            <circle r="8" />
            <circle class="first" cy="-8" r="3.5" />
            <path d="M9.4 4A2.5 2.5 0 1 1 4.4 4A2.5 2.5 0 1 1 9.4 4ZM-4.4 4A2.5 2.5 0 1 1-9.4 4A2.5 2.5 0 1 1-4.4 4Z" />
        </svg>
    }
}
