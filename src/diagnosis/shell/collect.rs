//! Builds the script that collects evidence about a host's monitors in one file.
//!
//! Each output follows a `$ COMMAND` heading, and a failure adds `[exit status N]`. Status 124 means that a query to
//! Ceph timed out. Status 137 means that a tool hung before reaching Ceph and was killed.
//!
//! The script lists the monitors, queries each one, and then queries the cluster. It uses these shell variables:
//!
//! | Variable | Value |
//! |---|---|
//! | `$limit` | a command prefix that kills a hung tool |
//! | `$monitors` | the monitors to query: `FSID@mon.NAME` under cephadm, and otherwise `NAME` |
//! | `$unit` | under cephadm, the current entry of `$monitors` |
//! | `$name`, `$fsid` | the current monitor's name and, under cephadm, its fsid |
//! | `$enter` | under cephadm and Rook, a command prefix that runs a command in the monitor's container |
//! | `$depth` | the number of lines to read from a log |
//!
//! `collect.sh` defines `$depth` and these functions:
//!
//! | Function | Effect |
//! |---|---|
//! | `run COMMAND` | prints the heading, runs the command under `$limit`, and fails if the command does |
//! | `log COMMAND` | like `run`, but keeps only the last lines of a log, without entries that can contain secrets |
//! | `log_file PATH` | applies `log` to a file and, if it is short, to its rotated files |
//! | `mask` | masks the secrets in its input |
//! | `keep_previous FILE` | renames the file if it exists |

use super::{Command, CommandTarget, Install, MICROCEPH_MON_DIR, Method, PACKAGES_MON_DIR};

const FUNCTIONS: &str = include_str!("collect.sh");
const TIMEOUT_COMMAND: &str = "timeout -s KILL 45";

/// Sets `$monitors` to the `NAME` of each unit `ceph-mon@NAME.service`.
const LIST_PACKAGE_UNITS: &str = r"monitors=$($limit systemctl list-units --all --plain 'ceph-mon@*' |
  sed -En 's/^[* ]*ceph-mon@(.*)\.service +(loaded|masked).*/\1/p')";

/// Sets `$monitors` to the `FSID@mon.NAME` of each unit `ceph-FSID@mon.NAME.service`.
const LIST_CEPHADM_UNITS: &str = r"monitors=$($limit systemctl list-units --all --plain 'ceph-*@mon.*' |
  sed -En 's/^[* ]*ceph-(.*)\.service +(loaded|masked).*/\1/p')";

/// Sets `$monitors` to `FSID@mon.NAME` for each directory `/var/lib/ceph/FSID/mon.NAME`.
const LIST_CEPHADM_DATA_DIRS: &str =
    r"monitors=$(ls -d /var/lib/ceph/*/mon.* 2>/dev/null | sed -En 's,.*/([0-9a-f-]{36})/,\1@,p')";

impl Install {
    /// Returns a POSIX script that collects evidence in `./monscope-HOST.txt`, without changing the cluster. An
    /// existing file is renamed to `monscope-HOST.txt.N`. Only its owner can read the new file.
    ///
    /// The script is a here-document, so it neither depends on nor changes the shell into which it is pasted. Display
    /// it without indentation, or the shell will not recognize the closing `EOF`.
    pub fn collection_script(&self) -> String {
        // Set the name and fsid directly, because `new` would replace a shell variable with a placeholder.
        let target = CommandTarget { name: "$name", fsid: "$fsid", ..CommandTarget::new(self, "", None, None) };
        let timeout_prefix = match target.method {
            // Use `timeout` only if it exists, because `kubectl` may run on macOS, which lacks it.
            Method::Rook => format!("$(command -v timeout >/dev/null && echo {TIMEOUT_COMMAND})"),
            _ => format!("'{TIMEOUT_COMMAND}'"),
        };
        let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with('#');
        let functions = FUNCTIONS.lines().filter(is_code).collect::<Vec<_>>().join("\n");
        let discovery_code = build_discovery_code(&target);
        let loop_variable = if target.method == Method::Cephadm { "unit" } else { "name" };
        let monitor_queries = build_monitor_queries(&target).join("\n    ");
        let cluster_queries = build_cluster_queries(&target);

        format!(
            r#"sh <<'EOF'
export LC_ALL=C
umask 077
file=monscope-$(uname -n).txt
limit={timeout_prefix}
{functions}
{discovery_code}
[ -n "$monitors" ] || {{ echo "No monitors were found." >&2; exit 1; }}
keep_previous "$file" || exit
{{
  for {loop_variable} in $monitors; do
    {monitor_queries}
  done
  {cluster_queries}
}} | mask >"$file" && echo "Wrote $file. Read it before you share it: masking can miss a secret."
EOF"#
        )
    }
}

/// Returns shell code that lists the host's monitors (under Rook, the cluster's) in `$monitors`. Each entry is a name,
/// or `FSID@mon.NAME` under cephadm.
fn build_discovery_code(target: &CommandTarget<'_>) -> String {
    // Prefer systemd units, because a data directory may be missing or may only be a backup. The directories are still
    // needed: systemd does not list a unit that is both stopped and disabled, as in cephadm's maintenance mode.
    match target.method {
        Method::Packages | Method::Proxmox => with_fallback(LIST_PACKAGE_UNITS, &list_data_dirs(PACKAGES_MON_DIR)),
        Method::Cephadm => with_fallback(LIST_CEPHADM_UNITS, LIST_CEPHADM_DATA_DIRS),
        Method::MicroCeph => list_data_dirs(MICROCEPH_MON_DIR),
        Method::Rook => list_rook_deployments(target),
    }
}

