//! Builds every shell command that monscope suggests.
//!
//! Operators run these commands as root, often after diagnosing untrusted input. Input therefore enters a command only
//! as a valid name, UUID, namespace or IP address; anything else becomes an upper-case placeholder.

mod collect;

use std::net::SocketAddr;

use monscope_core::scenario::is_uuid;
use serde::{Deserialize, Serialize};

const MSGR1_PORT: u16 = 6789;
const MSGR2_PORT: u16 = 3300;
/// The directories that contain a data directory `ceph-NAME` for each monitor.
const PACKAGES_MON_DIR: &str = "/var/lib/ceph/mon";
const MICROCEPH_MON_DIR: &str = "/var/snap/microceph/common/data/mon";
/// The label that pauses Rook's operator. While any monitor's deployment has it, no monitor is restarted or replaced.
const ROOK_PAUSE_LABEL: &str = "ceph.rook.io/do-not-reconcile";
/// A command that extracts the key line from a keyring. Only that line is compared, because the rest may differ between
/// keyrings with the same key.
const EXTRACT_KEY_COMMAND: &str = "grep -o 'key = .*'";

/// Makes a failed query print its exit status, as in the collection script. `timeout` itself prints nothing.
pub(crate) const PRINT_EXIT_STATUS: &str = r#"|| echo "[exit status $?]""#;

/// How Ceph was deployed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Method {
    #[default]
    Packages,
    Cephadm,
    Rook,
    MicroCeph,
    Proxmox,
}

impl Method {
    pub const ALL: [Self; 5] = [Self::Packages, Self::Cephadm, Self::Rook, Self::MicroCeph, Self::Proxmox];
}

/// The details of a Ceph installation that determine the form of the suggested commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Install {
    pub method: Method,
    /// Rook's Kubernetes namespace, if it is not `rook-ceph`.
    pub namespace: Option<String>,
}

/// An operation to suggest to the operator. Its shell commands depend on the deployment method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    // Read-only commands that run on a monitor's host.
    ServiceStatus,
    ProcessState,
    ReadLog,
    /// Shows the daemon's output from before it opened its log.
    Journal,
    KernelLog,
    /// Lists the operations that the monitor is processing.
    InFlightOps,
    CpuInfo,
    /// Shows the configured monitor addresses (`mon_host`).
    MonHostConfig,
    DescribeContainer,
    MonStatus,
    ConnectionScores,
    Version,
    KeyChecksum,
    ListStore,
    DiskSpace,
    DiskLatency,
    MemoryUsage,
    TimeSource,
    HostAddresses,
    ListeningPorts,
    TestPorts,
    TestMtu,
    // Read-only commands that require a quorum.
    ClusterStatus,
    HealthDetail,
    MonDump,
    Versions,
    TimeSyncStatus,
    OkToStop,
    QuorumKeyChecksum,
    Scrub,
    PlacementGroups,
    OsdsDown,
    ClusterErrors,
    // Commands that change the cluster.
    Start,
    /// Stops a monitor temporarily. `Start` followed by `ResumeOperator` undoes this.
    Stop,
    /// Lets Rook's operator manage the monitor again after `Stop`.
    ResumeOperator,
    Restart,
    QuorumEnter,
    /// Lets a monitor join although it is further behind than usual. Lasts until the monitor restarts.
    RaiseJoinDrift,
    RestoreKey,
    RestoreOwner,
    Rebuild,
    Compact,
    JoinWithLocation,
    SetTiebreaker,
}

/// The monitor that a command applies to. Every field is validated, and so is safe to include in a shell command.
pub(crate) struct CommandTarget<'a> {
    method: Method,
    namespace: &'a str,
    name: &'a str,
    fsid: &'a str,
    address: Option<SocketAddr>,
}

impl<'a> CommandTarget<'a> {
    pub(crate) fn new(install: &'a Install, name: &'a str, fsid: Option<&'a str>, address: Option<&str>) -> Self {
        let namespace = install.namespace.as_deref().unwrap_or("rook-ceph");
        Self {
            method: install.method,
            namespace: if is_safe_name(namespace) { namespace } else { "NAMESPACE" },
            name: if is_safe_name(name) { name } else { "NAME" },
            fsid: fsid.filter(|fsid| is_uuid(fsid)).unwrap_or("FSID"),
            address: address.and_then(|address| address.parse().ok()),
        }
    }

