//! Manages a temporary cluster of real monitors: creates their folder, runs their processes and applies actions.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::symlink;
use std::path::{self, Path, PathBuf};
use std::process::ExitStatus;
use std::time::Duration;
use std::{io, thread};

use monscope_core::experiment::real_run::{RealEvent, RealRun};
use monscope_core::mon::{MonId, Options, Span, Time};
use monscope_core::sim::Action;
use monscope_diagnosis::evidence::logs::logged_roles;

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
    pub(crate) clock: Clock,
    pub(crate) warnings: Vec<String>,
}

/// Returns a function that converts an I/O error to the message "cannot {operation}: {error}".
fn io_context(operation: &str) -> impl Fn(io::Error) -> Error {
    move |error| Error::new(format!("cannot {operation}: {error}"))
}

fn links_between(side: &[MonId], other_side: &[MonId]) -> impl Iterator<Item = (MonId, MonId)> {
    side.iter().flat_map(move |mon| other_side.iter().map(move |peer| (*mon, *peer)))
}

/// Creates the file `out_path`, and replaces `log_path` with a link to it.
fn redirect_log(log_path: &Path, out_path: &Path) -> io::Result<()> {
    File::create_new(out_path)?;
    fs::remove_file(log_path)?;
    symlink(path::absolute(out_path)?, log_path)
}

/// Compares two values of an option. Ceph may print a number in another form, such as `5.000000` for `5`.
fn is_same_value(a: &str, b: &str) -> bool {
    a == b || matches!((a.parse::<f64>(), b.parse::<f64>()), (Ok(a), Ok(b)) if a == b)
}

impl<'a> Cluster<'a> {
    /// Creates the monmap and the monitors' stores.
    pub(crate) fn create(ceph: &'a Ceph, plan: &'a Plan) -> Result<Self> {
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
        cluster.create_monmap()?;
        cluster.create_stores()?;
        Ok(cluster)
    }

    fn create_monmap(&mut self) -> Result<()> {
        let mut args = ["monmap", "--create", "--fsid", &self.fsid].map(str::to_owned).to_vec();
        for endpoint in &self.relay.endpoints[..self.plan.scenario.monmap_size()] {
            let name = self.plan.name(endpoint.mon).to_owned();
            args.extend(["--addv".to_owned(), name, format!("[v2:{}]", endpoint.public_addr)]);
        }

        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        self.run_tool(&self.ceph.monmaptool, &args)?;
        Ok(())
    }

    fn create_stores(&mut self) -> Result<()> {
        for monitor in &self.plan.scenario.monitors {
            let args = ["-i", &monitor.name, "--mkfs", "--monmap", "monmap", "--keyring", "keyring"];
            self.run_tool(&self.ceph.ceph_mon, &args)?;
        }
        Ok(())
    }

    fn read_version(&mut self) -> Result<String> {
        let output = self.run_tool(&self.ceph.ceph_mon, &["--version"])?;
        let (_, rest) = output.split_once("ceph version ").unwrap_or_default();
        let version_chars = rest.chars().take_while(|c| c.is_ascii_alphanumeric() || ".-+~_".contains(*c));
        let version: String = version_chars.take(MAX_VERSION_CHARS).collect();

        if version.is_empty() {
            return Err(Error::new(format!("`{} --version` printed no Ceph version", self.ceph.ceph_mon.display())));
        }
        Ok(version)
    }

    /// Verifies that Ceph uses each option, because it silently ignores unknown options and invalid values.
    fn check_settings(&mut self) -> Result<()> {
        for (name, value) in ceph::non_default_settings(self.plan, self.plan.scenario.options) {
            let message = format!("Ceph {} does not accept `option {name} {value}`", self.action_record.version);
            let output = self.run_tool(&self.ceph.ceph_mon, &["--show-config-value", name]);
            let output = output.map_err(|error| Error::new(&message).help(error.to_string()))?;

            let actual_value = output.lines().last().unwrap_or_default();
            if !is_same_value(actual_value, &value) {
                return Err(Error::new(format!("{message}; it would use {actual_value}")));
            }
        }
        Ok(())
    }

