//! What monitors said of themselves becomes part of the cluster: each starts with the map that it had.

use super::opened::View;
use crate::mon::{MonId, State};
use crate::scenario::format::read::check_name;
use crate::scenario::{Led, MonSpec, Origin, Scenario, Starts, addr_key, default_addr, limits};

/// Monitors that only somebody's own map names come last, without a seat, as a document has them that is read again.
pub(super) fn note(scenario: &mut Scenario, views: &[View]) {
    let answered = || views.iter().filter(|view| !view.state.is_empty());
    let mut place = 0;
    loop {
        let known = |view: &&View| scenario.monitors.iter().any(|mon| mon.name == view.mon);
        if place == scenario.monitors.len() {
            let Some(stranger) = answered().find(|view| !known(view)) else { return };
            let own = stranger.members.iter().find(|(name, _)| *name == stranger.mon);
            if add(scenario, &stranger.mon, own.map_or("", |(_, addr)| addr)).is_none() {
                return;
            }
        }
        let name = &scenario.monitors[place].name;
        if let Some(view) = answered().find(|view| view.mon == *name) {
            note_one(scenario, place, view);
        }
        place += 1;
    }
}

fn note_one(scenario: &mut Scenario, place: usize, view: &View) {
    let epoch = view.monmap_epoch.and_then(|epoch| u32::try_from(epoch).ok());
    let epoch = epoch.filter(|epoch| u64::from(*epoch) <= limits::EPOCH_MAX).unwrap_or(scenario.monmap_epoch);
    let fsid = view.fsid.clone().filter(|own| scenario.fsid.as_ref().is_some_and(|others| others != own));
    let seated = scenario.monitors.iter().filter(|mon| mon.seat);
    let everybodys = seated.map(|mon| (&mon.name, &mon.addr)).eq(view.members.iter().map(|(name, addr)| (name, addr)));
    let is_seated = scenario.monitors[place].seat;
    let state = State::ALL.into_iter().find(|state| state.name() == view.state);
    let own = view.members.iter().find(|(name, _)| *name == view.mon);
    let own = own.map(|(_, addr)| addr.clone());
    let elsewhere = own.filter(|addr| *addr != scenario.monitors[place].addr && is_address(addr));
    let is_alone = view.members.len() == 1 && scenario.seats() > 1;
    if is_seated && (fsid.is_some() || is_alone || elsewhere.is_some()) {
        leave_out(scenario, MonId(place as u8));
    }
    let is_apart = !everybodys && !view.members.is_empty() || epoch != scenario.monmap_epoch || fsid.is_some();
    if is_apart || !is_seated {
        let mut members = Vec::new();
        for (name, addr) in view.members.iter().filter(|_| !everybodys || !is_seated) {
            let Some(id) = find(scenario, name).or_else(|| add(scenario, name, addr)) else { continue };
            members.push(id);
        }
        let mon = &mut scenario.monitors[place];
        (mon.own_map, mon.monmap_epoch, mon.fsid) = (members, Some(epoch), fsid);
        mon.public_addr = elsewhere;
    }
    // What a quorum says of its members is said already.
    scenario.monitors[place].state = state.filter(|state| is_apart || !is_seated || !state.in_quorum());
}

/// It runs, but the others never hear it.
fn leave_out(scenario: &mut Scenario, mon: MonId) {
    scenario.monitors[mon.index()].starts = Starts::Up;
    if let Origin::Ceph { down, led, .. } = &mut scenario.origin {
        let place = down.iter().position(|other| *other >= mon).unwrap_or(down.len());
        if down.get(place) != Some(&mon) {
            down.insert(place, mon);
        }
        if *led == Led::Mon(mon) {
            *led = Led::Nobody;
        }
    }
}

fn find(scenario: &Scenario, name: &str) -> Option<MonId> {
    scenario.monitors.iter().position(|mon| mon.name == name).map(|place| MonId(place as u8))
}

fn is_address(addr: &str) -> bool {
    addr_key(addr).1 != u128::MAX && !addr.contains('/')
}

/// `None`: there are too many, or it is no name.
fn add(scenario: &mut Scenario, name: &str, addr: &str) -> Option<MonId> {
    let place = scenario.monitors.len();
    if place as u64 >= limits::MONS_MAX || check_name(name).is_err() {
        return None;
    }
    let is_free = |addr: &String| scenario.monitors.iter().all(|mon| addr_key(&mon.addr) != addr_key(addr));
    let told = Some(addr.to_owned()).filter(|addr| is_address(addr));
    let addr = told.into_iter().chain((place..).map(default_addr)).find(is_free)?;
    scenario.monitors.push(MonSpec { name: name.to_owned(), addr, seat: false, ..MonSpec::nth(place) });
    Some(MonId(place as u8))
}