    fn ip_or_placeholder(&self) -> String {
        self.address.map_or_else(|| "ADDRESS".to_owned(), |address| address.ip().to_string())
    }

    /// Returns the ports to test for connectivity. For the default v1 port, also returns the v2 port: monitors prefer
    /// v2, but monscope's parsers keep only the v1 address.
    fn ports_to_test(&self) -> Vec<u16> {
        match self.address.map(|address| address.port()) {
            None | Some(MSGR1_PORT) => vec![MSGR2_PORT, MSGR1_PORT],
            Some(port) => vec![port],
        }
    }

    fn systemd_unit(&self) -> String {
        match self.method {
            Method::Cephadm => format!("ceph-{}@mon.{}", self.fsid, self.name),
            _ => format!("ceph-mon@{}", self.name),
        }
    }

    /// Returns the path of the data directory of the monitor `name` on its host.
    fn data_dir(&self, name: &str) -> String {
        match self.method {
            Method::Packages | Method::Proxmox => format!("{PACKAGES_MON_DIR}/ceph-{name}"),
            Method::Cephadm => format!("/var/lib/ceph/{}/mon.{name}", self.fsid),
            Method::Rook => format!("/var/lib/rook/mon-{name}/data"),
            Method::MicroCeph => format!("{MICROCEPH_MON_DIR}/ceph-{name}"),
        }
    }

    fn kubectl(&self, arguments: &str) -> String {
        format!("kubectl -n {} {arguments}", self.namespace)
    }

    fn deployment(&self) -> String {
        format!("deploy/rook-ceph-mon-{}", self.name)
    }

    fn scale_to_zero_command(&self) -> String {
        self.kubectl(&format!("scale {} --replicas=0", self.deployment()))
    }

    /// Builds an admin socket command, which works without a quorum. Adds a timeout, in case the monitor is hung.
    fn daemon_command(&self, command: &str) -> String {
        let command = format!("ceph daemon mon.{} {command}", self.name);
        match self.method {
            Method::Packages | Method::Proxmox => format!("timeout 10 {command}"),
            Method::MicroCeph => format!("timeout 10 microceph.{command}"),
            Method::Cephadm => format!("timeout 30 cephadm enter --name mon.{} -- {command}", self.name),
            Method::Rook => self.kubectl(&format!("exec {} -c mon -- timeout 10 {command}", self.deployment())),
        }
    }

    /// Builds a cluster query with a timeout, because without a quorum it would wait for five minutes.
    fn cluster_query(&self, command: &str) -> String {
        self.prefixed_client_command("timeout 20 ", command)
    }

    /// Builds a `ceph` command that connects to the cluster, without a timeout.
    fn client_command(&self, command: &str) -> String {
        self.prefixed_client_command("", command)
    }

    /// Puts `prefix` directly before `ceph`, so that it runs in the same container.
    fn prefixed_client_command(&self, prefix: &str, command: &str) -> String {
        match self.method {
            Method::Packages | Method::Proxmox => format!("{prefix}ceph {command}"),
            Method::MicroCeph => format!("{prefix}microceph.ceph {command}"),
            Method::Cephadm => format!("cephadm shell -- {prefix}ceph {command}"),
            Method::Rook => self.kubectl(&format!("exec deploy/rook-ceph-tools -- {prefix}ceph {command}")),
        }
    }
}

impl Command {
    pub(crate) const fn changes_cluster(self) -> bool {
        use Command::*;
        matches!(self, Start | Stop | ResumeOperator | Restart | QuorumEnter | Compact | SetTiebreaker)
            || matches!(self, RestoreKey | RestoreOwner | Rebuild | JoinWithLocation | RaiseJoinDrift)
    }

    /// Whether the command connects to the cluster as `client.admin`, rather than only to a host or to Kubernetes.
    pub(crate) const fn needs_admin_key(self, method: Method) -> bool {
        use Command::*;
        match self {
            ClusterStatus | HealthDetail | MonDump | Versions | TimeSyncStatus | OkToStop | QuorumKeyChecksum => true,
            Scrub | PlacementGroups | OsdsDown | ClusterErrors | Compact | SetTiebreaker => true,
            Rebuild | RestoreKey => !matches!(method, Method::Rook | Method::MicroCeph),
            JoinWithLocation => matches!(method, Method::Cephadm),
            _ => false,
        }
    }

