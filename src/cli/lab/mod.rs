//! `monscope lab`: runs a scenario on real monitors, and compares the result with the simulator's.

mod args;
mod ceph;
mod cluster;
mod compare;
mod expect;
mod history;
mod logs;
mod plan;
mod process;
mod relay;
mod report;
mod runner;
#[cfg(test)]
mod tests;

use std::path::Path;
use std::process::ExitCode;

use monscope_core::text::Lang;

use crate::error::{Error, Result};
use crate::progress::Progress;
use crate::site::open::Server;
use crate::workers::{self, INTERRUPTED_EXIT_STATUS, Jobs, WorkerPool};
use crate::{Site, input, output};
pub(crate) use args::Args;
use args::Format;
use ceph::Ceph;
use plan::Plan;
use report::LabReport;

const REPLAY_FILE: &str = "replay.txt";

pub(crate) fn execute(args: &Args, site: Site, lang: Option<Lang>) -> Result<ExitCode> {
    let (document, source) = input::load_document(&args.scenario, lang.unwrap_or_default())?;
    let plan = Plan::new(&document.scenario, &source, &input::label(&args.scenario), args.until)?;
    let ceph = Ceph::find(args.ceph.as_deref())?;

    // Bind the port and check the output folder now, so that neither fails after a run that takes minutes.
    let server = if args.open { Some(Server::bind(site, args.port, args.no_browser)?) } else { None };
    if let Some(folder) = &args.out {
        check_out_folder(folder, &plan)?;
    }
    for note in &plan.notes {
        output::note(note);
    }

    let workers = WorkerPool::start(&Jobs::default())?;
    let report = run_and_compare(&ceph, plan, args.out.as_deref(), &workers);
    let was_interrupted = workers::end_interruptible_work();
    if was_interrupted {
        output::warn("interrupted; all monitors have been stopped");
        return Ok(ExitCode::from(INTERRUPTED_EXIT_STATUS));
    }

    let report = report?;
    for warning in &report.trial.warnings {
        output::warn(warning);
    }
    match args.format {
        Format::Text => report.to_text().print()?,
        Format::Json => output::print_line(report.to_json().to_string())?,
    }

    let replay_text = report.replay_scenario().to_text();
    if let Some(folder) = &args.out {
        output::write_file(&folder.join(REPLAY_FILE), &replay_text)?;
        output::note(format!("saved the logs and `{REPLAY_FILE}` in `{}`", folder.display()));
    }
    if let Some(server) = server {
        return server.show_scenario(REPLAY_FILE, replay_text, lang);
    }
    Ok(if report.passes() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run_and_compare(ceph: &Ceph, plan: Plan, out_dir: Option<&Path>, workers: &WorkerPool) -> Result<LabReport> {
    let trial = runner::run(ceph, &plan, out_dir)?;
    let _progress = Progress::start("Simulating", None);
    workers.run(move || LabReport::new(plan, trial)).ok_or_else(|| Error::new("interrupted"))
}

/// Checks that the output files can be created. Refuses to overwrite a file, which may be a log from an earlier run or
/// from a production cluster.
fn check_out_folder(folder: &Path, plan: &Plan) -> Result<()> {
    let log_names = plan.scenario.monitors.iter().map(|monitor| logs::file_name(&monitor.name));
    for name in log_names.chain([REPLAY_FILE.to_owned()]) {
        let path = folder.join(name);
        if path.symlink_metadata().is_ok() {
            return Err(Error::cannot_write(&path, "the file already exists").help("use a new folder for each run"));
        }
        output::check_writable(&path)?;
    }
    Ok(())
}
