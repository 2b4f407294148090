//! Groups the settings into sections for display.

use super::{GENERAL_SETTINGS, Setting};
use crate::mon::release::options::OPTIONS;
use crate::mon::{ElectionRule, named};

named! {
    /// A section of the settings form, with the names of its Ceph options.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Group by options -> &'static [&'static str] {
        Cluster => &[],
        Network => &[],
        Elections => &[
            "mon_election_timeout",
            "mon_lease",
            "mon_lease_renew_interval_factor",
            "mon_lease_ack_timeout_factor",
            "mon_accept_timeout_factor",
            "mon_probe_timeout",
        ],
        Scores => &[
            "mon_elector_ping_timeout",
            "mon_elector_ping_divisor",
            "mon_con_tracker_score_halflife",
            "mon_con_tracker_persist_interval",
            "mon_elector_ignore_propose_margin",
            "mon_netsplit_grace_period",
        ],
        Sync => &[
            "paxos_max_join_drift",
            "mon_sync_timeout",
            "mon_sync_max_payload_size",
            "mon_sync_max_payload_keys",
            "mon_tick_interval",
            "paxos_min",
            "paxos_trim_min",
            "paxos_trim_max",
        ],
        Founding => &["mon_initial_members", "mon_force_quorum_join"],
        Sites => &["mon_stretch_recovery_min_wait", "mon_stretch_cluster_recovery_ratio"],
        Clocks => &["mon_clock_drift_allowed", "mon_timecheck_interval", "mon_timecheck_skew_interval"],
        Idle => &[],
        Rules => &[],
    }
}

impl Group {
    /// Returns the settings in this section. `Idle` holds every option that no other section lists.
    pub fn settings(self) -> Vec<Setting> {
        match self {
            Self::Cluster => GENERAL_SETTINGS[..5].to_vec(),
            Self::Network => GENERAL_SETTINGS[5..].to_vec(),
            Self::Rules => ElectionRule::ALL.map(Setting::Rule).to_vec(),
            Self::Idle => {
                let is_ungrouped = |name: &&str| !Self::ALL.iter().any(|group| group.options().contains(name));
                OPTIONS.iter().map(|option| option.name).filter(is_ungrouped).filter_map(Setting::named).collect()
            }
            _ => self.options().iter().filter_map(|name| Setting::named(name)).collect(),
        }
    }

    /// Returns whether this section's settings apply only to the modern edition.
    pub const fn is_modern(self) -> bool {
        matches!(self, Self::Scores | Self::Sites)
    }
}
