//! The state of a cluster as one command printed it, and the scenario that simulates it.

pub(crate) mod hint;
mod json;
mod place;
mod text;

pub(crate) use json::{Kind, recognise, refusal, state};
use place::Location;
pub(crate) use text::{one_dump, stat};

use crate::mon::{MonId, RankSet, Release};
use crate::scenario::format::read::check_name;
use crate::scenario::syntax::{DocError, Place};
use crate::scenario::{
    Edition, Led, MonSpec, Origin, RankOrder, Scenario, Session, Starts, Strategy, addr_key, limits, rank_order,
};
use crate::text::{Phrase, Said};

/// Whatever the output does not state is `None` or empty.
#[derive(Default)]
pub(crate) struct ClusterState {
    /// The command, as a person would type it; one of `COMMANDS`.
    pub(crate) command: &'static str,
    pub(crate) monmap_epoch: Option<u64>,
    pub(crate) fsid: Option<String>,
    /// It is of a release with election strategies.
    pub(crate) edition: Edition,
    pub(crate) strategy: Strategy,
    pub(crate) disallowed: String,
    /// The name of the tiebreaker; empty: there is none.
    pub(crate) tiebreaker: String,
    pub(crate) stretch: bool,
    pub(crate) marked_down: String,
    /// `min_mon_release`; 0: not said.
    pub(crate) min_release: u64,
    pub(crate) election_epoch: Option<u64>,
    pub(crate) quorum: Option<RankSet>,
    /// The name of the leader; empty: not said.
    pub(crate) leader: String,
    pub(crate) no_quorum: bool,
    /// `quorum` says which monitors to start in the simulation, but is no evidence of a current quorum.
    pub(crate) is_quorum_assumed: bool,
    /// `None`: as it is now if it names a quorum.
    pub(crate) as_now: Option<bool>,
    pub(crate) quorum_age: Option<u64>,
    /// The output gives neither the election strategy nor the ranks of monitors that are out of quorum.
    pub(crate) is_summary: bool,
    /// Why no scenario can be derived from it, although what it states is valid.
    pub(crate) obstacle: Option<Said>,
    pub(crate) mons: Vec<Member>,
    pub(crate) remarks: Vec<Said>,
}

impl ClusterState {
    fn unread(&mut self, name: &str) {
        self.remarks.push(Phrase::PrintedUnread.with("name", name));
    }

    /// What was read of a field, if it could be; else that is remarked.
    fn if_read<T>(&mut self, name: &str, read: Option<T>) -> Option<T> {
        if read.is_none() {
            self.unread(name);
        }
        read
    }

