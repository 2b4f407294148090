//! Builds the script that collects evidence about a host's monitors in one file.
//!
//! Each output follows a `$ COMMAND` heading, and a failure adds `[exit status N]`. Status 124 means that a query to
//! Ceph timed out. Status 137 means that a tool hung before reaching Ceph and was killed.

use super::{Command, CommandTarget, Install, Method};

const FUNCTIONS: &str = include_str!("collect.sh");
const TIMEOUT_COMMAND: &str = "timeout -s KILL 45";

impl Install {
    /// Returns a POSIX script that collects evidence in `./monscope-HOST.txt`, without changing the cluster. An
    /// existing file is renamed to `monscope-HOST.txt.N`.
    ///
    /// The script is a here-document, so it neither depends on nor changes the shell into which it is pasted. Display
    /// it without indentation, or the shell will not recognize the closing `EOF`.
    pub fn collection_script(&self) -> String {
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

/// Returns shell code that lists the host's monitors (under Rook, the cluster's) in `$monitors`. It prefers systemd
/// units to data directories, because a directory may be missing or may only be a backup.
fn build_discovery_code(target: &CommandTarget<'_>) -> String {
    // systemd does not list a unit that is both stopped and disabled, as in cephadm's maintenance mode.
    let list_units_or = |pattern: &str, prefix: &str, fallback: &str| {
        format!(
            r#"monitors=$($limit systemctl list-units --all --plain '{pattern}' |
  sed -En 's/^[* ]*{prefix}(.*)\.service +(loaded|masked).*/\1/p')
[ -n "$monitors" ] || {fallback}"#
        )
    };
    let list_data_dirs =
        format!("monitors=$(ls {} | sed -n 's/^ceph-//p')", target.data_dir("").trim_end_matches("/ceph-"));

    match target.method {
        Method::Packages | Method::Proxmox => list_units_or("ceph-mon@*", "ceph-mon@", &list_data_dirs),
        Method::Cephadm => list_units_or(
            "ceph-*@mon.*",
            "ceph-",
            r"monitors=$(ls -d /var/lib/ceph/*/mon.* 2>/dev/null | sed -En 's,.*/([0-9a-f-]{36})/,\1@,p')",
        ),
        Method::MicroCeph => list_data_dirs,
        Method::Rook => {
            let list_command =
                target.kubectl("get deploy -l 'app in (rook-ceph-mon,rook-ceph-floating-mon),!mon_canary'");
            format!(
                "monitors=$($limit {list_command} \\\n  -o 'jsonpath={{.items[*].metadata.labels.mon}}' </dev/null)"
            )
        }
    }
}

/// Returns the commands that query one monitor. The log is read last, so that it includes the moment of the status
/// query.
fn build_monitor_queries(target: &CommandTarget<'_>) -> Vec<String> {
    let unit = if target.method == Method::MicroCeph { "snap.microceph.mon".into() } else { target.systemd_unit() };
    let build_socket_query = |query: &str| match target.method {
        // Run `timeout` inside the container. Killing the outer command would leave the query running.
        Method::Cephadm | Method::Rook => format!("$enter timeout 10 ceph daemon mon.$name {query}"),
        _ => target.daemon_command(query),
    };
    let status_queries = format!(
        "run {} &&\n      run {}",
        build_socket_query("mon_status"),
        build_socket_query("connection scores dump")
    );

    let build_host_commands = |log_dir: &str| {
        vec![
            status_queries.clone(),
            // Include the journal, because a monitor that fails to start may exit before flushing its log.
            format!("log systemctl status {unit} -n 30 -o short-iso"),
            format_run_line(Command::DiskSpace, target),
            format!("log_file {log_dir}/ceph-mon.$name.log"),
        ]
    };

    match target.method {
        Method::Packages | Method::Proxmox => build_host_commands("/var/log/ceph"),
        Method::MicroCeph => build_host_commands("/var/snap/microceph/common/logs"),
        Method::Cephadm => vec![
            "fsid=${unit%%@*} name=${unit#*@mon.}".into(),
            r#"enter="cephadm enter --fsid $fsid --name mon.$name --""#.into(),
            status_queries,
            format!("run systemctl status {unit} -n 0"),
            format_run_line(Command::DiskSpace, target),
            // This file exists if `log_to_file` is set. Logging to the journal is then often disabled.
            "current=/var/log/ceph/$fsid/ceph-mon.$name.log".into(),
            "$limit ls $current* >/dev/null 2>&1 && log_file $current".into(),
            format!("log journalctl -u {unit} -n $depth -o short-iso-precise"),
        ],
        Method::Rook => {
            let container_args = format!("{} -c mon --pod-running-timeout=5s", target.deployment());
            vec![
                format!(r#"enter="{}""#, target.kubectl(&format!("exec {container_args} --"))),
                status_queries,
                format_run_line(Command::ServiceStatus, target),
                "run $enter df -h /var/lib/ceph/mon/ceph-$name".into(),
                format!("log {}", target.kubectl(&format!("logs {container_args} --tail=$depth"))),
            ]
        }
    }
}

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