    /// Stops all monitors, and resets the clock and the logs. Logs are written directly to `out_dir`, if given, so that
    /// they survive an aborted run.
    pub(crate) fn reset(&mut self, options: Options, out_dir: Option<&Path>) -> Result<()> {
        self.processes.clear();
        self.action_record.events.clear();

        let config = ceph::format_config(self.plan, options, &self.fsid, &self.relay.endpoints);
        output::write_file(&self.folder.path().join("ceph.conf"), config)?;

        for monitor in &self.plan.scenario.monitors {
            let log_name = logs::file_name(&monitor.name);
            let log_path = self.folder.path().join(&log_name);
            output::write_file(&log_path, "")?;
            if let Some(out_dir) = out_dir {
                let out_path = out_dir.join(&log_name);
                redirect_log(&log_path, &out_path).map_err(|error| Error::cannot_write(&out_path, error))?;
            }
        }

        self.clock = Clock::start();
        Ok(())
    }

    /// Starts one of Ceph's programs, with its output in the file `{label}.out`.
    fn spawn(&self, program: &Path, args: &[&str], label: &str) -> Result<Process> {
        let operation = format!("start `{}`", program.display());
        let stderr = File::create(self.output_path(label)).map_err(io_context(&operation))?;
        let stdout = stderr.try_clone().map_err(io_context(&operation))?;

        let mut command = ceph::isolated_command(program, self.folder.path());
        command.args(args).stdout(stdout).stderr(stderr);
        Process::spawn(&mut command).map_err(io_context(&operation))
    }

    fn output_path(&self, label: &str) -> PathBuf {
        self.folder.path().join(format!("{label}.out"))
    }

    fn read_output(&self, label: &str) -> String {
        let bytes = fs::read(self.output_path(label)).unwrap_or_default();
        String::from_utf8_lossy_owned(bytes)
    }

    /// Builds an error that quotes the start of a program's output, where a crash report names the cause.
    fn error_with_output(&self, message: String, label: &str) -> Error {
        Error::new(message).with_output(self.read_output(label).lines().take(MAX_QUOTED_LINES))
    }

