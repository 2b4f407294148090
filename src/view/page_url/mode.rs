//! The values of the URL's `mode` parameter.

use monscope_core::mon::named;
use monscope_core::scenario::links::page_options::parse_choice;
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::Phrase;

use crate::phrase;

named! {
    /// One of the three modes of the standalone page.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Mode by name {
        Learn => "learn",
        Sandbox => "sandbox",
        Troubleshoot => "troubleshoot",
    }
}

impl Mode {
    pub const fn label(self) -> Phrase {
        match self {
            Self::Learn => phrase::NavLearn,
            Self::Sandbox => phrase::NavSandbox,
            Self::Troubleshoot => phrase::NavTroubleshoot,
        }
    }

    pub(super) fn parse(value: &str) -> Result<Self, DocError> {
        // Older links have this name.
        if value == "stories" {
            return Ok(Self::Learn);
        }
        Ok(Self::ALL[parse_choice("mode", phrase::LinkMode, value, &Self::NAMES)?])
    }
}
