//! `monscope why`: diagnoses a cluster from its status output.

use std::path::PathBuf;
use std::process::ExitCode;

use monscope_core::paste::{FILE_MAX, Installed, Opened};
use monscope_core::text::Lang;
use monscope_core::view::diagnosis::{Diagnosis, diagnose};

use crate::error::{Error, Result};
use crate::input;
use crate::output::{self, BOLD, LITERAL, PLAIN, Report};
use crate::progress::Progress;

const AFTER_HELP: &str = "\
Examples:
  ceph daemon mon.X mon_status | monscope why
  monscope why mon.d.json mon.e.json

Run `ceph daemon` on the host of mon.X; it works without a quorum. For logs, use `monscope run --log`.

Exit status: 0 if the input shows a quorum, 1 if it does not, 2 on an error.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// Status output from one cluster, or - for standard input
    #[arg(value_name = "FILE", default_value = "-")]
    files: Vec<PathBuf>,
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let label = args.files.iter().map(|path| input::label(path)).collect::<Vec<_>>().join(", ");
    let bytes = concatenate(&args.files, lang)?;
    let progress = Progress::start("Diagnosing", None);
    let Opened { scenario, installed, .. } = input::parse(&bytes, &label, lang)?;
    let diagnosis = diagnose(&scenario, lang).ok_or_else(|| {
        Error::new(format!("{label}: this is not status output from a running Ceph cluster"))
            .help("run `ceph daemon mon.X mon_status | monscope why` on the host of mon.X")
    })?;
    drop(progress);
    report(&diagnosis, installed).print()?;
    // After the diagnosis, so that the verdict is the first line in a terminal.
    for remark in scenario.remarks() {
        output::note(remark.text(lang));
    }
    Ok(ExitCode::from(u8::from(!diagnosis.quorum)))
}

fn concatenate(paths: &[PathBuf], lang: Lang) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    for path in paths {
        input::prompt(path, "the output of `ceph daemon mon.X mon_status`");
        // A zero byte ends UTF-16 text, which one more byte would misalign.
        if bytes.last().is_some_and(|last| !matches!(last, b'\n' | 0)) {
            bytes.push(b'\n');
        }
        bytes.append(&mut input::read(path, lang)?);
        if bytes.len() > FILE_MAX {
            return Err(Error::new(format!("the inputs are larger than {} MB in total", FILE_MAX >> 20)));
        }
    }
    Ok(bytes)
}

fn report(diagnosis: &Diagnosis, installed: Installed) -> Report {
    let mut lines = diagnosis.says.clone();
    lines.extend(diagnosis.outside.iter().map(|outside| format!("  mon.{}: {}", outside.mon, outside.text)));
    lines.extend(diagnosis.cures.iter().map(|cure| format!("  {}", cure.text)));
    lines.extend(diagnosis.losses.iter().map(|loss| format!("  mon.{}: {}", loss.mon, loss.text)));
    lines.extend_from_slice(&diagnosis.notes);
    let mut report = Report::default();
    for (index, line) in lines.iter().enumerate() {
        report.line(if index == 0 { BOLD } else { PLAIN }, line);
    }
    for check in &diagnosis.checks {
        let command = match installed {
            Installed::Packages => &check.packages,
            Installed::Cephadm => &check.cephadm,
            Installed::Rook => &check.rook,
        };
        report.line(PLAIN, &check.text).line(LITERAL, format!("  {command}"));
    }
    report
}
