//! Chooses the cluster's current monmap when the input contains several.

use crate::input::observation::{Fact, Member, Monmap, Observation};

/// Whether this is the one-member monmap of a monitor that belongs to a larger cluster.
pub(crate) fn is_own_cluster(monmap: &Monmap, observations: &[Observation]) -> bool {
    let [member] = &monmap.members[..] else { return false };
    observations.iter().any(|other| {
        let Some(larger) = other.monmap().filter(|it| it.members.len() > 1 && it.member(&member.name).is_some()) else {
            return false;
        };
        // A monmap that was cut down to one survivor has a higher epoch than the one it replaces.
        let is_replaced = larger.epoch.is_some()
            && larger.epoch < monmap.epoch
            && observations.iter().any(|own| own.monmap() == Some(monmap) && !other.is_after(own));
        let is_live = matches!(other.fact, Fact::Quorum(_)) && other.period.is_none();
        larger.epoch >= monmap.epoch || is_live && !is_replaced
    })
}

/// Whether this is the `mon_status` of a monitor in an unrelated cluster. A monitor that was merely created with the
/// wrong fsid is not unrelated: its monmap lists only itself, members of `cluster_monmap`, or `noname-` placeholders
/// from `mon_host`.
pub(crate) fn is_unrelated(observation: &Observation, ours: Option<&Monmap>) -> bool {
    let (Fact::Answer(answer), Some(ours)) = (&observation.fact, ours) else { return false };
    let theirs = &answer.monmap;
    let is_shared = |member: &Member| {
        ours.members.iter().any(|it| it.name == member.name || it.address.is_some() && it.address == member.address)
    };
    theirs.fsid.as_ref().zip(ours.fsid.as_ref()).is_some_and(|(theirs, ours)| theirs != ours)
        && theirs.members.len() > 1
        && !theirs.members.iter().any(|member| is_shared(member) || member.name.starts_with("noname-"))
}

/// Returns the newest monmap of the cluster with the most evidence. Ties go to the most detailed monmap.
pub(crate) fn choose_monmap(observations: &[Observation]) -> Option<&Monmap> {
    let monmaps =
        || observations.iter().filter_map(|it| Some((it, it.monmap().filter(|monmap| !monmap.members.is_empty())?)));
    let votes = |monmap: &Monmap| {
        let same_cluster =
            monmaps().filter(|(_, other)| other.fsid.is_none() || monmap.fsid.is_none() || other.fsid == monmap.fsid);
        let weight = |(observation, other): (&Observation, &Monmap)| match observation.fact {
            Fact::Quorum(_) => 2 * observation.monitors.len(),
            _ => usize::from(other.epoch != Some(0)),
        };
        same_cluster.map(weight).sum::<usize>()
    };
    let with_fsid = monmaps().filter(|(_, monmap)| monmap.fsid.is_some() && !is_own_cluster(monmap, observations));
    let fsid = with_fsid.rev().max_by_key(|(_, monmap)| votes(monmap)).and_then(|(_, monmap)| monmap.fsid.as_ref());
    let candidates = || {
        monmaps().filter(|(_, it)| (it.fsid.is_none() || it.fsid.as_ref() == fsid) && !is_own_cluster(it, observations))
    };
    let newest = candidates().max_by_key(|(observation, monmap)| {
        (monmap.epoch, observation.period.is_none(), matches!(observation.fact, Fact::Quorum(_)), monmap.is_ranked)
    })?;
    // `ceph status` prints no epoch, but is newer than a monmap in the logs or of a monitor that is out of quorum.
    let has_other_members = |monmap: &Monmap| {
        monmap.members.len() != newest.1.members.len()
            || monmap.members.iter().any(|it| newest.1.member(&it.name).is_none())
    };
    let is_live =
        |observation: &Observation| matches!(observation.fact, Fact::Quorum(_)) && observation.period.is_none();
    let mut live = candidates().filter(|(observation, monmap)| is_live(observation) && monmap.epoch.is_none());
    let live = live.rfind(|(_, monmap)| !is_live(newest.0) && has_other_members(monmap));
    Some(live.unwrap_or(newest).1)
}
