//! The web interface's files, embedded in the executable, and the commands that serve or write them.

pub(crate) mod embed;
mod figures;
pub(crate) mod open;
mod packs;
mod previews;
mod routes;
mod server;
pub(crate) mod sphinx;
pub(crate) mod update;

use std::path::Path;

use monscope_site::COURSE_PACK;

use crate::error::{Error, Result};
use crate::output;
use packs::UpdatedSite;
use update::Update;

/// The relative path and contents of each file.
type EmbeddedFiles = &'static [(&'static str, &'static [u8])];

/// The web interface's files, embedded in the executable, or the reason why this build omits them.
#[derive(Clone, Copy)]
pub struct Site {
    files: std::result::Result<EmbeddedFiles, &'static str>,
    /// Whether `wasm-opt` has processed the wasm files.
    optimized: bool,
    sphinx_extension: EmbeddedFiles,
}

impl Site {
    /// Creates a site from relative paths and their contents. `optimized` is whether `wasm-opt` has processed the wasm.
    ///
    /// Previews of the built-in scenarios that are not among the files are drawn on demand.
    pub const fn embedded(files: &'static [(&'static str, &'static [u8])], optimized: bool) -> Self {
        Self { files: Ok(files), optimized, sphinx_extension: &[] }
    }

    /// Creates a site without the page. Commands that need the page fail with this message; lines after the first are
    /// printed as advice.
    pub const fn omitted(reason_and_fix: &'static str) -> Self {
        Self { files: Err(reason_and_fix), optimized: false, sphinx_extension: &[] }
    }

    /// Adds the Python files that `monscope embed --sphinx` writes.
    pub const fn with_sphinx_extension(self, files: &'static [(&'static str, &'static [u8])]) -> Self {
        Self { sphinx_extension: files, ..self }
    }

    fn file(self, name: &str) -> Result<&'static [u8]> {
        let contents = self.files()?.iter().find(|(path, _)| *path == name).map(|(_, contents)| *contents);
        contents.ok_or_else(|| Error::new(format!("this build of monscope does not include `{name}`")))
    }

    fn files(self) -> Result<EmbeddedFiles> {
        self.files.map_err(|message| {
            let (reason, fix) = message.split_once('\n').unwrap_or((message, ""));
            fix.lines().fold(Error::new(reason), Error::help)
        })
    }
}

/// Adds the previews and the packed course to a site that is being built.
pub(crate) fn finish(folder: &Path) -> Result<()> {
    previews::write_all(folder)?;
    let site = UpdatedSite { update: &Update::new(folder), prefix: "", release_files: &[] };
    output::write_file(&folder.join(COURSE_PACK), site.render_course()?)
}
