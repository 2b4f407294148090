//! Several answers in one paste: one cluster to start, in which each monitor is as it said of itself.

use super::commands::{Answer, Found};
use super::opened::{Opened, View};
use super::own_maps;
use super::refusal::then_run;
use crate::input::observation::{Fact, Observation};
use crate::mon::{MonId, Release};
use crate::scenario::format::keywords::OTHER_TOOLS;
use crate::scenario::{DocError, Edition, Led, Origin, Place, Scenario, Starts};
use crate::text::{Phrase, Said};

/// More than anybody has; a log can name any number of things.
const MOST: usize = 64;

#[derive(Default)]
pub(super) struct Merged {
    found: Vec<&'static str>,
    clusters: Vec<Cluster>,
    views: Vec<View>,
    /// Why the first output that isn't enough isn't.
    error: Option<DocError>,
}

/// What was said of one cluster, by its fsid if that was printed.
struct Cluster {
    fsid: Option<String>,
    map: Scenario,
    worth: Worth,
    now: Option<Now>,
    /// The epochs of its maps.
    epochs: Vec<u32>,
}

/// Of two maps the newer counts, unless it was guessed; then a quorum's; then the one that leaves less open; then the
/// later.
type Worth = (bool, u32, bool, std::cmp::Reverse<usize>);

/// Who runs, and who leads.
struct Now {
    command: &'static str,
    /// One that is alone in its own map knows nothing of the others.
    of_several: bool,
    has_quorum: bool,
    /// Whether the output shows the quorum or its absence, even if the scenario does not record that.
    is_quorum_known: bool,
    epoch: Option<u32>,
    up: Vec<String>,
    led: Led,
    leader: Option<String>,
}

impl Merged {
    pub(super) fn add(&mut self, command: &'static str, found: &Found) {
        let answer = match found {
            Ok(Answer { obstacle: Some(error), .. }) | Err(error) => {
                self.error.get_or_insert_with(|| error.clone());
                return;
            }
            Ok(answer) => answer,
        };
        if !self.found.contains(&command) {
            self.found.push(command);
        }
        for view in &answer.views {
            self.see(view);
        }
        if let Some(scenario) = &answer.scenario {
            self.add_cluster(scenario, answer);
        }
    }

    /// The last answer of a monitor counts. Some commands say only which release it is.
    fn see(&mut self, view: &View) {
        let count = self.views.len();
        match self.views.iter_mut().find(|known| known.mon == view.mon) {
            Some(known) if view.state.is_empty() => known.release.clone_from(&view.release),
            Some(known) => {
                let release = view.release.clone().or_else(|| known.release.take());
                *known = View { release, ..view.clone() };
            }
            None if count < MOST => self.views.push(view.clone()),
            None => {}
        }
    }

    fn add_cluster(&mut self, scenario: &Scenario, answer: &Answer) {
        let now = answer.tells_who_is_up.then(|| Now::of(scenario, &answer.facts));
        let of_quorum = now.as_ref().is_some_and(|now| now.of_several && now.has_quorum);
        let open = std::cmp::Reverse(scenario.import_remarks.len());
        let worth = (!answer.is_guessed, scenario.monmap_epoch, of_quorum, open);
        let is_same =
            |cluster: &&mut Cluster| cluster.fsid == scenario.fsid || cluster.fsid.is_none() || scenario.fsid.is_none();
        let Some(cluster) = self.clusters.iter_mut().rev().find(is_same) else {
            if self.clusters.len() < MOST {
                let epochs = if answer.is_guessed { Vec::new() } else { vec![scenario.monmap_epoch] };
                let fsid = scenario.fsid.clone();
                self.clusters.push(Cluster { fsid, map: scenario.clone(), worth, now, epochs });
            }
            return;
        };
        if !answer.is_guessed && !cluster.epochs.contains(&scenario.monmap_epoch) && cluster.epochs.len() < MOST {
            cluster.epochs.push(scenario.monmap_epoch);
        }
        if cluster.fsid.is_none() {
            cluster.fsid.clone_from(&scenario.fsid);
        }
        if worth >= cluster.worth {
            cluster.map = scenario.clone();
            cluster.worth = worth;
        }
        // What a monitor reports outranks a quorum that is only assumed.
        let key = |now: &Now| (now.of_several, now.led != Led::Unsaid, now.has_quorum, now.epoch, now.leader.is_some());
        if let Some(now) = now.filter(|now| cluster.now.as_ref().is_none_or(|known| key(now) >= key(known))) {
            cluster.now = Some(now);
        }
    }

