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
#[cfg(not(target_arch = "wasm32"))]
pub mod transcript;
