//! Why a cluster that Ceph printed has no quorum, and what brings it back; or what it can bear to lose.
//!
//! Whatever is said of what would happen was tried out, and comes with the run that shows it.

mod checks;
mod losses;
mod outside;

use serde::Serialize;

use super::wording::{Lang, Phrase};
use crate::mon::{MonId, Span, State};
use crate::player::trial::Calm;
use crate::scenario::{Action, Led, MonSpec, Origin, Scenario, Strategy};
pub use checks::Check;
pub use losses::Loss;
pub use outside::{Outside, Reason};

/// So many ways to bring the quorum back are tried out.
const CURES: usize = 3;

/// The run is opened so long before something is done in it.
const BEFORE: Span = Span::from_secs(1);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Diagnosis {
    /// Whether the input shows a quorum. `false` does not prove that there is none.
    pub quorum: bool,
    pub leader: Option<String>,
    pub monitors: usize,
    /// How many of them hear each other, and how many must.
    pub alive: usize,
    pub needed: usize,
    /// The verdict, then the next step.
    pub says: Vec<String>,
    pub cures: Vec<Cure>,
    pub outside: Vec<Outside>,
    /// In the order in which they can be restarted: the leader last.
    pub losses: Vec<Loss>,
    /// What more there is to say of losses.
    pub notes: Vec<String>,
    pub checks: Vec<Check>,
    /// The pages of docs/clinic.md that fit, by their titles.
    pub clinic: Vec<&'static str>,
}

/// A run that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Show {
    /// What is done in it.
    pub label: String,
    pub scenario: String,
    /// The instant from which on it is worth seeing.
    pub at_ms: u64,
}

/// Monitors whose start brings the quorum back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cure {
    pub start: Vec<String>,
    /// How long it takes until maps can be updated. `None`: it doesn't help.
    pub takes_ms: Option<u64>,
    pub text: String,
    pub show: Show,
}

/// What is looked at: the cluster as it was printed, and as it goes on.
struct Case<'a> {
    scenario: &'a Scenario,
    calm: Calm,
    /// Those that don't answer.
    silent: &'a [MonId],
    lang: Lang,
}

/// `None`: nobody asked Ceph about this cluster.
pub fn diagnose(scenario: &Scenario, lang: Lang) -> Option<Diagnosis> {
    let Origin::Ceph { down, led, .. } = &scenario.origin else {
        return None;
    };
    let case = Case { scenario, calm: Calm::new(scenario), silent: down, lang };
    let all = scenario.seats();
    let counts = Diagnosis {
        monitors: all,
        alive: all - down.len().min(all),
        needed: all / 2 + 1,
        outside: outside::all(&case),
        ..Diagnosis::default()
    };
    Some(match case.calm.leader() {
        _ if *led == Led::Unsaid => case.unknown_quorum(counts),
        Some(leader) if *led == Led::Nobody => case.not_yet(leader, counts),
        Some(leader) => case.healthy(leader, counts),
        None => case.without_quorum(counts),
    })
}