    /// The cluster that most monitors know, else the one that was named first; or why there is none.
    pub(super) fn finish(self, damage: Option<DocError>) -> Result<Opened, Option<DocError>> {
        let Self { found, mut clusters, views, error } = self;
        let known = |cluster: &Cluster| views.iter().filter(|view| view.fsid == cluster.fsid).count();
        let most = clusters.iter().map(known).max().unwrap_or_default();
        let Some(place) = clusters.iter().position(|cluster| known(cluster) == most) else {
            let lost = views.iter().max_by_key(|view| !view.state.is_empty()).map(|view| {
                let phrase = if view.state.is_empty() { Phrase::GivenOneMon } else { Phrase::GivenEmptyMap };
                DocError::new(Place::NOWHERE, then_run(phrase.with("name", view.mon.as_str())))
            });
            return Err(damage.or(error).or(lost));
        };
        let cluster = clusters.swap_remove(place);
        let mut scenario = cluster.map;
        // A map that a monitor has itself counts for that one.
        let is_own = |epoch: &u32| views.iter().any(|view| view.monmap_epoch == Some((*epoch).into()));
        if cluster.epochs.len() > 1 && !cluster.epochs.iter().all(is_own) {
            let count = cluster.epochs.len() as u64;
            let newest = Phrase::PrintedNewest.with("count", count).with("epoch", u64::from(scenario.monmap_epoch));
            scenario.import_remarks.push(newest);
        }
        let now = cluster.now.filter(|now| now.of_several || scenario.monitors.len() == 1);
        say_what_is_open(&mut scenario.import_remarks, now.as_ref().is_some_and(|now| now.is_quorum_known));
        if let Some(mut now) = now {
            if now.has_ended(&views) {
                now = Now { has_quorum: false, led: Led::Nobody, leader: None, ..now };
            }
            now.start(&mut scenario, &views);
        }
        if !clusters.is_empty() && most == 0 {
            scenario.import_remarks.push(Phrase::GivenClusters.with("count", clusters.len() as u64 + 1));
        }
        scenario.fsid = scenario.fsid.or(cluster.fsid);
        run_releases(&mut scenario, &views);
        let remarks = each_view(&scenario, &views);
        own_maps::note(&mut scenario, &views);
        scenario.import_remarks.extend(remarks);
        let left_out = damage.map(|error| Phrase::GivenLeftOut.with("line", u64::from(error.line)));
        scenario.import_remarks.extend(left_out);
        let found = found.into_iter().map(str::to_owned).collect();
        Ok(Opened { scenario, views, found, ..Opened::default() })
    }
}

/// One output may leave open what another one says.
fn say_what_is_open(remarks: &mut Vec<Said>, is_quorum_known: bool) {
    let neither = Said::from(Phrase::PrintedRanksGuessed);
    match remarks.iter_mut().find(|said| **said == neither) {
        Some(said) if is_quorum_known => *said = Phrase::GivenRanks.into(),
        None if !is_quorum_known => remarks.push(Phrase::GivenQuorum.into()),
        _ => {}
    }
}

impl Now {
    fn of(scenario: &Scenario, facts: &[Observation]) -> Self {
        let name = |id: MonId| scenario.monitors.get(id.index()).map(|mon| mon.name.clone());
        let (command, led) = match &scenario.origin {
            Origin::Ceph { command, led, .. } => (*command, *led),
            Origin::Written => (OTHER_TOOLS, Led::Unsaid),
        };
        let leader = if let Led::Mon(id) = led { name(id) } else { None };
        let up = scenario.monitors.iter().filter(|mon| mon.starts == Starts::Up).map(|mon| mon.name.clone());
        let epoch = scenario.monitors.first().and_then(|mon| mon.epoch);
        let of_several = scenario.monitors.len() > 1;
        let is_quorum_known = led != Led::Unsaid || facts.iter().any(|it| matches!(it.fact, Fact::Quorum(_)));
        Self {
            command,
            of_several,
            has_quorum: led != Led::Nobody,
            is_quorum_known,
            epoch,
            up: up.collect(),
            led,
            leader,
        }
    }

