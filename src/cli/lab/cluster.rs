//! Manages a temporary cluster of real monitors: creates their folder, runs their processes and applies actions.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::symlink;
use std::path::{self, Path};
use std::time::Duration;
use std::{io, thread};

use monscope_core::internal::{RealEvent, RealRun, logged_roles};
use monscope_core::mon::{MonId, Options, Span, Time};
use monscope_core::scenario::Action;

use super::ceph::{self, Ceph};
use super::logs::{self, Clock};
use super::plan::Plan;
use super::process::{Process, TempFolder};
use super::relay::Relay;
use crate::error::{Error, Result};
use crate::site::open::random_token;
use crate::{output, workers};

const POLL_INTERVAL: Span = Span::from_ms(50);
pub(super) const STARTUP_TIMEOUT: Span = Span::from_secs(60);
/// The maximum number of lines of a program's output to include in an error.
const MAX_QUOTED_LINES: usize = 4;
const MAX_VERSION_CHARS: usize = 64;

/// A cluster of real monitors. Fields drop in order, so the monitors stop before their folder is removed.
pub(super) struct Cluster<'a> {
    processes: BTreeMap<MonId, Process>,
    relay: Relay,
    folder: TempFolder,
    ceph: &'a Ceph,
    plan: &'a Plan,
    fsid: String,
    /// A record of the actions applied so far. `observe` merges a copy of it with the events in the monitors' logs.
    action_record: RealRun,
    pub clock: Clock,
    pub warnings: Vec<String>,
}

/// Returns a function that converts an I/O error to the message "cannot {operation}: {error}".
fn io_context(operation: &str) -> impl Fn(io::Error) -> Error {
    move |error| Error::new(format!("cannot {operation}: {error}"))
}

impl<'a> Cluster<'a> {
    /// Creates the monmap and the monitors' stores.
    pub fn create(ceph: &'a Ceph, plan: &'a Plan) -> Result<Self> {
        let mut cluster = Self {
            processes: BTreeMap::new(),
            relay: Relay::start(&plan.scenario.by_rank()).map_err(io_context("listen on the loopback interface"))?,
            folder: TempFolder::create().map_err(io_context("create a temporary folder"))?,
            ceph,
            plan,
            fsid: ceph::format_fsid(&random_token()?),
            action_record: RealRun::default(),
            clock: Clock::start(),
            warnings: Vec::new(),
        };
        output::write_file(&cluster.folder.path().join("keyring"), ceph::format_keyring(&random_token()?))?;
        cluster.reset(plan.scenario.options, None)?;
        cluster.action_record.version = cluster.read_version()?;
        cluster.check_settings()?;
        let mut args = ["monmap", "--create", "--fsid", &cluster.fsid].map(str::to_owned).to_vec();
        for endpoint in &cluster.relay.endpoints[..plan.scenario.seats()] {
            args.extend([
                "--addv".to_owned(),
                plan.name(endpoint.mon).to_owned(),
                format!("[v2:{}]", endpoint.public_addr),
            ]);
        }
        cluster.run_tool(&ceph.monmaptool, &Vec::from_iter(args.iter().map(String::as_str)))?;
        for monitor in &plan.scenario.monitors {
            cluster.run_tool(
                &ceph.ceph_mon,
                &["-i", &monitor.name, "--mkfs", "--monmap", "monmap", "--keyring", "keyring"],
            )?;
        }
        Ok(cluster)
    }

    fn read_version(&mut self) -> Result<String> {
        let output = self.run_tool(&self.ceph.ceph_mon, &["--version"])?;
        let (_, rest) = output.split_once("ceph version ").unwrap_or_default();
        let version_chars = rest.chars().take_while(|c| c.is_ascii_alphanumeric() || ".-+~_".contains(*c));
        Some(String::from_iter(version_chars.take(MAX_VERSION_CHARS)))
            .filter(|version| !version.is_empty())
            .ok_or_else(|| Error::new(format!("`{} --version` printed no Ceph version", self.ceph.ceph_mon.display())))
    }

    /// Verifies that Ceph uses each option, because it silently ignores unknown options and invalid values.
    fn check_settings(&mut self) -> Result<()> {
        for (name, value) in ceph::non_default_settings(self.plan, self.plan.scenario.options) {
            let message = format!("Ceph {} does not accept `option {name} {value}`", self.action_record.version);
            let output = self.run_tool(&self.ceph.ceph_mon, &["--show-config-value", name]);
            let output = output.map_err(|error| Error::new(&message).help(error.to_string()))?;
            let actual_value = output.lines().last().unwrap_or_default();
            if actual_value != value
                && !actual_value.parse::<f64>().is_ok_and(|actual_value| value.parse() == Ok(actual_value))
            {
                return Err(Error::new(format!("{message}; it would use {actual_value}")));
            }
        }
        Ok(())
    }

