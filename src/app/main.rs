//! The program `monscope`: the page, the simulator and its pictures.

mod document;
mod output;
#[cfg(feature = "page")]
mod page;
mod picture;
mod run;
mod why;

use std::io::Write;
use std::process::ExitCode;

const HELP: &str = "\
monscope shows how a cluster of Ceph monitors elects its leader.

  monscope                        opens the page in your browser
  ceph daemon mon.X mon_status | monscope why
                                  explains why monitors are out of quorum, and what to check next; run it on
                                  the host of mon.X; the exit status is 0 only if the input shows a quorum
  monscope run SCENARIO --until 60s
                                  plays a scenario and prints each event as a line of JSON;
                                  the exit status is 1 when an expectation was not met
  monscope run --log FILE...      reads the logs of monitors and prints elections, outages and what to make
                                  of them as lines of JSON
  monscope picture SCENARIO       prints a picture (SVG); with --moving one that moves by itself,
                                  with --steps FOLDER one for each step
  monscope embed FOLDER           writes what other people's pages need to show a cluster

A SCENARIO is a built-in one, a file, or - for standard input. Try:

  monscope picture leader-dies --moving --notes > leader-dies.svg
  printf 'monitors 5\\nat 12s kill 0\\n' | monscope run - --until 40s | grep victory

Options of the page: --port N (8080, or any that is free), --no-browser.
Without the page: cargo install monscope --no-default-features
";

fn main() -> ExitCode {
    let mut words = std::env::args().skip(1).peekable();
    let first = words.next_if(|word| !word.starts_with("--") || matches!(word.as_str(), "--help" | "--version"));
    match first.as_deref() {
        None => page(words),
        Some("run") => run::main("monscope run", words),
        Some("picture") => picture::main("monscope picture", words),
        Some("why") => why::main(words),
        Some("embed") => embed(words),
        Some("help" | "--help" | "-h") => print(HELP),
        Some("--version" | "-V") => print(concat!("monscope ", env!("CARGO_PKG_VERSION"), "\n")),
        Some(word) => refuse(&format!("monscope has no command `{word}`; `monscope --help` lists them")),
    }
}

fn print(text: &str) -> ExitCode {
    output::end(output::stdout().write_all(text.as_bytes()), ExitCode::SUCCESS)
}

fn refuse(why: &str) -> ExitCode {
    output::warn(why);
    ExitCode::from(2)
}

#[cfg(feature = "page")]
fn page(words: impl Iterator<Item = String>) -> ExitCode {
    page::serve::main(words).map_or_else(|why| refuse(&why), |()| ExitCode::SUCCESS)
}

#[cfg(feature = "page")]
fn embed(words: impl Iterator<Item = String>) -> ExitCode {
    page::embed::main(words).map_or_else(|why| refuse(&why), |()| ExitCode::SUCCESS)
}

#[cfg(not(feature = "page"))]
const NO_PAGE: &str = "this monscope was built without the page; `monscope --help` lists what it can do";

#[cfg(not(feature = "page"))]
fn page(_: impl Iterator<Item = String>) -> ExitCode {
    refuse(NO_PAGE)
}

#[cfg(not(feature = "page"))]
fn embed(_: impl Iterator<Item = String>) -> ExitCode {
    refuse(NO_PAGE)
}