    /// Since nautilus ranks stay in the map, and elections go as in the modern edition by `classic`.
    fn guess_edition(&mut self) {
        let asks = self.min_release >= u64::from(Release::NAUTILUS.0);
        if asks || self.mons.iter().any(|member| member.of_nautilus) {
            self.edition = Edition::Modern;
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct Member {
    pub(crate) name: String,
    pub(crate) addr: String,
    /// Is its address printed as nautilus and later releases do it?
    of_nautilus: bool,
    location: Location,
    priority: u64,
    weight: u64,
}

impl Member {
    pub(crate) fn new(name: &str, addr: &str) -> Self {
        Self {
            name: name.to_owned(),
            addr: plain_addr(addr),
            of_nautilus: addr.contains("v1:") || addr.contains("v2:"),
            ..Self::default()
        }
    }
}

/// Makes the scenario. Errors have no place yet: they concern the whole.
pub(crate) fn build(mut import: ClusterState) -> Result<Scenario, DocError> {
    import.guess_edition();
    if import.mons.is_empty() || import.mons.len() as u64 > limits::MONS_MAX {
        return refuse(Phrase::PrintedCount.with("count", import.mons.len() as u64).with("most", limits::MONS_MAX));
    }
    let epochs = [import.monmap_epoch, import.election_epoch];
    if let Some(epoch) = epochs.into_iter().flatten().find(|epoch| *epoch > limits::EPOCH_MAX) {
        return refuse(Phrase::PrintedEpoch.with("epoch", epoch));
    }
    let mut scenario = Scenario::of(0);
    scenario.edition = import.edition;
    scenario.strategy = import.strategy;
    scenario.network.session = Session::Messenger;
    scenario.monmap_epoch = import.monmap_epoch.unwrap_or(1) as u32;
    if import.fsid.take_if(|fsid| fsid.len() > limits::NAME_MAX).is_some() {
        import.unread("fsid");
    }
    scenario.fsid = import.fsid.take();
    let quorum = import.quorum.filter(|quorum| !quorum.is_empty());
    let as_now = import.as_now.unwrap_or(true);
    let mut down = Vec::new();
    for (place, member) in import.mons.iter().enumerate() {
        let id = MonId(place as u8);
        let outside = quorum.is_some_and(|quorum| !quorum.contains(crate::mon::Rank(id.0)));
        if outside && as_now {
            down.push(id);
        }
        scenario.monitors.push(MonSpec {
            name: member.name.clone(),
            addr: member.addr.clone(),
            epoch: import.election_epoch.map(|epoch| epoch as u32),
            location: member.location.site(),
            priority: u16::try_from(member.priority).unwrap_or(u16::MAX),
            weight: u16::try_from(member.weight).unwrap_or(u16::MAX),
            starts: if outside && as_now { Starts::Down } else { Starts::Up },
            ..MonSpec::nth(place)
        });
    }
    check_members(&scenario.monitors).or_else(refuse)?;
    scenario.rank_order = scenario.usual_rank_order();
    if scenario.by_rank() != rank_order(&scenario.monitors, RankOrder::AsListed) {
        scenario.rank_order = RankOrder::AsListed;
    }
    for member in import.mons.iter().filter(|m| m.location.is_lost()) {
        import.remarks.push(Phrase::PrintedNoSite.with("name", member.name.as_str()));
    }
    let mut strangers = Vec::new();
    let mut named = |names: &str| -> Vec<MonId> {
        let mut ids = Vec::new();
        for name in names.split([',', ' ']).filter(|name| !name.is_empty()) {
            match scenario.monitors.iter().position(|mon| mon.name == name) {
                Some(place) => ids.push(MonId(place as u8)),
                None => strangers.push(Phrase::PrintedStranger.with("name", name)),
            }
        }
        ids
    };
    scenario.tiebreaker = named(&import.tiebreaker).first().copied();
    scenario.disallowed = named(&import.disallowed);
    scenario.marked_down = named(&import.marked_down);
    scenario.marked_down.sort_by_cached_key(|mon| u64::from(mon.0));
    let led = match named(&import.leader).first() {
        _ if import.is_quorum_assumed => Led::Unsaid,
        // The scenario does not record the monitors that were out of quorum, so it cannot record the quorum.
        _ if !as_now && quorum.is_some_and(|quorum| quorum.len() < import.mons.len()) => Led::Unsaid,
        Some(leader) => Led::Mon(*leader),
        None if import.no_quorum => Led::Nobody,
        None if quorum.is_some() => Led::Unnamed,
        None => Led::Unsaid,
    };
    scenario.origin = Origin::Ceph { command: import.command, down, led };
    import.remarks.append(&mut strangers);
    if import.edition == Edition::Modern {
        scenario.min_release = least_release(&mut import);
    }
    if import.stretch && scenario.tiebreaker.is_none() {
        import.remarks.push(Phrase::PrintedNoTiebreaker.into());
    }
    scenario.import_remarks = import.remarks;
    Ok(scenario)
}

/// The release that the map asks for; one that came after this program counts as the newest it knows.
fn least_release(import: &mut ClusterState) -> Option<Release> {
    let number = import.min_release;
    if number == 0 {
        return None;
    }
    let found = Release::find(&number.to_string());
    let said = match found {
        Some(release) if u64::from(release.0) == number => return found,
        Some(release) => Phrase::PrintedNewer.with("known", release.name()),
        None => Phrase::PrintedNoRelease.into(),
    };
    import.remarks.push(said.with("number", number));
    found
}

fn strategy(number: u64) -> Result<Strategy, Said> {
    let known = Strategy::ALL.into_iter().find(|strategy| *strategy as u64 == number);
    known.ok_or_else(|| Phrase::PrintedNoStrategy.with("number", number))
}

fn refuse<T>(said: Said) -> Result<T, DocError> {
    Err(DocError::new(Place::NOWHERE, said))
}

fn check_members(monitors: &[MonSpec]) -> Result<(), Said> {
    for (place, monitor) in monitors.iter().enumerate() {
        let name = monitor.name.as_str();
        check_name(name)?;
        let key = addr_key(&monitor.addr);
        if key.1 == u128::MAX {
            return Err(Phrase::PrintedNoAddress.with("name", name).with("addr", monitor.addr.as_str()));
        }
        for other in &monitors[..place] {
            if other.name == name {
                return Err(Phrase::DocTwoNamed.with("name", name));
            }
            if addr_key(&other.addr) == key {
                return Err(Phrase::DocSameAddress.with("one", other.name.as_str()).with("other", name));
            }
        }
    }
    Ok(())
}

/// The address to show of what Ceph prints: the old protocol's if there is one, without its nonce.
/// `[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]` and `10.0.0.1:6789/0` both become `10.0.0.1:6789`.
pub(crate) fn plain_addr(printed: &str) -> String {
    let inner = match printed.strip_prefix('[') {
        Some(rest) if rest.starts_with('v') => rest.trim_end_matches(']'),
        _ => printed,
    };
    let last = inner.rsplit(',').next().unwrap_or(inner);
    let v1 = inner.split(',').find_map(|part| part.strip_prefix("v1:"));
    let best = v1.unwrap_or(last.strip_prefix("v2:").unwrap_or(last));
    best.split('/').next().unwrap_or(best).to_owned()
}

#[cfg(test)]
mod tests {
    use super::plain_addr;

    #[test]
    fn every_way_to_print_an_address_is_understood() {
        for (printed, plain) in [
            ("10.0.0.1:6789/0", "10.0.0.1:6789"),
            ("[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]", "10.0.0.1:6789"),
            ("[v2:[fd00::1]:3300/0,v1:[fd00::1]:6789/0]", "[fd00::1]:6789"),
            ("[fd00::1]:6789/0", "[fd00::1]:6789"),
            ("v1:10.0.0.1:6789/0", "10.0.0.1:6789"),
            ("v2:[fd00::1]:3300/0", "[fd00::1]:3300"),
            ("[v2:[fd00::1]:3300/0]", "[fd00::1]:3300"),
            ("10.0.0.1:3300", "10.0.0.1:3300"),
        ] {
            assert_eq!(plain_addr(printed), plain);
        }
    }
}
