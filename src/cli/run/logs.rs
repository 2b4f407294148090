//! `monscope run --log`: elections, outages and findings from monitor logs.

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use monscope_core::diagnosis::{self, Options};
use monscope_core::input::{Input, Window};
use monscope_core::internal::log_warnings;
use monscope_core::logs::json_lines;
use monscope_core::text::Lang;

use super::{Args, Format};
use crate::error::{Error, Result};
use crate::evidence::{self, Loaded};
use crate::output::{self, PLAIN, Report};

pub(super) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let zone = args.zone.unwrap_or_default();
    let Loaded { input, errors, files_read } = evidence::load(&args.inputs, zone, Window::default());
    let status = errors.iter().fold(ExitCode::SUCCESS, |_, error| error.report());
    if files_read == 0 {
        return Ok(status);
    }
    log_warnings(&input, lang).iter().for_each(output::warn);
    if input.run.is_empty() && !input.evidence.has_log_messages() {
        return Err(Error::new("the input contains no monitor log messages"));
    }
    let mut options = Options::new(&input.evidence, lang);
    options.zone = zone;
    print(&input, &options, args.format).map(|()| status)
}

fn print(input: &Input, options: &Options, format: Format) -> Result<()> {
    let findings = diagnosis::diagnose(&input.evidence, options).log_findings(&input.run, options);
    match format {
        Format::Json => {
            let mut out = BufWriter::new(io::stdout().lock());
            let findings = findings.iter().map(json_lines::finding);
            let mut lines = json_lines::with_findings(&input.run, findings);
            let written = lines.try_for_each(|line| out.write_all(output::escape_lines(&line).as_bytes()));
            output::check(written.and_then(|()| out.flush()))
        }
        Format::Text => {
            let mut report = Report::default();
            findings.iter().for_each(|finding| _ = report.line(PLAIN, &finding.text));
            report.print()
        }
    }
}
