//! Code shared by monscope's tests, benchmarks and examples. Modules that read fixtures are native only.

#[cfg(not(target_arch = "wasm32"))]
pub mod arbitrary;
#[cfg(not(target_arch = "wasm32"))]
pub mod branches;
pub mod cases;
pub mod cluster;
pub mod dice;
#[cfg(not(target_arch = "wasm32"))]
pub mod field;
pub mod golden;
pub mod random_faults;
#[cfg(not(target_arch = "wasm32"))]
pub mod transcript;
pub mod undo;

use std::path::{Path, PathBuf};

/// Returns the location of a file, given its path from the root of the repository.
pub fn repository_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}
