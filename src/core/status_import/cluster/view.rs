//! The part of an observation from which the monmap, the quorum and the ranks are chosen.

use crate::status_import::observation::{Answer, Monmap, Quorum, Source};

/// What one command output or line says about the members of a cluster.
///
/// By default, it is status output. A type with timestamps or health checks also implements the methods from
/// `has_timestamp` to `is_health_ok`.
pub trait ClusterView: Clone {
    fn monitors(&self) -> &[String];
    fn source(&self) -> &Source;
    fn quorum(&self) -> Option<&Quorum>;
    fn answer(&self) -> Option<&Answer>;
    /// The rank of the only monitor in `monitors`, according to output that has no complete monmap.
    fn rank(&self) -> Option<u8>;
    fn monmap(&self) -> Option<&Monmap>;
    fn monmap_mut(&mut self) -> Option<&mut Monmap>;

    fn has_timestamp(&self) -> bool {
        false
    }

    /// Whether this is known to be later than `other`. Files without timestamps are unordered.
    fn is_after(&self, other: &Self) -> bool {
        self.source().is_below(other.source())
    }

    /// Whether this log line takes precedence over `status`, because it is no older than the log below that status.
    fn updates(&self, _status: &Self) -> bool {
        false
    }

    /// Whether this says that the health check `MON_DOWN` has cleared.
    fn clears_mon_down(&self) -> bool {
        false
    }

    fn is_health_ok(&self) -> bool {
        false
    }

    /// Whether this is status output, rather than a log line, that shows a quorum or the state of a monitor.
    fn is_status(&self) -> bool {
        !self.has_timestamp() && (self.quorum().is_some() || self.answer().is_some())
    }

    /// Whether this is status output that is current when it is printed. Health checks can lag behind an election.
    fn is_snapshot(&self) -> bool {
        self.is_status() && !self.is_health_output()
    }

    /// Whether this quorum comes from a health check that has no timestamp, as in the output of `ceph health`.
    fn is_health_output(&self) -> bool {
        !self.has_timestamp() && self.quorum().is_some_and(|quorum| quorum.is_from_health)
    }
}