    /// Stops all monitors, and resets the clock and the logs. Logs are written directly to `out_dir`, if given, so that
    /// they survive an aborted run.
    pub fn reset(&mut self, options: Options, out_dir: Option<&Path>) -> Result<()> {
        self.processes.clear();
        self.action_record.events.clear();
        let config = ceph::format_config(self.plan, options, &self.fsid, &self.relay.endpoints);
        output::write_file(&self.folder.path().join("ceph.conf"), config)?;
        for log_name in self.plan.scenario.monitors.iter().map(|monitor| logs::file_name(&monitor.name)) {
            let log_path = self.folder.path().join(&log_name);
            output::write_file(&log_path, "")?;
            if let Some(out_path) = out_dir.map(|folder| folder.join(&log_name)) {
                let create_result = File::create_new(&out_path).and_then(|_| fs::remove_file(&log_path));
                create_result
                    .and_then(|()| symlink(path::absolute(&out_path)?, &log_path))
                    .map_err(|error| Error::cannot_write(&out_path, error))?;
            }
        }
        self.clock = Clock::start();
        Ok(())
    }

    /// Starts one of Ceph's programs, with its output in the file `{label}.out`.
    fn spawn(&self, program: &Path, args: &[&str], label: &str) -> Result<Process> {
        let spawn_result = File::create(self.folder.path().join(format!("{label}.out"))).and_then(|file| {
            Process::spawn(
                ceph::isolated_command(program, self.folder.path()).args(args).stdout(file.try_clone()?).stderr(file),
            )
        });
        spawn_result.map_err(io_context(&format!("start `{}`", program.display())))
    }

