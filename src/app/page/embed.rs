//! Writes the folder that other people's pages need.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, ExitCode};

use monscope_core::scenario::links::embed::{Host, snippet};
use monscope_core::scenario::links::page_options::PageOptions;

use super::{FILES, file, of_scenarios};
use crate::output;

const USAGE: &str = "usage: monscope embed FOLDER";

pub(crate) fn main(words: impl Iterator<Item = String>) -> Result<(), String> {
    let words: Vec<String> = words.collect();
    let [folder] = &words[..] else { return Err(USAGE.to_owned()) };
    if folder.starts_with('-') {
        return Err(format!("what is `{folder}`?\n{USAGE}"));
    }
    let name = concat!("monscope-", env!("CARGO_PKG_VERSION"));
    let made = Path::new(folder).join(name);
    let wrong = |error| format!("{}: {error}", made.display());
    for name in FILES.iter().map(|(name, _)| (*name).to_owned()).chain(of_scenarios()) {
        let place = made.join(&name);
        fs::create_dir_all(place.parent().unwrap_or(&made)).map_err(wrong)?;
        fs::write(&place, file(&name).unwrap_or_default()).map_err(wrong)?;
    }
    output::end(writeln!(output::stdout(), "{}", made.display()), ExitCode::SUCCESS);
    if env!("MONSCOPE_IS_SMALL") == "no" && !shrink(&made) {
        eprintln!(
            "The page weighs 70 kB more than it has to (compressed), as `wasm-opt` is not installed. It is part of \
             binaryen: `npm install --global binaryen`, then run this again."
        );
    }
    eprintln!("Put this folder beside your pages, then write into one of them:\n");
    let shown = PageOptions { scenario: Some("leader-dies"), autoplay: Some(true), ..PageOptions::default() };
    eprint!("{}", snippet(Host::Html, &[name, "/"].concat(), "", &shown));
    Ok(())
}

/// Makes the wasm smaller. False: there is nothing to do it with.
fn shrink(folder: &Path) -> bool {
    ["monscope-page_bg.wasm", "monscope-files_bg.wasm"].iter().all(|name| {
        let wasm = folder.join(name);
        let done =
            Command::new("wasm-opt").args(["-Oz", "--low-memory-unused"]).arg(&wasm).arg("-o").arg(&wasm).status();
        done.is_ok_and(|status| status.success())
    })
}