    /// Whether a member of this quorum reported from a later epoch that it is out of quorum.
    fn has_ended(&self, views: &[View]) -> bool {
        let Some(epoch) = self.epoch else { return false };
        views.iter().any(|view| {
            self.up.contains(&view.mon)
                && view.election_epoch > Some(epoch.into())
                && !["leader", "peon"].contains(&view.state.as_str())
        })
    }

    /// Starts the monitors as they were: those that answered run, whatever others say of them.
    fn start(&self, scenario: &mut Scenario, views: &[View]) {
        let answered: Vec<&View> = views.iter().filter(|view| !view.state.is_empty()).collect();
        let heard = |name: &String| answered.iter().any(|view| view.outside_quorum.contains(name));
        let mut down = Vec::new();
        for (place, mon) in scenario.monitors.iter_mut().enumerate() {
            let own = answered.iter().find(|view| view.mon == mon.name);
            mon.epoch = own.and_then(|view| u32::try_from(view.election_epoch?).ok()).or(self.epoch).or(mon.epoch);
            let runs = match own {
                // It runs, but something keeps it out that isn't known: here it would be in at once.
                Some(own) => !self.has_quorum || ["leader", "peon"].contains(&own.state.as_str()),
                None if !self.has_quorum && answered.len() > 1 => heard(&mon.name),
                None => self.up.contains(&mon.name),
            };
            mon.starts = if runs { Starts::Up } else { Starts::Down };
            if !runs {
                down.push(MonId(place as u8));
            }
        }
        let place = self.leader.as_ref().and_then(|name| scenario.monitors.iter().position(|mon| mon.name == *name));
        let told = place.map_or(self.led, |place| Led::Mon(MonId(place as u8)));
        if let Origin::Ceph { command, down: outside, led } = &mut scenario.origin {
            *command = self.command;
            *outside = down;
            *led = if matches!(told, Led::Mon(_)) && place.is_none() { Led::Unnamed } else { told };
        }
    }
}

/// An upgrade on its way: monitors of several releases.
fn run_releases(scenario: &mut Scenario, views: &[View]) {
    let mut said = views.iter().filter_map(|view| Release::find(view.release.as_ref()?));
    let least = scenario.min_release.unwrap_or_default();
    let differ = said.next().is_some_and(|first| first < least || said.any(|other| other != first));
    if scenario.edition != Edition::Modern || !differ {
        return;
    }
    for mon in &mut scenario.monitors {
        let view = views.iter().find(|view| view.mon == mon.name);
        mon.release = view.and_then(|view| Release::find(view.release.as_ref()?));
    }
}

/// Says that several monitors answered, and what one of them sees that the others don't.
fn each_view(scenario: &Scenario, views: &[View]) -> Vec<Said> {
    let mut said = Vec::new();
    let answered: Vec<&View> = views.iter().filter(|view| !view.state.is_empty()).collect();
    if answered.len() < 2 {
        return said;
    }
    let states: Vec<String> = answered.iter().map(|view| ["mon.", &view.mon, " ", &view.state].concat()).collect();
    let count = answered.len() as u64;
    said.push(Phrase::GivenAnswers.with("count", count).with("states", states.join(", ")));
    said.extend(halves(&answered));
    for view in answered {
        let epoch = view.monmap_epoch.unwrap_or_default();
        let phrase = if view.fsid.is_some() && view.fsid != scenario.fsid {
            Phrase::GivenOtherCluster
        } else if scenario.monitors.iter().all(|mon| mon.name != view.mon) {
            Phrase::GivenNoSeat
        } else if epoch != u64::from(scenario.monmap_epoch) {
            Phrase::GivenOtherMap
        } else {
            continue;
        };
        said.push(phrase.with("name", view.mon.as_str()).with("epoch", epoch));
    }
    said
}

/// Monitors that hear some of the others each, but no two of them the same.
fn halves(answered: &[&View]) -> Option<Said> {
    let heard = |view: &&&View| view.outside_quorum.len() > 1 && view.outside_quorum.contains(&view.mon);
    let mut groups = answered.iter().filter(heard).map(|view| &view.outside_quorum);
    let some = groups.next()?;
    let others = groups.find(|others| others.iter().all(|mon| !some.contains(mon)))?;
    let names = |mons: &[String]| mons.iter().map(|mon| ["mon.", mon].concat()).collect::<Vec<_>>().join(", ");
    Some(Phrase::GivenHalves.with("some", names(some)).with("others", names(others)))
}
