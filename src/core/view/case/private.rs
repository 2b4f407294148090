//! The parts of a case that the page must keep out of its report.

use serde::{Deserialize, Serialize};

use super::{Case, Variant};
use crate::input::masked_copy::Files;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Private {
    /// This and `real_names` are set only in the variant with names.
    pub masked_files: Option<Files>,
    pub real_names: String,
    pub namespace: Option<String>,
}

/// What to store instead of the original files, if they contain a secret key. Empty if that would be too large.
pub fn masked_files(case: &Case) -> Option<&[(String, Vec<u8>)]> {
    case.named.private.masked_files.as_deref()
}

/// Which monitor each placeholder of the anonymized report stands for.
pub fn real_names(case: &Case) -> &str {
    &case.named.private.real_names
}

/// Rook's namespace, if the evidence has another one than the default.
pub fn rook_namespace(variant: &Variant) -> Option<String> {
    variant.private.namespace.clone()
}