    fn read_output(&self, label: &str) -> String {
        let bytes = fs::read(self.folder.path().join(format!("{label}.out"))).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Builds an error that quotes the start of a program's output, where a crash report names the cause.
    fn error_with_output(&self, message: String, label: &str) -> Error {
        Error::new(message).with_output(self.read_output(label).lines().take(MAX_QUOTED_LINES))
    }

    /// Runs a Ceph program to completion and returns its output.
    fn run_tool(&mut self, program: &Path, args: &[&str]) -> Result<String> {
        let (mut process, mut status) = (self.spawn(program, args, "tool")?, None);
        self.wait_until(self.clock.now() + STARTUP_TIMEOUT, |_| {
            status = process.exit_status().map_err(io_context("wait for a child process"))?;
            Ok(status.is_some())
        })?;
        let reason = match status {
            Some(status) if status.success() => return Ok(self.read_output("tool")),
            Some(status) => status.to_string(),
            None => "timed out".to_owned(),
        };
        Err(self.error_with_output(format!("`{} {}` failed ({reason})", program.display(), args.join(" ")), "tool"))
    }

    /// Polls until `is_done` returns true or the deadline passes, and returns its last result. Fails after Ctrl-C, or
    /// if a monitor exits.
    pub fn wait_until(&mut self, deadline: Time, mut is_done: impl FnMut(&Self) -> Result<bool>) -> Result<bool> {
        while !workers::is_interrupted() {
            let exited_monitor =
                self.processes.iter_mut().find_map(|(mon, process)| Some((*mon, process.exit_status().ok()??)));
            if let Some((mon, status)) = exited_monitor {
                self.kill(mon);
                let name = format!("mon.{}", self.plan.name(mon));
                return Err(self.error_with_output(format!("{name} exited unexpectedly ({status})"), &name));
            }
            let (is_done, time_left) = (is_done(self)?, deadline.since(self.clock.now()));
            if is_done || time_left == Span::ZERO {
                return Ok(is_done);
            }
            thread::sleep(Duration::from_micros(time_left.min(POLL_INTERVAL).0));
        }
        Err(Error::new("interrupted"))
    }

    /// Returns the events of the run so far. Reads them from the logs, because polling `mon_status` would cause Paxos
    /// commits and so disturb the run.
    pub fn observe(&self) -> Result<RealRun> {
        let action_record = RealRun { end: self.clock.now(), ..self.action_record.clone() };
        let logs: Result<Vec<_>> =
            self.plan.scenario.monitors.iter().map(|monitor| self.read_log(&monitor.name)).collect();
        logs::merge_events(action_record, self.plan, &logs?, self.clock.wall_clock_start)
    }

    fn read_log(&self, name: &str) -> Result<Vec<u8>> {
        fs::read(self.folder.path().join(logs::file_name(name))).map_err(io_context("read a monitor's log"))
    }

    /// Applies a scenario action. As in the simulator, an inapplicable action (such as killing a stopped monitor) has
    /// no effect.
    pub fn apply(&mut self, action: &Action) -> Result<()> {
        let all_mons = self.plan.scenario.by_rank();
        match action {
            Action::Boot(mons) => mons.iter().try_for_each(|mon| self.start(*mon))?,
            Action::Kill(mons) => mons.iter().for_each(|mon| self.kill(*mon)),
            Action::Restart(mons) => {
                mons.iter().for_each(|mon| self.kill(*mon));
                mons.iter().try_for_each(|mon| self.start(*mon))?;
            }
            Action::Pause(mons) => mons.iter().try_for_each(|mon| self.set_paused(*mon, true))?,
            Action::Resume(mons) => mons.iter().try_for_each(|mon| self.set_paused(*mon, false))?,
            Action::QuorumExit(mon) => self.send_admin_command(*mon, "quorum exit", RealEvent::QuorumExit)?,
            Action::QuorumEnter(mon) => self.send_admin_command(*mon, "quorum enter", RealEvent::QuorumEnter)?,
            Action::Cut { from, to, .. } => self.set_links_cut(&[*from], &[*to], true),
            Action::Partition { groups, .. } => {
                (1..groups.len()).for_each(|index| self.set_links_cut(&groups[..index].concat(), &groups[index], true));
            }
            Action::Heal(Some(link)) => self.set_links_cut(&[link.from], &[link.to], false),
            Action::Heal(None) => self.set_links_cut(&all_mons, &all_mons, false),
            _ => return Err(Error::new(format!("cannot apply `{}`", self.plan.scenario.action_words(action)))),
        }
        Ok(())
    }

    fn record(&mut self, mon: MonId, event: RealEvent) {
        self.action_record.events.push((self.clock.now(), mon, event));
    }

    fn start(&mut self, mon: MonId) -> Result<()> {
        if !self.processes.contains_key(&mon) {
            self.record(mon, RealEvent::Start);
            let name = self.plan.name(mon);
            self.processes.insert(mon, self.spawn(&self.ceph.ceph_mon, &["-i", name, "-f"], &format!("mon.{name}"))?);
        }
        Ok(())
    }

    fn kill(&mut self, mon: MonId) {
        if let Some(process) = self.processes.remove(&mon) {
            drop(process);
            self.record(mon, RealEvent::Stop);
        }
    }

    /// Waits for a starting monitor to log its first state, and returns whether it is running. The wait is needed
    /// because scenarios assume that monitors start instantly.
    fn wait_for_start(&mut self, mon: MonId) -> Result<bool> {
        let start_event = self
            .action_record
            .events
            .iter()
            .rfind(|(_, event_mon, event)| *event_mon == mon && *event == RealEvent::Start);
        let started_at = self.clock.wall_clock_start.plus(start_event.map_or(0, |(time, ..)| time.0 as i64));
        let has_started = |cluster: &Self| {
            Ok(logged_roles(&cluster.read_log(cluster.plan.name(mon))?).iter().any(|(time, _)| *time > started_at))
        };
        Ok(self.processes.get(&mon).is_some_and(|process| !process.is_paused)
            && self.wait_until(self.clock.now() + STARTUP_TIMEOUT, has_started)?)
    }

    fn set_paused(&mut self, mon: MonId, is_paused: bool) -> Result<()> {
        self.wait_for_start(mon)?;
        if let Some(process) = self.processes.get_mut(&mon).filter(|process| process.is_paused != is_paused) {
            process.set_paused(is_paused).map_err(io_context("signal a monitor"))?;
            self.record(mon, if is_paused { RealEvent::Pause } else { RealEvent::Resume });
        }
        Ok(())
    }

    fn send_admin_command(&mut self, mon: MonId, command: &'static str, event: RealEvent) -> Result<()> {
        let operation = format!("send `{command}` to mon.{}", self.plan.name(mon));
        if !self.wait_for_start(mon)? {
            self.warnings.push(format!("did not {operation}, because it was down or paused"));
            return Ok(());
        }
        self.record(mon, event);
        ceph::send_admin_command(self.folder.path(), mon, command).map_err(io_context(&operation))
    }

    fn set_links_cut(&mut self, side: &[MonId], other_side: &[MonId], is_cut: bool) {
        for (&mon, &peer) in side.iter().flat_map(|mon| other_side.iter().map(move |peer| (mon, peer))) {
            if self.relay.set_cut(mon, peer, is_cut) {
                self.record(mon, if is_cut { RealEvent::Cut(peer) } else { RealEvent::Heal(peer) });
            }
        }
    }
}
