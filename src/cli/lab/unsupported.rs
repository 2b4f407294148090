//! `monscope lab` on systems other than Linux.

mod args;

use std::process::ExitCode;

use monscope_core::text::Lang;

use crate::Site;
use crate::error::{Error, Result};
pub(crate) use args::Args;

fn execute(_: &Args, _: Site, _: Option<Lang>) -> Result<ExitCode> {
    Err(Error::new("`monscope lab` starts real Ceph monitors, and works only on Linux")
        .help("run it in a Linux container or virtual machine, or simulate the scenario with `monscope run`"))
}
