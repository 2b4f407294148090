//! Former paths and methods of `scenario`, kept for compatibility with release `432a30c`.

pub use crate::input::{read, read_value};
use crate::mon::Options;
use crate::mon::release::options::OPTIONS;
use crate::scenario::Scenario;

#[doc(hidden)]
#[deprecated(note = "use `scenario::links::embed`")]
pub mod embed {
    pub use crate::page_url::embed::snippet;
    pub use crate::scenario::links::hosting::Host;
}

#[doc(hidden)]
#[deprecated(note = "use `scenario::syntax::json`")]
pub mod json {
    pub use crate::scenario::syntax::json::{parse, print, print_document};
}

#[doc(hidden)]
#[deprecated(note = "use `scenario::links::share_link`")]
pub mod link {
    pub use crate::scenario::links::share_link::read_in_part;
}

#[doc(hidden)]
#[deprecated(note = "use `scenario::links::page_options`")]
pub mod url {
    pub use crate::scenario::links::page_options::{Panel, Theme};
}

#[doc(hidden)]
#[deprecated(note = "use `scenario::syntax::value`")]
pub mod value {
    pub use crate::scenario::Place;
    pub use crate::scenario::syntax::value::{DEPTH_MAX, Data, Field, Number, Value};
}

#[doc(hidden)]
impl Scenario {
    #[deprecated(note = "use `remarks`")]
    pub fn idle_options(&self) -> impl Iterator<Item = &'static str> {
        let defaults = Options::default();
        let changed_options = OPTIONS.iter().filter(move |option| option.get(&self.options) != option.get(&defaults));
        changed_options.filter(|option| option.idle).map(|option| option.name)
    }
}