    /// Runs a Ceph program to completion and returns its output.
    fn run_tool(&mut self, program: &Path, args: &[&str]) -> Result<String> {
        let mut process = self.spawn(program, args, "tool")?;
        let mut status = None;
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
    pub(crate) fn wait_until(
        &mut self,
        deadline: Time,
        mut is_done: impl FnMut(&Self) -> Result<bool>,
    ) -> Result<bool> {
        while !workers::is_interrupted() {
            if let Some((mon, status)) = self.find_exited_monitor() {
                self.kill(mon);
                let name = format!("mon.{}", self.plan.name(mon));
                return Err(self.error_with_output(format!("{name} exited unexpectedly ({status})"), &name));
            }
            if is_done(self)? {
                return Ok(true);
            }

            let time_left = deadline.since(self.clock.now());
            if time_left == Span::ZERO {
                return Ok(false);
            }
            thread::sleep(Duration::from_micros(time_left.min(POLL_INTERVAL).as_micros()));
        }
        Err(Error::new("interrupted"))
    }

    fn find_exited_monitor(&mut self) -> Option<(MonId, ExitStatus)> {
        for (mon, process) in &mut self.processes {
            if let Ok(Some(status)) = process.exit_status() {
                return Some((*mon, status));
            }
        }
        None
    }

    /// Returns the events of the run so far. Reads them from the logs, because polling `mon_status` would cause Paxos
    /// commits and so disturb the run.
    pub(crate) fn observe(&self) -> Result<RealRun> {
        let action_record = RealRun { end: self.clock.now(), ..self.action_record.clone() };
        let monitors = &self.plan.scenario.monitors;
        let logs = monitors.iter().map(|monitor| self.read_log(&monitor.name)).collect::<Result<Vec<_>>>()?;
        logs::merge_events(action_record, self.plan, &logs, self.clock.wall_clock_start)
    }

    fn read_log(&self, name: &str) -> Result<Vec<u8>> {
        fs::read(self.folder.path().join(logs::file_name(name))).map_err(io_context("read a monitor's log"))
    }

    /// Applies a scenario action. As in the simulator, an inapplicable action (such as killing a stopped monitor) has
    /// no effect.
    pub(crate) fn apply(&mut self, action: &Action) -> Result<()> {
        match action {
            Action::Boot(mons) => self.start_all(mons)?,
            Action::Kill(mons) => self.kill_all(mons),
            Action::Restart(mons) => {
                self.kill_all(mons);
                self.start_all(mons)?;
            }
            Action::Pause(mons) | Action::Resume(mons) => {
                let is_paused = matches!(action, Action::Pause(_));
                for mon in mons {
                    self.set_paused(*mon, is_paused)?;
                }
            }
            Action::QuorumExit(mon) => self.send_admin_command(*mon, "quorum exit", RealEvent::QuorumExit)?,
            Action::QuorumEnter(mon) => self.send_admin_command(*mon, "quorum enter", RealEvent::QuorumEnter)?,
            Action::Cut { from, to, .. } => self.cut_links(&[*from], &[*to]),
            Action::Partition { groups, .. } => {
                for (index, group) in groups.iter().enumerate() {
                    let earlier_groups = groups[..index].concat();
                    self.cut_links(&earlier_groups, group);
                }
            }
            Action::Heal(Some(link)) => self.heal_links(&[link.from], &[link.to]),
            Action::Heal(None) => {
                let all_mons = self.plan.scenario.by_rank();
                self.heal_links(&all_mons, &all_mons);
            }
            _ => return Err(Error::new(format!("cannot apply `{}`", self.plan.scenario.action_text(action)))),
        }
        Ok(())
    }

    fn record(&mut self, mon: MonId, event: RealEvent) {
        self.action_record.events.push((self.clock.now(), mon, event));
    }

    fn start_all(&mut self, mons: &[MonId]) -> Result<()> {
        for mon in mons {
            self.start(*mon)?;
        }
        Ok(())
    }

    fn start(&mut self, mon: MonId) -> Result<()> {
        if self.processes.contains_key(&mon) {
            return Ok(());
        }

        self.record(mon, RealEvent::Start);
        let name = self.plan.name(mon);
        let process = self.spawn(&self.ceph.ceph_mon, &["-i", name, "-f"], &format!("mon.{name}"))?;
        self.processes.insert(mon, process);
        Ok(())
    }

    fn kill_all(&mut self, mons: &[MonId]) {
        for mon in mons {
            self.kill(*mon);
        }
    }

    fn kill(&mut self, mon: MonId) {
        if let Some(process) = self.processes.remove(&mon) {
            // Dropping the process kills it, and waits for it to exit.
            drop(process);
            self.record(mon, RealEvent::Stop);
        }
    }

    /// Waits for a starting monitor to log its first state, and returns whether it is running. The wait is needed
    /// because scenarios assume that monitors start instantly.
    fn wait_for_start(&mut self, mon: MonId) -> Result<bool> {
        let is_running = self.processes.get(&mon).is_some_and(|process| !process.is_paused);
        if !is_running {
            return Ok(false);
        }

        let started_at = self.clock.wall_clock_start.plus(self.last_start_time(mon).as_micros() as i64);
        self.wait_until(self.clock.now() + STARTUP_TIMEOUT, |cluster| {
            let log = cluster.read_log(cluster.plan.name(mon))?;
            Ok(logged_roles(&log).iter().any(|(time, _)| *time > started_at))
        })
    }

    fn last_start_time(&self, mon: MonId) -> Time {
        let mut events = self.action_record.events.iter();
        let last_start = events.rfind(|(_, event_mon, event)| *event_mon == mon && *event == RealEvent::Start);
        last_start.map_or(Time::ZERO, |(time, ..)| *time)
    }

    fn set_paused(&mut self, mon: MonId, is_paused: bool) -> Result<()> {
        self.wait_for_start(mon)?;
        if let Some(process) = self.processes.get_mut(&mon)
            && process.is_paused != is_paused
        {
            process.set_paused(is_paused).map_err(io_context("signal a monitor"))?;
            self.record(mon, if is_paused { RealEvent::Pause } else { RealEvent::Resume });
        }
        Ok(())
    }

    fn send_admin_command(&mut self, mon: MonId, command: &'static str, event: RealEvent) -> Result<()> {
        let operation = format!("send `{command}` to mon.{}", self.plan.name(mon));
        let is_running = self.wait_for_start(mon)?;
        if !is_running {
            self.warnings.push(format!("did not {operation}, because it was down or paused"));
            return Ok(());
        }

        self.record(mon, event);
        ceph::send_admin_command(self.folder.path(), mon, command).map_err(io_context(&operation))
    }

    fn cut_links(&mut self, side: &[MonId], other_side: &[MonId]) {
        for (mon, peer) in links_between(side, other_side) {
            let has_changed = self.relay.set_cut(mon, peer, true);
            if has_changed {
                self.record(mon, RealEvent::Cut(peer));
            }
        }
    }

    fn heal_links(&mut self, side: &[MonId], other_side: &[MonId]) {
        for (mon, peer) in links_between(side, other_side) {
            let has_changed = self.relay.set_cut(mon, peer, false);
            if has_changed {
                self.record(mon, RealEvent::Heal(peer));
            }
        }
    }
}
