//! Builds every shell command that monscope suggests.
//!
//! Operators run these as root, often after diagnosing a stranger's paste. Input therefore enters a command only as a
//! valid name, UUID or IP address; anything else becomes an upper-case placeholder.

use std::net::SocketAddr;

const MSGR1_PORT: u16 = 6789;
const MSGR2_PORT: u16 = 3300;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Command {
    ServiceStatus,
    /// Lifts what would block a start: systemd's start limit, or a deployment scaled to zero.
    AllowStart,
    Start,
    ReadLog,
    MonStatus,
    QuorumEnter,
    QuorumStatus,
    OkToStop,
    TimeSyncStatus,
    TestPort,
    DiskLatency,
    DiskSpace,
    Memory,
}

/// The validated values that a command may contain.
pub(crate) struct Target<'a> {
    name: &'a str,
    fsid: &'a str,
    address: Option<SocketAddr>,
}

impl<'a> Target<'a> {
    pub(crate) fn new(name: &'a str, fsid: Option<&'a str>, address: Option<&str>) -> Self {
        Self {
            name: if is_name(name) { name } else { "NAME" },
            fsid: fsid.filter(|fsid| is_uuid(fsid)).unwrap_or("FSID"),
            address: address.and_then(|address| address.parse().ok()),
        }
    }

    pub(crate) const fn name(&self) -> &str {
        self.name
    }

    fn host_and_port(&self) -> String {
        match self.address {
            None => format!("ADDRESS {MSGR2_PORT}"),
            // The readers keep the v1 address of a pair, but monitors prefer v2.
            Some(address) if address.port() == MSGR1_PORT => format!("{} {MSGR2_PORT}", address.ip()),
            Some(address) => format!("{} {}", address.ip(), address.port()),
        }
    }
}

impl Command {
    pub(crate) fn for_packages(self, target: &Target<'_>) -> String {
        let name = target.name;
        match self {
            Self::ServiceStatus => format!("systemctl status ceph-mon@{name}"),
            Self::AllowStart => format!("systemctl reset-failed ceph-mon@{name}"),
            Self::Start => format!("systemctl start ceph-mon@{name}"),
            Self::ReadLog => format!("tail -n 200 /var/log/ceph/ceph-mon.{name}.log"),
            Self::MonStatus => format!("ceph daemon mon.{name} mon_status"),
            Self::QuorumEnter => format!("ceph daemon mon.{name} quorum enter"),
            Self::QuorumStatus => "ceph quorum_status -f json-pretty --connect-timeout 15".into(),
            Self::OkToStop => format!("ceph mon ok-to-stop {name}"),
            Self::TimeSyncStatus => "ceph time-sync-status".into(),
            Self::TestPort => format!("nc -zv -w 5 {}", target.host_and_port()),
            Self::DiskLatency => "iostat -x 1 10".into(),
            Self::DiskSpace => "df -h /var/lib/ceph/mon".into(),
            Self::Memory => "free -h".into(),
        }
    }

    pub(crate) fn for_cephadm(self, target: &Target<'_>) -> String {
        let Target { name, fsid, .. } = target;
        let plain = self.for_packages(target);
        match self {
            Self::ServiceStatus => format!("systemctl status ceph-{fsid}@mon.{name}"),
            Self::AllowStart => format!("systemctl reset-failed ceph-{fsid}@mon.{name}"),
            Self::Start => format!("systemctl start ceph-{fsid}@mon.{name}"),
            Self::ReadLog => format!("cephadm logs --name mon.{name} -- --since -1h"),
            Self::MonStatus | Self::QuorumEnter => format!("cephadm enter --name mon.{name} -- {plain}"),
            Self::QuorumStatus | Self::OkToStop | Self::TimeSyncStatus => format!("cephadm shell -- {plain}"),
            Self::DiskSpace => format!("df -h /var/lib/ceph/{fsid}/mon.{name}"),
            Self::TestPort | Self::DiskLatency | Self::Memory => plain,
        }
    }

    pub(crate) fn for_rook(self, target: &Target<'_>) -> String {
        let name = target.name;
        let plain = self.for_packages(target);
        let arguments = match self {
            Self::ServiceStatus => format!("get pods -l mon={name}"),
            Self::AllowStart => format!("scale deploy/rook-ceph-mon-{name} --replicas=1"),
            Self::Start => format!("rollout restart deploy/rook-ceph-mon-{name}"),
            Self::ReadLog => format!("logs deploy/rook-ceph-mon-{name} -c mon --since 1h"),
            Self::MonStatus | Self::QuorumEnter => format!("exec deploy/rook-ceph-mon-{name} -c mon -- {plain}"),
            Self::QuorumStatus | Self::OkToStop | Self::TimeSyncStatus => {
                format!("exec deploy/rook-ceph-tools -- {plain}")
            }
            Self::DiskSpace => return "df -h /var/lib/rook".into(),
            Self::TestPort | Self::DiskLatency | Self::Memory => return plain,
        };
        format!("kubectl -n rook-ceph {arguments}")
    }
}

/// Stricter than a scenario's rule for names: a leading `-` would be read as an option.
fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.+".contains(c))
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && text.chars().all(|c| c == '-' || c.is_ascii_hexdigit())
}
