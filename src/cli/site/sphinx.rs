//! `monscope embed --sphinx`: writes the Sphinx extension, with the site inside it.

use std::io::{self, Write};
use std::path::{self, Path};

use super::Site;
use super::embed::{self, Layout};
use super::update::{NewFile, Update};
use crate::error::Result;
use crate::output;

const PACKAGE_NAME: &str = "sphinx_monscope";

pub(crate) fn execute(parent_dir: &Path, site: Site, figures_only: bool) -> Result<()> {
    let package_dir = parent_dir.join(PACKAGE_NAME);
    let layout = if figures_only { Layout::FigureElement } else { Layout::Full };
    let mut update = Update::new(&package_dir);
    embed::add_site(&mut update, "dist/", site, layout)?;

    let mut files = Vec::new();
    for &(name, contents) in site.sphinx_extension {
        files.push(NewFile { name: name.to_owned(), contents: contents.into(), is_program: true });
    }
    // Tell Git to track `dist`: the extension needs it, but most Python projects ignore folders of that name.
    files.push(NewFile { name: ".gitignore".into(), contents: b"!dist/\n__pycache__/\n".into(), is_program: false });
    update.add(files)?;
    update.apply()?;
    output::print_line(package_dir.to_string_lossy())?;

    output::note("add these lines to conf.py, then write `.. mon-figure:: leader-dies` in a document:");
    // Quote the path as a JSON string, which is also a valid Python literal.
    let import_path = output::escape(&serde_json::Value::from(import_path(parent_dir)).to_string());
    let _ = writeln!(
        io::stderr(),
        "\nimport os, sys\n\
         sys.path.insert(0, os.path.abspath({import_path}))\n\
         extensions = [\"{PACKAGE_NAME}\"]  # or add it to your list\n"
    );
    embed::print_hosting_advice();
    Ok(())
}

/// Returns the path of `folder` for use in `conf.py`: relative to the nearest enclosing folder that has a `conf.py`, or
/// absolute if there is none.
fn import_path(folder: &Path) -> String {
    let folder = path::absolute(folder).unwrap_or_else(|_| folder.to_owned());
    let project_dir = folder.ancestors().find(|dir| dir.join("conf.py").is_file());
    let path = project_dir.and_then(|project_dir| folder.strip_prefix(project_dir).ok()).unwrap_or(&folder);
    if path.as_os_str().is_empty() { ".".to_owned() } else { path.to_string_lossy().into_owned() }
}