    /// Whether running this command makes the deployment tool replace the monitor's monmap entry with a new one.
    pub(crate) const fn replaces_monitor(self, method: Method) -> bool {
        matches!(
            (self, method),
            (Self::Rebuild, Method::Proxmox) | (Self::Rebuild | Self::RestoreKey, Method::Cephadm | Method::Rook)
        )
    }

    /// Whether the command only asks Ceph for information, so that its own exit status is not needed.
    ///
    /// This excludes `ok-to-stop`, whose exit status is its answer, and pipelines, which hide that of `timeout`.
    const fn is_plain_query(self) -> bool {
        use Command::*;
        matches!(self, MonStatus | ConnectionScores | ClusterStatus | HealthDetail | MonDump | Versions)
            || matches!(self, TimeSyncStatus | PlacementGroups | OsdsDown | ClusterErrors)
    }

    /// Returns the lines to suggest. If a query times out, its output shows that, so the next diagnosis can use it.
    pub(crate) fn suggested_lines(self, target: &CommandTarget<'_>) -> Vec<String> {
        let lines = self.lines(target);
        if !self.is_plain_query() {
            return lines;
        }
        lines.iter().map(|line| format!("{line} {PRINT_EXIT_STATUS}")).collect()
    }

    /// Returns the lines to run, in order, or none if the installation has no equivalent command.
    fn lines(self, target: &CommandTarget<'_>) -> Vec<String> {
        use Method::*;
        let CommandTarget { method, name, .. } = *target;
        let unit = target.systemd_unit();
        let data_dir = target.data_dir(name);
        let deployment = target.deployment();

        let line = match (self, method) {
            (Self::ServiceStatus, Rook) => target.kubectl(&format!("get pods -l mon={name}")),
            (Self::ServiceStatus, MicroCeph) => "snap services microceph.mon".into(),
            (Self::ServiceStatus, _) => format!("systemctl status {unit}"),
            (Self::ProcessState, _) => "ps -o pid,stat,pcpu,rss,cmd -C ceph-mon".into(),
            (Self::ReadLog, Cephadm) => format!("cephadm logs --name mon.{name} -- -n 200"),
            (Self::ReadLog, Rook) => target.kubectl(&format!("logs {deployment} -c mon --tail=200")),
            (Self::ReadLog, MicroCeph) => format!("tail -n 200 /var/snap/microceph/common/logs/ceph-mon.{name}.log"),
            (Self::ReadLog, _) => format!("tail -n 200 /var/log/ceph/ceph-mon.{name}.log"),
            (Self::Journal, Rook) => target.kubectl(&format!("logs {deployment} -c mon --previous --tail=200")),
            (Self::Journal, MicroCeph) => "snap logs -n=100 microceph.mon".into(),
            (Self::Journal, _) => format!("journalctl -u {unit} -n 100"),
            (Self::DescribeContainer, Rook) => target.kubectl(&format!("describe pods -l mon={name}")),
            (Self::DescribeContainer, _) => return Self::Journal.lines(target),
            (Self::InFlightOps, _) => target.daemon_command(r#"ops | grep -E '"(description|age|num_ops)"'"#),
            (Self::CpuInfo, _) => "lscpu".into(),
            (Self::MonHostConfig, Rook) => target.kubectl("get configmap rook-ceph-mon-endpoints -o yaml"),
            (Self::MonHostConfig, Cephadm) => format!("grep 'mon.host' {data_dir}/config"),
            (Self::MonHostConfig, MicroCeph) => "grep 'mon.host' /var/snap/microceph/current/conf/ceph.conf".into(),
            (Self::MonHostConfig, _) => "grep 'mon.host' /etc/ceph/ceph.conf".into(),
            (Self::PlacementGroups, _) => target.cluster_query("pg stat"),
            (Self::OsdsDown, _) => target.cluster_query("osd tree down"),
            (Self::KernelLog, _) => "journalctl -k -n 100".into(),
            (Self::MonStatus, _) => target.daemon_command("mon_status"),
            (Self::ConnectionScores, _) => target.daemon_command("connection scores dump"),
            (Self::QuorumEnter, _) => target.daemon_command("quorum enter"),
            // Only the joining monitor's value matters, and its admin socket works out of quorum.
            (Self::RaiseJoinDrift, _) => target.daemon_command("config set paxos_max_join_drift 100"),
            (Self::Version, Packages | Proxmox) => "ceph-mon --version".into(),
            (Self::Version, _) => target.daemon_command("version"),
            // Print only a checksum of the key, so that the secret does not end up in terminals or support tickets.
            (Self::QuorumKeyChecksum, _) => {
                target.cluster_query(&format!("auth get mon. | {EXTRACT_KEY_COMMAND} | sha256sum"))
            }
            (Self::KeyChecksum, Rook) => target.kubectl(&format!(
                "exec {deployment} -c mon -- {EXTRACT_KEY_COMMAND} /var/lib/ceph/mon/ceph-{name}/keyring | sha256sum"
            )),
            (Self::KeyChecksum, _) => format!("{EXTRACT_KEY_COMMAND} {data_dir}/keyring | sha256sum"),
            (Self::ListStore, _) => format!("ls -l {data_dir} {data_dir}/store.db"),
            (Self::DiskSpace, _) => format!("df -h {data_dir}"),
            (Self::DiskLatency, _) => "iostat -x 1 5".into(),
            (Self::MemoryUsage, _) => "free -h".into(),
            (Self::TimeSource, _) => "timedatectl".into(),
            (Self::HostAddresses, _) => "ip addr".into(),
            (Self::ListeningPorts, _) => "ss -ltnp".into(),
            (Self::TestPorts, _) => return port_test_commands(target),
            (Self::TestMtu, _) => return mtu_test_commands(target),
            (Self::ClusterStatus, _) => target.cluster_query("-s"),
            (Self::HealthDetail, _) => target.cluster_query("health detail"),
            (Self::MonDump, _) => target.cluster_query("mon dump"),
            (Self::Versions, _) => target.cluster_query("versions"),
            (Self::TimeSyncStatus, _) => target.cluster_query("time-sync-status"),
            // Pass the bare name: `ok-to-stop` treats `mon.a` as unknown, and succeeds for any unknown name.
            (Self::OkToStop, _) => target.cluster_query(&format!("mon ok-to-stop {name}")),
            (Self::Scrub, _) => target.cluster_query("mon scrub"),
            (Self::ClusterErrors, _) => target.cluster_query("log last 100 error"),
            // Pass the bare name. Ceph's manual shows `mon.NAME`, but the command rejects that form.
            (Self::SetTiebreaker, _) => target.client_command(&format!("mon set_new_tiebreaker {name}")),
            (Self::Compact, _) => target.client_command(&format!("tell mon.{name} compact")),
            // Scale up and also restart: scaling starts a stopped deployment, and the restart ends a crashed pod's
            // back-off.
            (Self::Start, Rook) => {
                return vec![
                    target.kubectl(&format!("scale {deployment} --replicas=1")),
                    target.kubectl(&format!("rollout restart {deployment}")),
                ];
            }
            (Self::Start, MicroCeph) => "snap start microceph.mon".into(),
            // Run `reset-failed` first, because systemd refuses a sixth start within 30 minutes.
            (Self::Start, _) => format!("systemctl reset-failed {unit}; systemctl start {unit}"),
            (Self::Stop, Rook) => {
                let pause_operator_args = format!("label {deployment} {ROOK_PAUSE_LABEL}=true --overwrite");
                return vec![target.kubectl(&pause_operator_args), target.scale_to_zero_command()];
            }
            (Self::Stop, MicroCeph) => "snap stop microceph.mon".into(),
            (Self::Stop, _) => format!("systemctl stop {unit}"),
            (Self::ResumeOperator, Rook) => target.kubectl(&format!("label {deployment} {ROOK_PAUSE_LABEL}-")),
            (Self::ResumeOperator, _) => return Vec::new(),
            (Self::Restart, Rook) => target.kubectl(&format!("rollout restart {deployment}")),
            (Self::Restart, _) => return while_stopped(target, Vec::new()),
            // Run the monitor once with `--set-crush-location`, which stores the location in the monmap. Pass
            // `--foreground`, or `timeout` signals twice and kills the monitor during its shutdown.
            (Self::JoinWithLocation, Packages | Proxmox) => {
                let daemon_command = format!("ceph-mon -f -i {name} --setuser ceph --setgroup ceph");
                let join_command =
                    format!("timeout --foreground --preserve-status 30 {daemon_command} --set-crush-location LOCATION");
                return while_stopped(target, vec![join_command]);
            }
            (Self::JoinWithLocation, Cephadm) => target.client_command(&format!("orch daemon redeploy mon.{name}")),
            (Self::JoinWithLocation, _) => return Vec::new(),
            (Self::RestoreOwner, Packages | Proxmox) => format!("chown -R ceph:ceph {data_dir}"),
            (Self::RestoreOwner, _) => return Vec::new(),
            (Self::RestoreKey, Packages | Proxmox) => {
                let steps = vec![
                    format!("cp -a --backup=numbered {data_dir}/keyring {data_dir}/keyring.old"),
                    target.cluster_query(&format!("auth get mon. -o {data_dir}/keyring")),
                ];
                return while_stopped(target, steps);
            }
            (Self::RestoreKey | Self::Rebuild, _) => return rebuild_commands(target),
        };
        vec![line]
    }
}

/// Returns the commands that stop a monitor, run `steps`, and start it again.
fn while_stopped(target: &CommandTarget<'_>, steps: Vec<String>) -> Vec<String> {
    [Command::Stop.lines(target), steps, Command::Start.lines(target)].concat()
}

fn port_test_commands(target: &CommandTarget<'_>) -> Vec<String> {
    let ip = target.ip_or_placeholder();
    target.ports_to_test().iter().map(|port| format!("nc -zv -w 5 {ip} {port}")).collect()
}

fn mtu_test_commands(target: &CommandTarget<'_>) -> Vec<String> {
    // Ping the pod directly. The monmap usually has the address of a Kubernetes Service, which forwards only TCP.
    if target.method == Method::Rook {
        let list_pods = target.kubectl(&format!("get pods -l mon={} -o wide", target.name));
        return vec![list_pods, "ping -c 3 -M do -s SIZE POD_IP".into()];
    }

    let ip = target.ip_or_placeholder();
    let is_ipv6 = target.address.is_some_and(|address| address.is_ipv6());
    // The largest payloads for MTUs of 1500 and 9000.
    let payload_sizes = if is_ipv6 { [1452, 8952] } else { [1472, 8972] };
    payload_sizes.iter().map(|size| format!("ping -c 3 -M do -s {size} {ip}")).collect()
}

/// Returns the commands that replace a monitor's store with an empty one, which then syncs from the quorum.
fn rebuild_commands(target: &CommandTarget<'_>) -> Vec<String> {
    let name = target.name;
    let data_dir = target.data_dir(name);
    let backup_command = format!(r#"[ ! -e {data_dir} ] || mv {data_dir} "$(mktemp -d /var/lib/ceph/backup.XXXXXX)""#);

    match target.method {
        Method::Packages => {
            let steps = vec![
                r#"D=$(mktemp -d) && ceph auth get mon. -o "$D/key" && ceph mon getmap -o "$D/map""#.to_owned(),
                backup_command,
                format!(r#"ceph-mon --mkfs -i {name} --monmap "$D/map" --keyring "$D/key""#),
                r#"rm -r "$D""#.to_owned(),
                format!("chown -R ceph:ceph {data_dir} /var/log/ceph/ceph-mon.{name}.log"),
            ];
            while_stopped(target, steps)
        }
        // Move the store aside and leave an empty directory: `pveceph mon destroy` deletes the directory without a
        // backup, and refuses to run if it is missing.
        Method::Proxmox => {
            let steps = vec![
                backup_command,
                format!("mkdir -p {data_dir}"),
                format!("pveceph mon destroy {name}"),
                format!("systemctl reset-failed {}; pveceph mon create --monid {name}", target.systemd_unit()),
            ];
            [Command::Stop.lines(target), steps].concat()
        }
        // Removing the daemon is enough, because cephadm redeploys it according to the service's placement.
        Method::Cephadm => vec![target.client_command(&format!("orch daemon rm mon.{name} --force"))],
        // Stopping the monitor is enough, because Rook's operator replaces it after ten minutes out of quorum.
        Method::Rook => vec![target.scale_to_zero_command()],
        Method::MicroCeph => Vec::new(),
    }
}

/// Returns whether `name` is safe to insert in a command. The first character must be alphanumeric, so that the name
/// cannot be parsed as an option.
fn is_safe_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.+".contains(c))
}