impl Case<'_> {
    /// Did somebody lead when it was printed?
    const fn had_quorum(&self) -> bool {
        matches!(self.scenario.origin, Origin::Ceph { led: Led::Mon(_), .. })
    }

    fn spec(&self, mon: MonId) -> &MonSpec {
        &self.scenario.monitors[mon.index()]
    }

    fn name(&self, mon: MonId) -> String {
        Phrase::Mon.with("mon", &self.spec(mon).name).text(self.lang)
    }

    fn names(&self, mons: &[MonId]) -> Vec<String> {
        mons.iter().map(|mon| self.name(*mon)).collect()
    }

    /// `mon.a, mon.b or mon.c`
    fn any_of(&self, mons: &[MonId]) -> String {
        let names = self.names(mons);
        match names.split_last() {
            Some((last, others)) if !others.is_empty() => {
                [&others.join(self.lang.say(Phrase::ListComma)), self.lang.say(Phrase::ListOr), last].concat()
            }
            _ => names.concat(),
        }
    }

    fn show(&self, label: Phrase, mons: &[MonId], deeds: &[(Span, Action)]) -> Show {
        let names = self.lang.list(&self.names(mons));
        Show {
            label: label.with("mons", &names).text(self.lang),
            scenario: self.calm.document(deeds).to_text(),
            at_ms: self.calm.at().since(crate::mon::Time::ZERO).0.saturating_sub(BEFORE.0) / 1_000,
        }
    }

    /// The run from its beginning, as the monitor does what it does.
    fn watch(&self, mon: MonId) -> Show {
        Show { at_ms: 0, ..self.show(Phrase::DiagnosisWatch, &[mon], &[]) }
    }

    /// The monitors whose view the input gives.
    fn observers(&self) -> String {
        let mut mons = self.living();
        mons.retain(|mon| outside::answered(self, *mon));
        if mons.is_empty() { self.lang.owned(Phrase::DiagnosisObserver) } else { self.lang.list(&self.names(&mons)) }
    }

    /// A monitor that is cut off reports the same as the last survivor, so neither may be assumed.
    fn describe_unheard(&self, unheard: &[MonId], needed: usize) -> String {
        let phrase = if unheard.len() >= needed { Phrase::DiagnosisUnheardMajority } else { Phrase::DiagnosisUnheard };
        phrase.with("mons", self.lang.list(&self.names(unheard))).with("observers", self.observers()).text(self.lang)
    }

    fn unknown_quorum(&self, counts: Diagnosis) -> Diagnosis {
        Diagnosis {
            says: vec![self.lang.owned(Phrase::DiagnosisUnsaid), self.lang.owned(Phrase::DiagnosisAskEach)],
            checks: [checks::query(self, &self.living()), checks::investigate(self, self.silent)].concat(),
            clinic: vec![self.lang.say(Phrase::ClinicTooFew), self.lang.say(Phrase::ClinicOutside)],
            ..counts
        }
    }

    fn without_quorum(&self, counts: Diagnosis) -> Diagnosis {
        let lang = self.lang;
        let (alive, all, needed) = (counts.alive, counts.monitors, counts.needed);
        let missing = needed.saturating_sub(alive);
        let can_start = |mon: &MonId| {
            let name = &self.scenario.monitors[mon.index()].name;
            counts.outside.iter().any(|outside| outside.mon == *name && outside.reason.is_startable())
        };
        let silent: Vec<MonId> = self.silent.iter().copied().filter(can_start).collect();
        if missing == 0 || missing > silent.len() {
            let says = [Phrase::DiagnosisStuck, Phrase::DiagnosisAskEach].map(|phrase| lang.owned(phrase));
            let checks = checks::query(self, &[&self.living(), self.silent].concat());
            return Diagnosis {
                says: says.into(),
                checks,
                clinic: vec![lang.say(Phrase::ClinicAgain), lang.say(Phrase::ClinicOutside)],
                ..counts
            };
        }
        let count = |n: usize| n as u64;
        let few = if alive == 1 { Phrase::DiagnosisAlone } else { Phrase::DiagnosisFew };
        let few = few.with("alive", count(alive)).with("all", count(all)).with("need", count(needed)).text(lang);
        let (start, mons) = match (missing, silent.len()) {
            (missing, count) if missing == count => (Phrase::DiagnosisStartAll, lang.list(&self.names(&silent))),
            (1, 2) => (Phrase::DiagnosisStartEither, self.any_of(&silent)),
            (1, _) => (Phrase::DiagnosisStartAny, self.any_of(&silent)),
            _ => (Phrase::DiagnosisStartSome, lang.list(&self.names(&silent))),
        };
        let start = start.with("mons", &mons).with("count", count(missing)).text(lang);
        let checks = checks::investigate(self, &silent);
        Diagnosis {
            says: vec![few, self.describe_unheard(&silent, needed), start],
            cures: silent.windows(missing).take(CURES).map(|mons| self.cure(mons)).collect(),
            checks,
            clinic: vec![lang.say(Phrase::ClinicTooFew), lang.say(Phrase::ClinicOutside)],
            ..counts
        }
    }

    fn living(&self) -> Vec<MonId> {
        let all = (0..self.scenario.monitors.len()).map(|nth| MonId(nth as u8));
        all.filter(|mon| !self.silent.contains(mon) && self.scenario.monitors[mon.index()].seat).collect()
    }

    fn cure(&self, mons: &[MonId]) -> Cure {
        let deeds = [(Span::ZERO, Action::Restart(mons.to_vec()))];
        let outcome = self.calm.try_out(&deeds);
        let started = self.lang.list(&self.names(mons));
        let text = match outcome.leads {
            Some(leader) => {
                let span = self.lang.span_whole(outcome.outage);
                Phrase::DiagnosisCure
                    .with("mon", self.name(leader))
                    .with("span", span)
                    .with("mons", started)
                    .text(self.lang)
            }
            None => Phrase::DiagnosisNoCure.with("mons", started).text(self.lang),
        };
        Cure {
            start: mons.iter().map(|mon| self.scenario.monitors[mon.index()].name.clone()).collect(),
            takes_ms: outcome.leads.map(|_| outcome.outage.0 / 1_000),
            text,
            show: self.show(Phrase::DiagnosisStart, mons, &deeds),
        }
    }

    /// Nobody led when it was printed, though enough monitors may run.
    fn not_yet(&self, leader: MonId, counts: Diagnosis) -> Diagnosis {
        let lang = self.lang;
        let (mon, need) = (self.name(leader), counts.needed as u64);
        let would = if counts.needed == 1 { Phrase::DiagnosisWouldLeadAlone } else { Phrase::DiagnosisWouldLead };
        let would = would.with("mon", &mon).with("need", need).text(lang);
        let unheard = self.living().into_iter().filter(|mon| !outside::answered(self, *mon));
        let checks = checks::query(self, &unheard.collect::<Vec<_>>());
        let answered = self.living().into_iter().filter(|mon| outside::answered(self, *mon)).count();
        let says = if answered >= counts.needed {
            // Each of them was asked, so it isn't that they don't run.
            let elects = |mon: &MonId| self.spec(*mon).state == Some(State::Electing);
            let is_electing = self.living().iter().filter(|mon| elects(mon)).count() >= counts.needed;
            let then = if is_electing { Phrase::DiagnosisElecting } else { Phrase::DiagnosisPorts };
            vec![lang.owned(Phrase::DiagnosisStuck), lang.owned(then)]
        } else {
            vec![self.not_known(), lang.owned(Phrase::DiagnosisAskEach), would]
        };
        let guides = [Phrase::ClinicTooFew, Phrase::ClinicOutside, Phrase::ClinicAgain];
        Diagnosis { says, checks, clinic: guides.map(|guide| lang.say(guide)).into(), ..counts }
    }

    /// What was printed of a quorum that may or may not be there.
    fn not_known(&self) -> String {
        let copies = |mon: &MonId| self.spec(*mon).state == Some(State::Synchronizing);
        match self.living().into_iter().find(copies) {
            Some(mon) => Phrase::DiagnosisCopies.with("mon", self.name(mon)).text(self.lang),
            None => Phrase::DiagnosisNobody.with("mons", self.observers()).text(self.lang),
        }
    }

    fn healthy(&self, leader: MonId, counts: Diagnosis) -> Diagnosis {
        let lang = self.lang;
        let why = match self.scenario.strategy {
            Strategy::Classic => Phrase::DiagnosisLowest,
            Strategy::Disallow => Phrase::DiagnosisLowestAllowed,
            Strategy::Connectivity => Phrase::DiagnosisBestHeard,
        };
        let count = |n: usize| n as u64;
        let name = self.name(leader);
        let leads =
            why.with("mon", &name).with("alive", count(counts.alive)).with("all", count(counts.monitors)).text(lang);
        let spare = counts.alive.saturating_sub(counts.needed);
        let bears = match spare {
            0 => Phrase::DiagnosisNoSpare,
            1 => Phrase::DiagnosisSpareOne,
            _ => Phrase::DiagnosisSpare,
        };
        let bears = bears.with("spare", count(spare)).with("fatal", count(spare + 1)).text(lang);
        let unheard: Vec<MonId> = self.silent.iter().copied().filter(|mon| !outside::answered(self, *mon)).collect();
        let mut checks = checks::investigate(self, &unheard);
        checks.extend(checks::guard_stop(self, leader));
        let mut notes = losses::notes(self, leader, spare);
        if !self.silent.is_empty() {
            let mons = lang.list(&self.names(self.silent));
            notes.insert(0, Phrase::DiagnosisSeat.with("mons", &mons).text(lang));
        }
        let fits = if self.silent.is_empty() { Phrase::ClinicRestart } else { Phrase::ClinicOutside };
        Diagnosis {
            quorum: true,
            leader: Some(self.scenario.monitors[leader.index()].name.clone()),
            says: vec![leads, bears],
            losses: losses::of_each(self, leader, spare),
            notes,
            checks,
            clinic: [fits, Phrase::ClinicComesAndGoes, Phrase::ClinicAgain].map(|phrase| lang.say(phrase)).into(),
            ..counts
        }
    }
}