/// Returns shell code that runs `preferred`, and then `fallback` if `$monitors` is empty.
fn with_fallback(preferred: &str, fallback: &str) -> String {
    format!("{preferred}\n[ -n \"$monitors\" ] || {fallback}")
}

/// Returns shell code that sets `$monitors` to the `NAME` of each directory `ceph-NAME` in `parent_dir`.
fn list_data_dirs(parent_dir: &str) -> String {
    format!("monitors=$(ls {parent_dir} | sed -n 's/^ceph-//p')")
}

/// Returns shell code that sets `$monitors` to the `mon` label of each monitor's deployment.
fn list_rook_deployments(target: &CommandTarget<'_>) -> String {
    let list_command = target.kubectl("get deploy -l 'app in (rook-ceph-mon,rook-ceph-floating-mon),!mon_canary'");
    let output_option = "-o 'jsonpath={.items[*].metadata.labels.mon}'";
    format!("monitors=$($limit {list_command} \\\n  {output_option} </dev/null)")
}

/// Returns the commands that query one monitor. The log is read last, so that it includes the moment of the status
/// query.
fn build_monitor_queries(target: &CommandTarget<'_>) -> Vec<String> {
    match target.method {
        Method::Packages | Method::Proxmox => build_host_queries(target, &target.systemd_unit(), "/var/log/ceph"),
        Method::MicroCeph => build_host_queries(target, "snap.microceph.mon", "/var/snap/microceph/common/logs"),
        Method::Cephadm => build_cephadm_queries(target),
        Method::Rook => build_rook_queries(target),
    }
}

/// Returns the queries for a monitor that runs directly on its host, as the systemd unit `service`.
fn build_host_queries(target: &CommandTarget<'_>, service: &str, log_dir: &str) -> Vec<String> {
    vec![
        build_status_queries(|query| target.daemon_command(query)),
        // Include the journal, because a monitor that fails to start may exit before flushing its log.
        format!("log systemctl status {service} -n 30 -o short-iso"),
        format_run_line(Command::DiskSpace, target),
        format!("log_file {log_dir}/ceph-mon.$name.log"),
    ]
}

fn build_cephadm_queries(target: &CommandTarget<'_>) -> Vec<String> {
    let service = target.systemd_unit();
    vec![
        // Split `FSID@mon.NAME`.
        "fsid=${unit%%@*} name=${unit#*@mon.}".into(),
        r#"enter="cephadm enter --fsid $fsid --name mon.$name --""#.into(),
        build_status_queries(container_daemon_command),
        format!("run systemctl status {service} -n 0"),
        format_run_line(Command::DiskSpace, target),
        // This file exists if `log_to_file` is set. Logging to the journal is then often disabled.
        "current=/var/log/ceph/$fsid/ceph-mon.$name.log".into(),
        "$limit ls $current* >/dev/null 2>&1 && log_file $current".into(),
        format!("log journalctl -u {service} -n $depth -o short-iso-precise"),
    ]
}

fn build_rook_queries(target: &CommandTarget<'_>) -> Vec<String> {
    let container_args = format!("{} -c mon --pod-running-timeout=5s", target.deployment());
    let exec_command = target.kubectl(&format!("exec {container_args} --"));
    let logs_command = target.kubectl(&format!("logs {container_args} --tail=$depth"));
    vec![
        format!(r#"enter="{exec_command}""#),
        build_status_queries(container_daemon_command),
        format_run_line(Command::ServiceStatus, target),
        "run $enter df -h /var/lib/ceph/mon/ceph-$name".into(),
        format!("log {logs_command}"),
    ]
}

/// Returns shell code that asks a monitor for its status and, if it answers, for its connection scores.
/// `daemon_command` builds the command that sends a query to the admin socket.
fn build_status_queries(daemon_command: impl Fn(&str) -> String) -> String {
    format!("run {} &&\n      run {}", daemon_command("mon_status"), daemon_command("connection scores dump"))
}

/// Builds an admin socket command for a monitor in a container. The script must set `$enter` first.
fn container_daemon_command(query: &str) -> String {
    // Run `timeout` inside the container. Killing the outer command would leave the query running.
    format!("$enter timeout 10 ceph daemon mon.$name {query}")
}

/// Returns shell code that queries the cluster, and stops at the first command that fails.
fn build_cluster_queries(target: &CommandTarget<'_>) -> String {
    let precondition = match target.method {
        // Run the cluster queries only if there is an admin keyring. Only hosts with the `_admin` label have one.
        Method::Cephadm => Some("run ls /etc/ceph/ceph.client.admin.keyring".into()),
        // Check that Proxmox's cluster file system, which holds Ceph's configuration, is available. This path in the
        // output also identifies the installation as Proxmox.
        Method::Proxmox => Some("run ls /etc/pve/ceph.conf".into()),
        _ => None,
    };

    let queries = [Command::ClusterStatus, Command::HealthDetail].map(|command| format_run_line(command, target));
    // cephadm cannot infer the fsid on a host that has daemons of several clusters.
    let queries = queries.map(|query| query.replace("cephadm shell", "cephadm shell --fsid $fsid"));
    precondition.into_iter().chain(queries).collect::<Vec<_>>().join(" &&\n    ")
}

/// Formats a call to the script's `run` function, which prints a heading and then runs `command`.
fn format_run_line(command: Command, target: &CommandTarget<'_>) -> String {
    format!("run {}", command.lines(target).concat())
}
