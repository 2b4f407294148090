//! Warnings for valid scenarios that probably do not behave as their author intended.

use super::settings::{Group, Setting};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{MonId, Options};
use crate::scenario::{Action, Edition, Scenario, Scripted, Starts, Strategy};
use crate::text::{Phrase, Said};

#[doc(hidden)]
impl Scenario {
    /// Returns the scenario's warnings, one sentence each. Most scenarios have none.
    pub fn remarks(&self) -> Vec<Said> {
        let mut said = self.import_remarks.clone();
        said.extend(self.refused_by_ceph());
        let timeline = self.timeline();
        said.extend(self.never_started(&timeline));
        said.extend(self.unheeded(&timeline));
        said.extend(self.without_sites());
        said.extend(self.too_new());
        self.idle(&mut said);
        let hidden = self.notes.windows(2).filter(|two| two[0].at == two[1].at);
        said.extend(hidden.map(|two| Phrase::RemarkNotes.with("time", two[0].at.to_string())));
        said
    }

    /// Warns about monitors that never start, because a script that boots specific monitors boots no others.
    fn never_started(&self, timeline: &[Scripted]) -> Option<Said> {
        let starts = |id: MonId| {
            timeline.iter().any(|scripted| match &scripted.action {
                Action::Boot(mons) if mons.is_empty() => true,
                Action::Boot(mons) | Action::Restart(mons) | Action::Wipe(mons) => mons.contains(&id),
                _ => false,
            })
        };
        let down = self.named(|id| {
            let mon = &self.monitors[id.index()];
            mon.seat && mon.starts == Starts::Up && !starts(id)
        });
        down.map(|mons| Phrase::RemarkDown.with("mons", mons))
    }

    fn unheeded(&self, timeline: &[Scripted]) -> Option<Said> {
        let heeds =
            |one: &Scripted| matches!(one.action, Action::SetStrategy(strategy) if strategy != Strategy::Classic);
        if self.strategy != Strategy::Classic || timeline.iter().any(heeds) {
            return None;
        }
        let disallows = |id| {
            let asked = |scripted: &Scripted| scripted.action == Action::Disallow(id);
            self.disallowed.contains(&id) || timeline.iter().any(asked)
        };
        let mons = self.named(disallows)?;
        Some(Phrase::RemarkUnheeded.with("mons", mons))
    }

    fn without_sites(&self) -> Option<Said> {
        let tiebreaker = &self.monitors[self.tiebreaker?.index()];
        let mut sites = self.monitors.iter().filter_map(|mon| {
            let site = mon.location.as_ref();
            site.filter(|site| tiebreaker.location.as_ref() != Some(site))
        });
        let first = sites.next();
        let is_stretched = first.is_some_and(|first| sites.any(|site| site != first));
        (!is_stretched).then(|| Phrase::RemarkNoSites.with("mon", tiebreaker.name.as_str()))
    }

    /// Warns about monitors that cannot start because `min_mon_release` was left at its default.
    fn too_new(&self) -> Option<Said> {
        let oldest = self.min_release.is_none().then(|| self.effective_min_release())?;
        let exits =
            |id: MonId| self.monitors[id.index()].release.is_some_and(|own| !self.edition.can_use_map_of(own, oldest));
        Some(Phrase::RemarkTooNew.with("mons", self.named(exits)?).with("release", oldest.name()))
    }

    /// Warns about options that have no effect in the simulator, in this edition or in this cluster.
    fn idle(&self, said: &mut Vec<Said>) {
        let groups = Group::ALL.into_iter().filter(|group| group.is_modern());
        let modern: Vec<Setting> = groups.flat_map(Group::settings).collect();
        let usual = Options::default();
        for option in OPTIONS {
            let setting = Setting::named(option.name);
            let is_strategy = option.unit == Unit::Strategy;
            let is_modern = is_strategy || setting.is_some_and(|one| modern.contains(&one));
            let phrase = match self.edition {
                _ if option.get(&self.options) == option.get(&usual) => continue,
                _ if option.idle => Phrase::RemarkIdle,
                Edition::Luminous if is_modern => Phrase::RemarkModern,
                Edition::Modern if is_strategy && !self.is_new() => Phrase::RemarkNewOnly,
                _ => continue,
            };
            said.push(phrase.with("option", option.name));
        }
    }

    fn named(&self, is_meant: impl Fn(MonId) -> bool) -> Option<String> {
        let meant = (0..self.monitors.len()).map(|place| MonId(place as u8)).filter(|id| is_meant(*id));
        let names: Vec<String> = meant.map(|id| ["mon.", &self.monitors[id.index()].name].concat()).collect();
        (!names.is_empty()).then(|| names.join(", "))
    }
}
