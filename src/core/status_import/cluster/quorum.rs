//! Chooses among the quorums that status output reports.

use super::{ClusterView, is_stray_solo_monmap, known_to_differ};
use crate::status_import::observation::{Monmap, Quorum};

/// How long after an election health checks can still report the previous quorum.
pub const MAX_HEALTH_LAG_SECS: u64 = 60;

/// A quorum as reported by one command output or log line. It may be outdated.
#[derive(Clone)]
pub struct QuorumClaim<'a, O> {
    pub observation: &'a O,
    /// The quorum's members. Empty if the output only proves that a quorum exists.
    pub members: &'a [String],
    pub leader: Option<&'a str>,
    pub size: Option<usize>,
    pub epoch: Option<u64>,
    pub age_secs: Option<u64>,
}

impl<'a, O: ClusterView> QuorumClaim<'a, O> {
    pub fn from_observation(observation: &'a O) -> Option<Self> {
        let Quorum { leader, size, epoch, age_secs, .. } = observation.quorum()?;
        let claim = Self::without_details(observation);
        Some(Self { leader: leader.as_deref(), size: *size, epoch: *epoch, age_secs: *age_secs, ..claim })
    }

    pub fn without_details(observation: &'a O) -> Self {
        Self { observation, members: observation.monitors(), leader: None, size: None, epoch: None, age_secs: None }
    }

    pub fn contains(&self, name: &str) -> bool {
        self.members.iter().any(|member| member == name)
    }

    pub fn has_same_members(&self, other: &Self) -> bool {
        self.members.len() == other.members.len() && self.members.iter().all(|member| other.contains(member))
    }

    /// Whether this claim has the members of `other`, and either the same epoch or none.
    pub(super) fn repeats(&self, other: &Self) -> bool {
        self.has_same_members(other) && (self.epoch.is_none() || self.epoch == other.epoch)
    }

    /// Whether the claims disagree about the members of the quorum or of the monmap.
    fn differs_from(&self, other: &Self) -> bool {
        !self.has_same_members(other)
            || known_to_differ(&self.size, &other.size)
            || self.observation.monmap().zip(other.observation.monmap()).is_some_and(|(a, b)| !a.has_same_members(b))
    }

    /// Whether the input establishes that this claim is more recent than `other`.
    pub fn is_newer_than(&self, other: &Self) -> bool {
        if known_to_differ(&self.epoch, &other.epoch) {
            return self.epoch > other.epoch;
        }
        // A log that was merely pasted below a status may be older.
        if self.is_from_log() && !other.is_from_log() {
            return self.observation.updates(other.observation);
        }
        self.observation.is_after(other.observation)
    }

    /// Whether a member's `mon_status` shows that it has since left this quorum.
    pub fn is_ended_by(&self, status: &O) -> bool {
        let Some(answer) = status.answer() else { return false };
        if answer.state.in_quorum() {
            return false;
        }

        match (answer.epoch, self.epoch) {
            (Some(status_epoch), Some(quorum_epoch)) => status_epoch >= quorum_epoch,
            // Without both epochs, assume that `status` is newer, unless this claim is status output below it.
            _ => self.is_from_log() || !self.observation.is_after(status),
        }
    }

    /// Whether the quorum comes from a health message.
    pub fn is_from_health(&self) -> bool {
        self.observation.quorum().is_some_and(|quorum| quorum.is_from_health)
    }

    /// Whether the quorum comes from a health check in the cluster log. Unlike `is_from_log`, this needs no timestamp.
    fn is_logged_check(&self) -> bool {
        self.observation.quorum().is_some_and(|quorum| quorum.is_log_entry)
    }

    pub fn is_from_socket(&self) -> bool {
        self.observation.quorum().is_some_and(|quorum| quorum.is_from_socket)
    }

    pub fn is_from_log(&self) -> bool {
        self.observation.has_timestamp()
    }
}

/// A view of the quorums reported by status commands, excluding logs and output from other clusters.
#[derive(Clone)]
pub struct StatusClaims<'a, O> {
    pub observations: &'a [O],
    pub monmap: Option<&'a Monmap>,
}

// Deriving it would require the observations to be `Copy`.
impl<O: Clone> Copy for StatusClaims<'_, O> {}

