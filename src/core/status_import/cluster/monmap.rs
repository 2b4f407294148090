//! Chooses the cluster's current monmap when the input contains several.

use super::{ClusterView, QuorumClaim, StatusClaims, known_to_differ};
use crate::status_import::observation::{Member, Monmap, is_ceph_placeholder};

/// Whether this is the one-member monmap of a monitor that belongs to a larger cluster.
pub fn is_stray_solo_monmap<O: ClusterView>(monmap: &Monmap, observations: &[O]) -> bool {
    let [member] = &monmap.members[..] else { return false };
    for (source, larger_monmap) in monmaps_with_sources(observations) {
        if larger_monmap.members.len() <= 1 || larger_monmap.member(&member.name).is_none() {
            continue;
        }
        if monmap.epoch.is_none_or(|solo_epoch| larger_monmap.epoch.is_some_and(|epoch| epoch >= solo_epoch)) {
            return true;
        }

        // The one-member monmap may be the newer one, if the cluster was really reduced to that monitor. Only a
        // quorum's status disproves that, if it prints no epoch or follows every copy of the one-member monmap.
        let may_be_newer = |solo: &O| solo.monmap() == Some(monmap) && !source.is_after(solo);
        let is_larger_obsolete = larger_monmap.epoch.is_some() && observations.iter().any(may_be_newer);
        if is_quorum_status(source) && !is_larger_obsolete {
            return true;
        }
    }
    false
}

fn is_quorum_status<O: ClusterView>(observation: &O) -> bool {
    observation.quorum().is_some() && !observation.has_timestamp()
}

/// Whether this is the `mon_status` of a monitor in an unrelated cluster. A monitor that was merely created with the
/// wrong fsid is not unrelated: its monmap lists only itself, members of `cluster_monmap`, or `noname-` placeholders
/// from `mon_host`.
pub fn is_unrelated<O: ClusterView>(observation: &O, cluster_monmap: Option<&Monmap>) -> bool {
    let (Some(answer), Some(cluster_monmap)) = (observation.answer(), cluster_monmap) else { return false };
    let reported_monmap = &answer.monmap;
    let is_cluster_member = |member: &Member| {
        let has_same_address = |peer: &Member| peer.address.is_some() && peer.address == member.address;
        cluster_monmap.members.iter().any(|peer| peer.name == member.name || has_same_address(peer))
    };

    known_to_differ(&reported_monmap.fsid, &cluster_monmap.fsid)
        && reported_monmap.members.len() > 1
        && !reported_monmap.members.iter().any(|member| is_cluster_member(member) || is_ceph_placeholder(&member.name))
}

/// Whether the newest monmap in the input has other members than `status`, and may have replaced its monmap.
///
/// A higher epoch decides that, unless the status has none, as with `ceph status`. See `may_replace` for that case.
pub fn is_monmap_outdated<O: ClusterView>(status: &O, observations: &[O]) -> bool {
    let Some(old) = status.monmap() else { return false };
    let monmaps = || monmaps_with_sources(observations).filter(|(_, new)| !known_to_differ(&new.fsid, &old.fsid));
    let Some(newest_epoch) = monmaps().filter_map(|(_, new)| new.epoch).max() else { return false };
    if old.epoch.is_some_and(|old_epoch| old_epoch >= newest_epoch) {
        return false;
    }

    let mut rivals = monmaps().filter(|(_, new)| new.epoch == Some(newest_epoch) && !new.has_same_members(old));
    rivals.any(|(source, new)| old.epoch.is_some() || may_replace((source, new), (status, old)))
}

/// Whether a monmap may have replaced that of a status without an epoch.
///
/// Such a status gives way to a `ceph mon dump` below it, and to a dump or log that may be newer and has a further
/// member. Other sources do not count: a monitor's own monmap may be outdated, and `monmaptool` prints a file that the
/// cluster may never have used.
fn may_replace<O: ClusterView>((source, new): (&O, &Monmap), (status, old): (&O, &Monmap)) -> bool {
    let is_dump = source.source().summary == "ceph mon dump";
    if is_dump && source.is_after(status) {
        return true;
    }

    let is_log = source.has_timestamp();
    let has_further_member = new.members.iter().any(|member| old.member(&member.name).is_none());
    (is_dump || is_log) && has_further_member && !status.is_after(source)
}

/// Picks the cluster (by fsid) that the observations support best, and returns its monmap with the highest epoch. Ties
/// go to the most detailed monmap. A more recent `ceph status` with other members overrides that choice.
pub fn choose_monmap<O: ClusterView>(observations: &[O]) -> Option<&Monmap> {
    let fsid = best_supported_fsid(observations);
    let candidates = || {
        nonempty_monmaps(observations).filter(|(_, monmap)| {
            (monmap.fsid.is_none() || monmap.fsid.as_ref() == fsid) && !is_stray_solo_monmap(monmap, observations)
        })
    };
    let (newest_source, newest) = candidates().max_by_key(|(source, monmap)| {
        (monmap.epoch, !source.has_timestamp(), source.quorum().is_some(), monmap.is_in_rank_order())
    })?;

    // `ceph status` prints no monmap epoch. It is still more recent than a quorum above it in the same file, and than a
    // monmap from a log or an out-of-quorum monitor.
    let replaces_newest = |monmap: &&Monmap| monmap.epoch.is_none() && !monmap.has_same_members(newest);
    let replacement = if is_quorum_status(newest_source)
        && let Some(claim) = QuorumClaim::from_observation(newest_source)
    {
        let later_claims = StatusClaims { observations, monmap: Some(newest) }.later_than(&claim);
        later_claims.iter().rev().find_map(|claim| claim.observation.monmap()).filter(replaces_newest)
    } else {
        candidates()
            .filter(|(source, _)| is_quorum_status(*source) && !is_monmap_outdated(*source, observations))
            .map(|(_, monmap)| monmap)
            .rfind(replaces_newest)
    };
    Some(replacement.unwrap_or(newest))
}

/// Returns the fsid with the most evidence. Ties go to the first.
fn best_supported_fsid<O: ClusterView>(observations: &[O]) -> Option<&String> {
    let (_, best) = nonempty_monmaps(observations)
        .filter(|(_, monmap)| monmap.fsid.is_some() && !is_stray_solo_monmap(monmap, observations))
        .rev()
        .max_by_key(|(_, monmap)| support_score(monmap, observations))?;
    best.fsid.as_ref()
}

/// Measures how well the observations support the cluster that `monmap` belongs to. A quorum scores 2 for each member.
/// Any other monmap scores 1, unless it has epoch 0, which means that its monitor has never joined a cluster.
fn support_score<O: ClusterView>(monmap: &Monmap, observations: &[O]) -> usize {
    nonempty_monmaps(observations)
        .filter(|(_, other)| !known_to_differ(&other.fsid, &monmap.fsid))
        .map(|(source, other)| match source.quorum() {
            Some(_) => 2 * source.monitors().len(),
            None => usize::from(other.epoch != Some(0)),
        })
        .sum()
}

fn monmaps_with_sources<O: ClusterView>(observations: &[O]) -> impl DoubleEndedIterator<Item = (&O, &Monmap)> {
    observations.iter().filter_map(|observation| Some((observation, observation.monmap()?)))
}

fn nonempty_monmaps<O: ClusterView>(observations: &[O]) -> impl DoubleEndedIterator<Item = (&O, &Monmap)> {
    monmaps_with_sources(observations).filter(|(_, monmap)| !monmap.members.is_empty())
}
