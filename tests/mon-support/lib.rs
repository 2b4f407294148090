//! Test code for `monscope-mon`. It must not depend on `monscope-core`, which takes minutes to compile.

pub mod conformance;
pub mod model_checker;
