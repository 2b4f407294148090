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
    let mut views: Vec<View> = Vec::new();
    for output in outputs {
        for mut view in output.views.iter().cloned() {
            if !view.state.is_empty()
                && let Some(mut listing) = output.listing.clone()
            {
                listing.assign_placeholders();
                view.members = listing.mons.into_iter().map(|mon| (mon.name, mon.addr)).collect();
            }
            add_or_update(&mut views, view);
        }
    }
    views
}

/// A view without a state updates only the monitor's release. Any other view updates everything except the release.
fn add_or_update(views: &mut Vec<View>, view: View) {
    const MAX_VIEWS: usize = 64;
    if let Some(existing) = views.iter_mut().find(|existing| existing.mon == view.mon) {
        if view.state.is_empty() {
            existing.release = view.release;
        } else {
            *existing = View { release: existing.release.take(), ..view };
        }
    } else if views.len() < MAX_VIEWS {
        views.push(view);
    }
}