/// What stands around a diagnosis on the page.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Words {
    show: &'static str,
    simulated: &'static str,
    outside: &'static str,
    losses: &'static str,
    checks: &'static str,
    installed: &'static str,
    packages: &'static str,
    copy: &'static str,
    copied: &'static str,
    clinic: &'static str,
}

impl Words {
    pub fn new(lang: Lang) -> Self {
        Self {
            show: lang.say(Phrase::DiagnosisShow),
            simulated: lang.say(Phrase::DiagnosisSimulated),
            outside: lang.say(Phrase::DiagnosisWhoIsOut),
            losses: lang.say(Phrase::DiagnosisCosts),
            checks: lang.say(Phrase::CheckTitle),
            installed: lang.say(Phrase::DiagnosisInstalled),
            packages: lang.say(Phrase::DiagnosisPackages),
            copy: lang.say(Phrase::CephCopy),
            copied: lang.say(Phrase::CephCopied),
            clinic: lang.say(Phrase::DiagnosisAtNight),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::read;

    fn said(document: &str) -> Diagnosis {
        diagnose(&read(document).expect("Ceph's output"), Lang::En).expect("of Ceph")
    }

    /// Five monitors, of which these are in the quorum.
    fn five(quorum: &str) -> String {
        let mon = |rank: u8| format!("{}={}", char::from(b'a' + rank), format_args!("10.0.0.{}:6789/0", rank + 1));
        let mons: Vec<_> = (0..5).map(mon).collect();
        format!("e3: 5 mons at {{{}}}, election epoch 8, quorum {quorum}", mons.join(","))
    }

    #[test]
    fn it_says_whom_to_start_and_shows_it() {
        let found = said(&five("0,1 a,b"));
        assert_eq!((found.quorum, found.leader, found.alive, found.needed), (false, None, 2, 3));
        assert_eq!(
            found.says,
            [
                "Only 2 of 5 monitors were heard from; a quorum needs 3.",
                "mon.c, mon.d and mon.e may be down, hung or unreachable from the monitor that answered. They may have \
                 a quorum of their own: check on their hosts before you change anything.",
                "If they are down, start mon.c, mon.d or mon.e: any one of them is enough.",
            ]
        );
        let cure = &found.cures[0];
        assert_eq!(cure.start, ["c"]);
        assert!(cure.takes_ms.is_some_and(|ms| (5_000..15_000).contains(&ms)), "{cure:?}");
        assert!(cure.text.starts_with("In the simulation, starting mon.c restores the quorum"), "{cure:?}");
        assert!(read(&cure.show.scenario).is_ok_and(|run| run.script.len() == 1), "{cure:?}");
        assert_eq!(found.outside.len(), 3);
        assert_eq!(diagnose(&read("monitors 3").expect("a scenario"), Lang::En), None);
    }

    #[test]
    fn it_says_what_a_healthy_cluster_can_lose_and_what_a_restart_costs() {
        let found = said(&five("0,1,2,3 a,b,c,d"));
        assert_eq!((found.quorum, found.leader.as_deref()), (true, Some("a")));
        assert_eq!(
            found.says,
            [
                "mon.a leads 4 of 5 monitors: of those, it has the lowest rank.",
                "It can lose one more monitor, but not two.",
            ]
        );
        let names: Vec<&str> = found.losses.iter().map(|loss| loss.mon.as_str()).collect();
        assert_eq!(names, ["b", "c", "d", "a"], "the leader last");
        assert!(found.losses.iter().all(|loss| !loss.fatal && loss.restart_ms < loss.stop_ms), "{:?}", found.losses);

        let found = said(&five("0,1,2 a,b,c"));
        assert_eq!(found.says[1], "The loss of any one of them would end the quorum.");
        assert!(found.losses.iter().all(|loss| loss.fatal && loss.stop_ms.is_none()), "{:?}", found.losses);
    }

    #[test]
    fn what_it_cannot_know_it_does_not_claim() {
        let document = |says: &str, state: &str| {
            let state = (0..3).map(|mon| format!("mon {mon} state {state}\n")).collect::<String>();
            format!("monitors 3\nimported {says}\n{state}")
        };
        for (document, says) in [
            (String::from("monitors 3\nimported \"monmaptool --print\"\n"), "The input does not show the quorum."),
            (document("\"ceph tell mon.X mon_status\" leader none", "electing"), "They are electing."),
            (document("\"ceph tell mon.X mon_status\" leader none", "probing"), "They don't hear each other."),
        ] {
            let found = said(&document);
            assert!(!found.quorum && found.says.concat().contains(says), "{document}\n{:?}", found.says);
        }
    }

    #[test]
    fn monitors_that_share_a_host_count_as_one_loss() {
        let found = said("e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.1:6790/0,c=10.0.0.3:6789/0}, quorum 0,1,2 a,b,c");
        assert_eq!(found.notes[0], "mon.a and mon.b run on one host, 10.0.0.1. If it fails, nobody leads.");
    }

    #[test]
    fn who_answers_but_is_outside_has_a_reason_that_a_restart_may_not_cure() {
        let printed = read(&five("0,1 a,b")).expect("Ceph's output");
        let document = printed.to_text()
            + "fsid a41e-1\n\
               mon c fsid 5d0c-2 state probing\n\
               mon d public_addr 10.1.0.4:6789 state probing\n\
               mon e monmap_epoch 1 state probing\n\
               mon z monmap a b monmap_epoch 3\n\
               mon z state probing\n";
        // What is known of them is part of the document: it outlives a reload, and travels in links.
        let scenario = read(&read(&document).expect("a scenario").to_text()).expect("the same");
        let found = diagnose(&scenario, Lang::En).expect("of Ceph");
        let reasons: Vec<_> = found.outside.iter().map(|outside| (outside.mon.as_str(), outside.reason)).collect();
        assert_eq!(
            reasons,
            [
                ("c", Reason::AnotherCluster),
                ("d", Reason::AnotherAddress),
                ("e", Reason::OlderMap),
                ("z", Reason::NotInMap),
            ]
        );
        assert_eq!(found.cures, [], "a monitor that answered is already running");
        let runs = found.outside.iter().map(|outside| outside.show.as_ref().expect("a run"));
        assert!(runs.map(|show| read(&show.scenario)).all(|run| run.is_ok_and(|run| run.monitors.len() == 6)));
    }
}
