//! Collects what each monitor reports about itself in `mon_status` and `ceph mon metadata`.

use super::commands::ParsedOutput;

/// A monitor's description of itself and its cluster. A value that the output lacks is empty or `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// The monitor's name, without the `mon.` prefix.
    pub mon: String,
    pub rank: Option<u8>,
    /// Ceph's name for the state: `probing`, `synchronizing`, `electing`, `leader` or `peon`.
    pub state: String,
    pub fsid: Option<String>,
    pub monmap_epoch: Option<u64>,
    pub election_epoch: Option<u64>,
    /// The name and address of each member of this monitor's monmap, in rank order.
    pub members: Vec<(String, String)>,
    /// The monitors that this one can reach while there is no quorum, including itself.
    pub outside_quorum: Vec<String>,
    /// The monitor's release, such as `squid`.
    pub release: Option<String>,
}

/// Returns the latest status of each monitor, with its release from any output.
pub(super) fn latest_views<'a>(outputs: impl Iterator<Item = &'a ParsedOutput>) -> Vec<View> {
    const MAX_VIEWS: usize = 64;
    let mut views: Vec<View> = Vec::new();
    for (view, listing) in outputs.flat_map(|parsed| parsed.views.iter().map(|view| (view, &parsed.listing))) {
        let mut view = view.clone();
        if let Some(mut listing) = listing.as_ref().filter(|_| !view.state.is_empty()).cloned() {
            listing.assign_placeholders();
            view.members = listing.mons.into_iter().map(|mon| (mon.name, mon.addr)).collect();
        }
        match views.iter().position(|existing| existing.mon == view.mon) {
            Some(index) if view.state.is_empty() => views[index].release = view.release,
            Some(index) => views[index] = View { release: views[index].release.take(), ..view },
            None if views.len() < MAX_VIEWS => views.push(view),
            None => {}
        }
    }
    views
}