impl<'a, O: ClusterView> StatusClaims<'a, O> {
    pub fn iter(self) -> impl Iterator<Item = QuorumClaim<'a, O>> {
        let is_other_cluster = move |monmap: &Monmap| {
            self.monmap.is_some_and(|chosen_monmap| known_to_differ(&monmap.fsid, &chosen_monmap.fsid))
                || is_stray_solo_monmap(monmap, self.observations)
        };
        self.observations
            .iter()
            .filter(move |observation| {
                !observation.has_timestamp() && !observation.monmap().is_some_and(is_other_cluster)
            })
            .filter_map(QuorumClaim::from_observation)
    }

    /// Returns the claim that best shows the current quorum. It prefers a claim that lists members, then status output
    /// to health checks, then the highest epoch, and then the last in the input.
    pub fn newest(self) -> Option<QuorumClaim<'a, O>> {
        let is_cleared_check = |claim: &QuorumClaim<'_, O>| claim.is_logged_check() && self.may_have_cleared(claim);
        let candidates = self.iter().filter(|claim| !is_cleared_check(claim));
        let best = candidates.max_by_key(|claim| {
            let has_members = !claim.members.is_empty();
            let source = claim.observation.source();
            (has_members, !claim.is_from_health(), !claim.is_logged_check(), claim.epoch, source.file, source.line)
        })?;

        // Later output in the same file takes precedence if it differs and prints no epoch. Output with an epoch has
        // already been compared above.
        let later_claims = self.later_than(&best);
        let Some(last) = later_claims.last() else { return Some(best) };
        if last.epoch.is_some() || !last.differs_from(&best) {
            return Some(best);
        }

        // Health output repeats its quorum on several lines, so use the most detailed one.
        let repetitions = later_claims.iter().rev().take_while(|claim| !last.differs_from(claim));
        let detailed = repetitions.min_by_key(|claim| (claim.is_from_health(), claim.observation.monmap().is_none()));
        Some(detailed.cloned().unwrap_or(best))
    }

    /// Returns the claims that follow `earlier` in its file and can replace it, in order.
    pub(super) fn later_than(self, earlier: &QuorumClaim<'a, O>) -> Vec<QuorumClaim<'a, O>> {
        let mut claims: Vec<_> = self
            .iter()
            .filter(|claim| !claim.members.is_empty() && claim.observation.is_after(earlier.observation))
            .collect();
        claims.sort_by_cached_key(|claim| claim.observation.source().line);

        // Keep a health check only if it is more current than the last status.
        let status = claims.iter().rfind(|claim| !claim.is_from_health()).unwrap_or(earlier).clone();
        claims.retain(|claim| !claim.is_from_health() || self.is_health_current(claim, &status));
        claims
    }

    /// Whether the file of `check` also says that it cleared. Without timestamps, a log may be in either order.
    fn may_have_cleared(self, check: &QuorumClaim<'_, O>) -> bool {
        let mut lines = self.observations.iter().filter(|line| line.source().file == check.observation.source().file);
        lines.any(|line| !line.has_timestamp() && line.clears_mon_down())
    }

    /// Whether health output replaces `status`. It must report a monitor as down, because checks can be stale.
    fn is_health_current(self, health: &QuorumClaim<'_, O>, status: &QuorumClaim<'_, O>) -> bool {
        let reports_monitor_down = health.size.is_some_and(|size| size > health.members.len());
        if !reports_monitor_down || health.is_logged_check() || !health.observation.is_after(status.observation) {
            return false;
        }

        // Soon after an election, a check can still list a monitor that has failed.
        let may_be_new_quorum = status.age_secs.is_none_or(|age| age <= MAX_HEALTH_LAG_SECS);
        let may_be_stale = may_be_new_quorum && health.members.len() > status.members.len();
        if may_be_stale {
            return false;
        }

        // The log also repeats lines of `ceph health detail`, but not its first line. Without that line, the check may
        // therefore be an old log entry.
        let has_heading =
            self.observations.iter().any(|line| starts_health_output(line) && line.is_after(status.observation));
        if !has_heading && self.may_have_cleared(health) {
            return false;
        }

        // Later health output replaces the check. In JSON, the overall health can follow the checks of the same output,
        // so it marks a new output only if it is `HEALTH_OK`.
        let is_later_output = |line: &O| {
            line.is_health_output()
                && line.is_after(health.observation)
                && (starts_health_output(line) || line.is_health_ok())
        };
        !self.observations.iter().any(is_later_output)
    }

    /// Fills in the claim's missing leader, size and age from other outputs that report the same quorum.
    pub fn fill_in_details(self, mut claim: QuorumClaim<'a, O>) -> QuorumClaim<'a, O> {
        for other_claim in self.iter() {
            if other_claim.repeats(&claim) {
                claim.leader = claim.leader.or(other_claim.leader);
                claim.size = claim.size.or(other_claim.size);
                claim.age_secs = claim.age_secs.or(other_claim.age_secs);
            }
        }

        // With the classic strategy, the member with the lowest rank leads.
        if claim.observation.monmap().is_some_and(|monmap| monmap.is_classic) {
            claim.leader = claim.leader.or(claim.members.first().map(String::as_str));
        }
        claim
    }
}

fn starts_health_output(line: &impl ClusterView) -> bool {
    line.quorum().is_some_and(|quorum| quorum.starts_health_output)
}
