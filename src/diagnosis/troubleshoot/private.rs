//! Sensitive data that is stored with a diagnosis but kept out of its report, such as copies of the input files.

use serde::{Deserialize, Serialize};

use super::{Case, Variant};
use crate::evidence::anonymize::format_name_mapping;
use crate::evidence::masked_copy::MaskedFiles;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct PrivateData {
    /// The input files with keys and passwords masked. Always `None` in the anonymized variant.
    pub(crate) masked_files: Option<MaskedFiles>,
    /// The real monitor names, in the order of their placeholders. Empty in the anonymized variant.
    pub(crate) real_names: Vec<String>,
    pub(crate) namespace: Option<String>,
}

impl Case {
    /// Returns copies of the input files with keys and passwords masked, to store instead of the originals. Returns
    /// `None` if the copies would be too large.
    pub fn masked_files(&self) -> Option<&[(String, Vec<u8>)]> {
        self.named.private.masked_files.as_deref()
    }

    /// Returns the mapping from the anonymized report's placeholders to the real monitor names.
    pub fn real_names(&self) -> String {
        format_name_mapping(&self.named.private.real_names)
    }
}

impl Variant {
    /// Returns Rook's namespace, if the evidence shows a non-default one.
    pub fn rook_namespace(&self) -> Option<String> {
        self.private.namespace.clone()
    }
}
