//! A mock machine: a folder with the stand-in tools, and a `PATH` that has little else.

use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use tempfile::TempDir;

const REPOSITORY: &str = env!("CARGO_MANIFEST_DIR");

/// The real tools that the scripts may use. macOS has all of these, but neither `timeout` nor `flock`.
const BASE_TOOLS: &str = "bash cat chmod cmp cp cut dirname env grep ln mkdir mv rm sed sleep tail touch tr";

pub(crate) fn find_real_tool(tool: &str) -> Option<PathBuf> {
    let search_path = env::var_os("PATH").expect("PATH is set");
    env::split_paths(&search_path).map(|folder| folder.join(tool)).find(|path| path.is_file())
}

pub(crate) struct Machine {
    root: TempDir,
    variables: Vec<(&'static str, &'static str)>,
}

impl Machine {
    /// Creates a machine without a package manager or a compiler.
    pub(crate) fn bare() -> Self {
        let root = tempfile::Builder::new().prefix("mock machine").tempdir().expect("a temporary folder");
        let machine = Self { root, variables: Vec::new() };
        for tool in BASE_TOOLS.split(' ') {
            symlink(find_real_tool(tool).expect(tool), machine.path(&format!("bin/{tool}"))).expect("a link");
        }
        // Bash 3.2 lacks these builtins.
        machine.write("bash-env", "enable -n mapfile readarray 2>/dev/null || true");
        machine.with_tools("id")
    }

    pub(crate) fn macos() -> Self {
        Self::bare().with_tools("cc sudo")
    }

    /// Creates a Linux machine with a C compiler, and without `sudo`.
    pub(crate) fn linux(id: &str) -> Self {
        let machine = Self::bare().with_tools(if id == "fedora" { "cc" } else { "cc apt-get dpkg" });
        machine.write("etc/os-release", &format!("ID={id}\n"));
        machine
    }

    pub(crate) fn with_program(self, path: &str) -> Self {
        symlink(Path::new(REPOSITORY).join("tests/setup/stand-in"), self.path(path)).expect("a link");
        self
    }

    pub(crate) fn with_tools(self, tools: &str) -> Self {
        tools.split(' ').fold(self, |machine, tool| machine.with_program(&format!("usr/bin/{tool}")))
    }

    /// Adds a toolchain without the wasm target.
    pub(crate) fn with_rustup(self) -> Self {
        self.with_program(".cargo/bin/rustup").with_program(".cargo/bin/rustc").with_program(".cargo/bin/cargo")
    }

    pub(crate) fn with_env(mut self, name: &'static str, value: &'static str) -> Self {
        self.variables.push((name, value));
        self
    }

    /// Returns a path on the machine, and creates its parent folder.
    pub(crate) fn path(&self, relative: &str) -> PathBuf {
        let path = self.root.path().join(relative);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a folder");
        path
    }

    pub(crate) fn write(&self, path: &str, text: &str) {
        fs::write(self.path(path), text).expect("a file");
    }

    /// Runs a shell command in the repository, asserts that it succeeds, and returns its output.
    #[track_caller]
    pub(crate) fn run(&self, command: &str) -> String {
        self.execute(command, true)
    }

    #[track_caller]
    pub(crate) fn assert_fails(&self, command: &str, messages: &[&str]) {
        let output = self.execute(command, false);
        assert!(messages.iter().all(|message| output.contains(message)), "expected {messages:?} in:\n{output}");
    }

    /// Returns the arguments of each call to `tool` during the last command.
    pub(crate) fn calls(&self, tool: &str) -> Vec<String> {
        let calls = fs::read_to_string(self.path("calls")).expect("a command has run");
        calls.lines().filter_map(|line| line.strip_prefix(tool)?.strip_prefix(' ')).map(str::to_owned).collect()
    }

    #[track_caller]
    pub(crate) fn assert_system_untouched(&self) {
        assert_eq!([self.calls("sudo"), self.calls("apt-get")].concat(), [""; 0]);
    }

    #[track_caller]
    fn execute(&self, command: &str, should_succeed: bool) -> String {
        self.write("calls", "");
        let search_path = env::join_paths([".cargo/bin", "usr/bin", "bin"].map(|folder| self.path(folder)));
        let output = Command::new(self.path("bin/bash"))
            .args(["-c", command])
            .current_dir(REPOSITORY)
            .env_clear()
            .env("PATH", search_path.expect("valid folders"))
            .env("BASH_ENV", self.path("bash-env"))
            .env("HOME", self.root.path())
            .env("MONSCOPE_SYSTEM_ROOT", self.root.path())
            .envs(self.variables.iter().copied())
            .output()
            .expect("Bash starts");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.success(), should_succeed, "{command}:\n{text}");
        text
    }
}
