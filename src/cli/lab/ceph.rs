//! Locates Ceph's executables, generates their configuration, and sends admin socket commands.

use std::io::{self, Read, Write};
use std::os::fd::AsRawFd;
use std::os::unix::net::UnixStream;
use std::path::{self, Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use std::{env, fs};

use monscope_core::mon::release::options::{OPTIONS, OptionInfo, Unit};
use monscope_core::mon::{MonId, Options, Rank, RankSet};

use super::plan::Plan;
use super::relay::Endpoint;
use crate::error::{Error, Result};

const ADMIN_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_REPLY_BYTES: u32 = 4_096;

/// The `ceph.conf` settings shared by all runs. None affects elections. Paths are relative to the lab's folder.
const FIXED_SETTINGS: &str = "\
run_dir = .
crash_dir = .
keyring = keyring
mon_data = $name.store
log_file = ceph-$name.log
log_coarse_timestamps = false
mon_cluster_log_to_file = false
debug_mon = 10
debug_rocksdb = 1
mon_data_avail_warn = 1
mon_data_avail_crit = 0
auth_allow_insecure_global_id_reclaim = false
osd_erasure_code_plugins = \"\"
ms_bind_before_connect = true
ms_bind_msgr1 = false
";

/// The paths of the installed Ceph executables.
pub(super) struct Ceph {
    pub(crate) ceph_mon: PathBuf,
    pub(crate) monmaptool: PathBuf,
}

impl Ceph {
    pub(crate) fn find(folder: Option<&Path>) -> Result<Self> {
        let (search_dirs, search_label) = match folder {
            Some(folder) => (vec![folder.to_owned(), folder.join("bin")], format!("`{}`", folder.display())),
            None => (env::var_os("PATH").iter().flat_map(env::split_paths).collect(), "PATH".to_owned()),
        };
        Ok(Self {
            ceph_mon: find_program("ceph-mon", &search_dirs, &search_label)?,
            monmaptool: find_program("monmaptool", &search_dirs, &search_label)?,
        })
    }
}

fn find_program(name: &str, search_dirs: &[PathBuf], search_label: &str) -> Result<PathBuf> {
    let mut candidates = search_dirs.iter().filter_map(|folder| path::absolute(folder.join(name)).ok());
    candidates.find(|path| path.is_file()).ok_or_else(|| {
        Error::new(format!("cannot find `{name}` in {search_label}"))
            .help("install the packages ceph-mon and ceph-base; on Debian: `apt install ceph-mon ceph-base`")
            .help("for your own build, pass the folder that has `ceph-mon` and `monmaptool` with `--ceph`")
    })
}

/// Builds a command for a Ceph program that reads only the configuration in `folder`.
pub(super) fn isolated_command(program: &Path, folder: &Path) -> Command {
    let mut command = Command::new(program);
    command.current_dir(folder).arg("--conf").arg("ceph.conf");

    // Clear Ceph's environment variables, except `CEPH_LIB`, which only locates a development build's plugins.
    for (name, _) in env::vars_os() {
        if name.to_string_lossy().starts_with("CEPH_") && name != "CEPH_LIB" {
            command.env_remove(name);
        }
    }
    command
}

/// Returns the name and value of each non-default option, in `ceph.conf` syntax.
pub(super) fn non_default_settings(plan: &Plan, options: Options) -> Vec<(&'static str, String)> {
    let options = Options { mon_election_default_strategy: plan.scenario.strategy as u64, ..options };
    let defaults = Options::default();
    OPTIONS
        .iter()
        .filter(|option| option.get(&options) != option.get(&defaults))
        .map(|option| (option.name, format_value(option, &options, plan)))
        .collect()
}

fn format_value(option: &OptionInfo, options: &Options, plan: &Plan) -> String {
    let value = option.get(options);
    match option.unit {
        Unit::Seconds | Unit::Margin => (value as f64 / 1e6).to_string(),
        Unit::Factor => (value as f64 / 1e3).to_string(),
        Unit::Count | Unit::Strategy => value.to_string(),
        Unit::Flag => (value != 0).to_string(),
        Unit::Names => {
            // Each bit is the index of a monitor in the scenario.
            let names: Vec<&str> = RankSet(value).iter().map(|Rank(index)| plan.name(MonId(index))).collect();
            names.join(",")
        }
    }
}

pub(super) fn format_config(plan: &Plan, options: Options, fsid: &str, endpoints: &[Endpoint]) -> String {
    let mut text = format!("[global]\nfsid = {fsid}\n{FIXED_SETTINGS}");
    for (name, value) in non_default_settings(plan, options) {
        text += &format!("{name} = {value}\n");
    }
    for Endpoint { mon, public_addr, bind_addr } in endpoints {
        text += &format!("[mon.{}]\nadmin_socket = {}.asok\n", plan.name(*mon), mon.index());
        text += &format!("public_addr = v2:{public_addr}\npublic_bind_addr = v2:{bind_addr}\n");
    }
    text
}

/// Formats 32 random hexadecimal digits as a UUID.
pub(super) fn format_fsid(random_hex: &str) -> String {
    [0..8, 8..12, 12..16, 16..20, 20..32].map(|digit_range| &random_hex[digit_range]).join("-")
}

/// Builds a keyring with a random key, so that cephx keeps other local users from sending commands to the monitors.
pub(super) fn format_keyring(random_hex: &str) -> String {
    // The `key` value is base64: Ceph's fixed header for a 16-byte AES key, followed by the random key itself.
    format!("[mon.]\nkey = AQAAAAAAAAAAABAA{}A==\ncaps mon = \"allow *\"\n", &random_hex[..21])
}

pub(super) fn send_admin_command(folder: &Path, mon: MonId, command: &'static str) -> io::Result<()> {
    // Connect through `/proc/self/fd`, because the folder's path can exceed the length limit of a socket address.
    let folder = fs::File::open(folder)?;
    let mut socket = UnixStream::connect(format!("/proc/self/fd/{}/{}.asok", folder.as_raw_fd(), mon.index()))?;
    socket.set_read_timeout(Some(ADMIN_TIMEOUT))?;
    socket.write_all(format!("{{\"prefix\":\"{command}\"}}\0").as_bytes())?;

    let mut length_bytes = [0; 4];
    socket.read_exact(&mut length_bytes)?;
    let reply_length = u32::from_be_bytes(length_bytes).min(MAX_REPLY_BYTES);
    let mut reply = String::new();
    socket.take(reply_length.into()).read_to_string(&mut reply)?;

    if reply.starts_with("ERROR") { Err(io::Error::other(reply)) } else { Ok(()) }
}

/// Returns whether monitors of this Ceph version may skip pinging their peers after a boot, which leaves those
/// connections without a score. The simulator's `modern` edition does not reproduce this.
pub(super) fn skips_first_pings(version: &str) -> bool {
    let version_parts: Vec<u32> = version.split(['.', '-']).map_while(|part| part.parse().ok()).collect();
    match version_parts[..] {
        [18, 2, patch, ..] => patch <= 7,
        [19, 2, patch, ..] => patch <= 3,
        [major, ..] => major <= 17,
        [] => false,
    }
}
