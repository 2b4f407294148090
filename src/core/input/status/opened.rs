//! What was found in what somebody brought along: the cluster, and what each monitor said of it.

use crate::scenario::Scenario;
use crate::shell::Method;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Opened {
    pub scenario: Scenario,
    /// What single monitors said of themselves, in the order of the text; one entry for each monitor.
    pub views: Vec<View>,
    /// The commands whose output was found, in the order of the text, each once. Empty: it was a scenario.
    pub found: Vec<String>,
    pub installed: Installed,
}

/// How Ceph was installed, as far as the text tells: other ways ask for other commands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Installed {
    #[default]
    Packages,
    Cephadm,
    Rook,
}

impl From<Method> for Installed {
    fn from(method: Method) -> Self {
        match method {
            Method::Cephadm => Self::Cephadm,
            Method::Rook => Self::Rook,
            Method::Packages | Method::MicroCeph | Method::Proxmox => Self::Packages,
        }
    }
}

/// One monitor as it sees itself and its cluster. What isn't said is empty, or `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// Its name, without the `mon.` in front.
    pub mon: String,
    pub rank: Option<u8>,
    /// As Ceph calls it: `probing`, `synchronizing`, `electing`, `leader` or `peon`.
    pub state: String,
    pub fsid: Option<String>,
    pub monmap_epoch: Option<u64>,
    pub election_epoch: Option<u64>,
    /// The monitors of its own map, each with its address, in order of rank.
    pub members: Vec<(String, String)>,
    /// Whom it hears although there is no quorum, itself included.
    pub outside_quorum: Vec<String>,
    /// The release that it runs, such as `squid`.
    pub release: Option<String>,
}
