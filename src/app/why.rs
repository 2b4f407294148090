//! Says why a cluster has no quorum, and what brings it back, from what Ceph printed.

use std::io::Write;
use std::process::ExitCode;

use monscope_core::paste::{Installed, Opened};
use monscope_core::text::Lang;
use monscope_core::view::diagnosis::{Diagnosis, diagnose};

use crate::{document, output};

const USAGE: &str = "usage: ceph daemon mon.X mon_status | monscope why\n       monscope why FILE";

/// The exit status is 0 if the input shows a quorum, 1 if it does not, and 2 if it cannot be read.
pub(crate) fn main(words: impl Iterator<Item = String>) -> ExitCode {
    let words: Vec<String> = words.collect();
    let name = match &words[..] {
        [] => "-",
        [name] if name == "-" || !name.starts_with('-') => name,
        _ => return refuse(USAGE),
    };
    let Opened { scenario, installed, .. } = match document::opened(name) {
        Ok(opened) => opened,
        Err(why) => return refuse(&why),
    };
    let Some(diagnosis) = diagnose(&scenario, Lang::En) else {
        return refuse(&format!("{name}: this is no output of Ceph about a cluster that runs\n{USAGE}"));
    };
    let printed = output::stdout().write_all(text(&diagnosis, installed).as_bytes());
    // After the diagnosis, so that the verdict is the first line in a terminal.
    for remark in scenario.remarks() {
        output::warn(&output::escape(&format!("({})", remark.text(Lang::En))));
    }
    output::end(printed, ExitCode::from(u8::from(!diagnosis.quorum)))
}

fn text(found: &Diagnosis, installed: Installed) -> String {
    let mut lines = found.says.clone();
    lines.extend(found.outside.iter().map(|outside| format!("  mon.{}: {}", outside.mon, outside.text)));
    lines.extend(found.cures.iter().map(|cure| format!("  {}", cure.text)));
    lines.extend(found.losses.iter().map(|loss| format!("  mon.{}: {}", loss.mon, loss.text)));
    lines.extend_from_slice(&found.notes);
    for check in &found.checks {
        let command = match installed {
            Installed::Packages => &check.packages,
            Installed::Cephadm => &check.cephadm,
            Installed::Rook => &check.rook,
        };
        lines.extend([check.text.clone(), format!("  {command}")]);
    }
    lines.iter().map(|line| output::escape(line) + "\n").collect()
}

fn refuse(why: &str) -> ExitCode {
    output::warn(why);
    ExitCode::from(2)
}
