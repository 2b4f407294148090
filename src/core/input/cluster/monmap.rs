//! Chooses the cluster's current monmap when the input contains several.

use super::{QuorumClaim, StatusClaims};
use crate::input::observation::{Fact, Member, Monmap, Observation, is_ceph_placeholder};

/// Whether this is the one-member monmap of a monitor that belongs to a larger cluster.
pub(crate) fn is_stray_solo_monmap(monmap: &Monmap, observations: &[Observation]) -> bool {
    let [member] = &monmap.members[..] else { return false };
    observations.iter().any(|observation| {
        let Some(larger_monmap) = observation
            .monmap()
            .filter(|candidate| candidate.members.len() > 1 && candidate.member(&member.name).is_some())
        else {
            return false;
        };
        // If the one-member monmap is the newer one, the cluster was really reduced to that monitor, so the larger
        // monmap is obsolete.
        let is_larger_obsolete = larger_monmap.epoch.is_some()
            && larger_monmap.epoch < monmap.epoch
            && observations.iter().any(|solo_observation| {
                solo_observation.monmap() == Some(monmap) && !observation.is_after(solo_observation)
            });
        let is_quorum_status = matches!(observation.fact, Fact::Quorum(_)) && observation.period.is_none();
        larger_monmap.epoch >= monmap.epoch || is_quorum_status && !is_larger_obsolete
    })
}

/// Whether this is the `mon_status` of a monitor in an unrelated cluster. A monitor that was merely created with the
/// wrong fsid is not unrelated: its monmap lists only itself, members of `cluster_monmap`, or `noname-` placeholders
/// from `mon_host`.
pub(crate) fn is_unrelated(observation: &Observation, cluster_monmap: Option<&Monmap>) -> bool {
    let (Fact::Answer(answer), Some(cluster_monmap)) = (&observation.fact, cluster_monmap) else { return false };
    let reported_monmap = &answer.monmap;
    let is_cluster_member = |member: &Member| {
        cluster_monmap
            .members
            .iter()
            .any(|peer| peer.name == member.name || peer.address.is_some() && peer.address == member.address)
    };
    reported_monmap.fsid.as_ref().zip(cluster_monmap.fsid.as_ref()).is_some_and(|(a, b)| a != b)
        && reported_monmap.members.len() > 1
        && !reported_monmap.members.iter().any(|member| is_cluster_member(member) || is_ceph_placeholder(&member.name))
}

/// Whether the newest monmap in the input has other members than `status`, and may have replaced its monmap.
///
/// `ceph status` prints no epoch. It gives way to a `ceph mon dump` below it, and to a dump or log that may be newer
/// and has a further member. A monitor's own monmap may be outdated, and `monmaptool` prints a file that the cluster
/// may never have used.
pub(crate) fn is_monmap_outdated(status: &Observation, observations: &[Observation]) -> bool {
    let Some(old) = status.monmap() else { return false };
    let is_same_cluster = |new: &Monmap| new.fsid.as_ref().zip(old.fsid.as_ref()).is_none_or(|(a, b)| a == b);
    let monmaps = || observations.iter().filter_map(|it| Some((it, it.monmap().filter(|new| is_same_cluster(new))?)));
    let newest_epoch = monmaps().filter_map(|(_, monmap)| monmap.epoch).max().filter(|epoch| Some(*epoch) > old.epoch);
    let may_replace = |(source, new): (&Observation, &Monmap)| {
        let is_dump = source.source.summary == "ceph mon dump";
        let has_further_member = new.members.iter().any(|member| old.member(&member.name).is_none());
        old.epoch.is_some()
            || is_dump && source.is_after(status)
            || (is_dump || source.period.is_some()) && has_further_member && !status.is_after(source)
    };
    monmaps()
        .filter(|(_, new)| new.epoch.is_some() && new.epoch == newest_epoch && !new.has_same_members(old))
        .any(may_replace)
}

/// Picks the cluster (by fsid) that the observations support best, and returns its newest monmap. Ties go to the most
/// detailed monmap.
pub(crate) fn choose_monmap(observations: &[Observation]) -> Option<&Monmap> {
    let monmaps = || {
        observations.iter().filter_map(|observation| {
            Some((observation, observation.monmap().filter(|monmap| !monmap.members.is_empty())?))
        })
    };
    let evidence_weight = |monmap: &Monmap| {
        let same_cluster_monmaps = monmaps().filter(|(_, other_monmap)| {
            other_monmap.fsid.is_none() || monmap.fsid.is_none() || other_monmap.fsid == monmap.fsid
        });
        let weight = |(observation, other_monmap): (&Observation, &Monmap)| match observation.fact {
            Fact::Quorum(_) => 2 * observation.monitors.len(),
            _ => usize::from(other_monmap.epoch != Some(0)),
        };
        same_cluster_monmaps.map(weight).sum::<usize>()
    };
    let monmaps_with_fsid =
        monmaps().filter(|(_, monmap)| monmap.fsid.is_some() && !is_stray_solo_monmap(monmap, observations));
    let fsid = monmaps_with_fsid
        .rev()
        .max_by_key(|(_, monmap)| evidence_weight(monmap))
        .and_then(|(_, monmap)| monmap.fsid.as_ref());
    let candidates = || {
        monmaps().filter(|(_, monmap)| {
            (monmap.fsid.is_none() || monmap.fsid.as_ref() == fsid) && !is_stray_solo_monmap(monmap, observations)
        })
    };
    let (newest_source, newest) = candidates().max_by_key(|(observation, monmap)| {
        (
            monmap.epoch,
            observation.period.is_none(),
            matches!(observation.fact, Fact::Quorum(_)),
            monmap.is_in_rank_order,
        )
    })?;
    // `ceph status` prints no monmap epoch. It is still more recent than a quorum above it in the same file, and than a
    // monmap from a log or an out-of-quorum monitor.
    let replaces_newest = |monmap: &&Monmap| monmap.epoch.is_none() && !monmap.has_same_members(newest);
    let is_quorum_status =
        |observation: &Observation| matches!(observation.fact, Fact::Quorum(_)) && observation.period.is_none();
    let replacement = match QuorumClaim::from_observation(newest_source).filter(|_| is_quorum_status(newest_source)) {
        Some(claim) => {
            let later_claims = StatusClaims { observations, monmap: Some(newest) }.later_than(&claim);
            later_claims.iter().rev().find_map(|claim| claim.observation.monmap()).filter(replaces_newest)
        }
        None => candidates()
            .filter(|(source, _)| is_quorum_status(source) && !is_monmap_outdated(source, observations))
            .map(|(_, monmap)| monmap)
            .rfind(replaces_newest),
    };
    replacement.or(Some(newest))
}
