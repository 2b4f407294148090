//! Child processes and a temporary folder that are cleaned up when monscope exits, even if it is killed.
//!
//! Each has a watchdog: a shell that blocks reading a pipe from monscope, and cleans up when the pipe closes. Unlike
//! `PR_SET_PDEATHSIG`, a watchdog needs no unsafe code, and also kills the children of a wrapper script.

use std::ffi::OsStr;
use std::fs::Permissions;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};

use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use tempfile::TempDir;

/// The watchdog script that kills its process group. Ignores SIGHUP, which the kernel sends to a group with a paused
/// member when its parent dies.
const KILL_GROUP_SCRIPT: &str = "trap '' HUP INT TERM; read _; kill -KILL 0";
/// The watchdog script that removes a folder, after a delay that lets the monitors exit.
const REMOVE_FOLDER_SCRIPT: &str = r#"trap '' HUP INT TERM; read _; sleep 1; rm -rf -- "$1""#;

/// A shell that leads its own process group. Dropping it kills the group.
struct Watchdog(Child);

impl Watchdog {
    fn start(script: &'static str, argument: Option<&OsStr>) -> io::Result<Self> {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", script, "watchdog"]).args(argument).env_clear().current_dir("/").process_group(0);
        command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().map(Self)
    }

    fn pid(&self) -> Pid {
        Pid::from_child(&self.0)
    }
}

impl Drop for Watchdog {
    fn drop(&mut self) {
        let _ = kill_process_group(self.pid(), Signal::KILL);
        let _ = self.0.wait();
    }
}

/// A child process that is killed with SIGKILL and reaped on drop.
pub(super) struct Process {
    child: Child,
    watchdog: Watchdog,
    pub(crate) is_paused: bool,
}

impl Process {
    pub(crate) fn spawn(command: &mut Command) -> io::Result<Self> {
        let watchdog = Watchdog::start(KILL_GROUP_SCRIPT, None)?;
        let child = command.stdin(Stdio::null()).process_group(watchdog.pid().as_raw_pid()).spawn()?;
        Ok(Self { child, watchdog, is_paused: false })
    }

    pub(crate) fn set_paused(&mut self, is_paused: bool) -> io::Result<()> {
        let signal = if is_paused { Signal::STOP } else { Signal::CONT };
        kill_process_group(self.watchdog.pid(), signal)?;
        self.is_paused = is_paused;

        // Keep the watchdog running, so that it can still clean up while the rest of its group is paused.
        kill_process(self.watchdog.pid(), Signal::CONT)?;
        Ok(())
    }

    pub(crate) fn exit_status(&mut self) -> io::Result<Option<ExitStatus>> {
        self.child.try_wait()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = kill_process_group(self.watchdog.pid(), Signal::KILL);
        // Also kill the child directly, in case it is a wrapper script that has left the process group.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A temporary folder that only this user can open.
pub(super) struct TempFolder {
    dir: TempDir,
    _watchdog: Watchdog,
}

impl TempFolder {
    pub(crate) fn create() -> io::Result<Self> {
        let dir =
            tempfile::Builder::new().prefix("monscope-lab-").permissions(Permissions::from_mode(0o700)).tempdir()?;
        let watchdog = Watchdog::start(REMOVE_FOLDER_SCRIPT, Some(dir.path().as_os_str()))?;
        Ok(Self { dir, _watchdog: watchdog })
    }

    pub(crate) fn path(&self) -> &Path {
        self.dir.path()
    }
}
