//! `monscope run --log`: elections, outages and findings from monitor logs.

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reading;
use monscope_diagnosis::evidence::logs::Window;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::full_reports;

use super::{Args, Format};
use crate::error::{Error, Result};
use crate::evidence::{self, LoadedEvidence};
use crate::input::Paths;
use crate::{output, report};

pub(super) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let LoadedEvidence { input, errors, files_read } =
        evidence::load(&args.inputs, args.zone, Window::default(), Paths::Shown);
    let mut exit_code = ExitCode::SUCCESS;
    for error in &errors {
        exit_code = error.report();
    }
    if files_read == 0 {
        return Ok(exit_code);
    }

    for warning in input.log_warnings(lang) {
        output::warn(warning);
    }
    if input.run.is_empty() && !input.evidence.has_log_messages() {
        return Err(Error::new("monscope did not recognize any monitor log messages in the input"));
    }

    let mut options = Options::new(&input.evidence, lang);
    options.zone = args.zone.unwrap_or_default();
    print_report(&input, &options, args.format)?;
    Ok(exit_code)
}

fn print_report(input: &Reading, options: &Options, format: Format) -> Result<()> {
    let [mut report] = full_reports(input, options, [options.install.method]);
    match format {
        Format::Json => output::check_stdout_write(write_lines(report.log_lines(&input.run, options))),
        Format::Text => {
            report.note_assumed_install(options.lang);
            report::print(&report, options.lang)
        }
    }
}

fn write_lines(lines: impl Iterator<Item = String>) -> io::Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    for line in lines {
        out.write_all(output::escape_lines(&line).as_bytes())?;
    }
    out.flush()
}
