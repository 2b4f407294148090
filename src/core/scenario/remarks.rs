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
        let mut warnings = self.import_remarks.clone();
        warnings.extend(self.refused_by_ceph());
        let timeline = self.timeline();
        warnings.extend(self.check_never_started(&timeline));
        warnings.extend(self.check_ignored_disallow(&timeline));
        warnings.extend(self.check_stretch_sites());
        warnings.extend(self.check_release_too_new());
        self.check_unused_options(&mut warnings);
        let simultaneous_notes = self.notes.windows(2).filter(|pair| pair[0].at == pair[1].at);
        warnings.extend(simultaneous_notes.map(|pair| Phrase::RemarkNotes.with("time", pair[0].at.to_string())));
        warnings
    }

    /// Warns about monitors that never start. If a script boots specific monitors, the rest stay down unless it starts
    /// them too.
    fn check_never_started(&self, timeline: &[Scripted]) -> Option<Said> {
        let is_ever_started = |id: MonId| {
            timeline.iter().any(|scripted| match &scripted.action {
                Action::Boot(mons) if mons.is_empty() => true,
                Action::Boot(mons) | Action::Restart(mons) | Action::Wipe(mons) => mons.contains(&id),
                _ => false,
            })
        };
        let unstarted_names = self.join_mon_names_where(|id| {
            let mon = &self.monitors[id.index()];
            mon.seat && mon.starts == Starts::Up && !is_ever_started(id)
        });
        unstarted_names.map(|mon_names| Phrase::RemarkDown.with("mons", mon_names))
    }

    /// Warns about disallowed leaders in a cluster that only uses the classic strategy, which ignores that list.
    fn check_ignored_disallow(&self, timeline: &[Scripted]) -> Option<Said> {
        let sets_non_classic_strategy =
            |scripted: &Scripted| matches!(scripted.action, Action::SetStrategy(new) if new != Strategy::Classic);
        if self.strategy != Strategy::Classic || timeline.iter().any(sets_non_classic_strategy) {
            return None;
        }
        let is_disallowed = |id| {
            let disallows_this_mon = |scripted: &Scripted| scripted.action == Action::Disallow(id);
            self.disallowed.contains(&id) || timeline.iter().any(disallows_this_mon)
        };
        let mon_names = self.join_mon_names_where(is_disallowed)?;
        Some(Phrase::RemarkUnheeded.with("mons", mon_names))
    }

    /// Warns if there is a tiebreaker, but fewer than two sites besides the tiebreaker's own.
    fn check_stretch_sites(&self) -> Option<Said> {
        let tiebreaker = &self.monitors[self.tiebreaker?.index()];
        let mut data_sites = self.monitors.iter().filter_map(|mon| {
            let site = mon.location.as_ref();
            site.filter(|site| tiebreaker.location.as_ref() != Some(site))
        });
        let first_site = data_sites.next();
        let has_two_data_sites = first_site.is_some_and(|first_site| data_sites.any(|site| site != first_site));
        (!has_two_data_sites).then(|| Phrase::RemarkNoSites.with("mon", tiebreaker.name.as_str()))
    }

    /// Warns about monitors that cannot start because `min_mon_release` was left at its default.
    fn check_release_too_new(&self) -> Option<Said> {
        let default_min_release = self.min_release.is_none().then(|| self.effective_min_release())?;
        let exits_on_boot = |id: MonId| {
            self.monitors[id.index()]
                .release
                .is_some_and(|release| !self.edition.can_use_map_of(release, default_min_release))
        };
        Some(
            Phrase::RemarkTooNew
                .with("mons", self.join_mon_names_where(exits_on_boot)?)
                .with("release", default_min_release.name()),
        )
    }

    /// Warns about options that have no effect in the simulator, in this edition or in this cluster.
    fn check_unused_options(&self, warnings: &mut Vec<Said>) {
        let modern_groups = Group::ALL.into_iter().filter(|group| group.is_modern());
        let modern_settings: Vec<Setting> = modern_groups.flat_map(Group::settings).collect();
        let defaults = Options::default();
        for option in OPTIONS {
            let setting = Setting::named(option.name);
            let is_strategy_option = option.unit == Unit::Strategy;
            let needs_modern_edition =
                is_strategy_option || setting.is_some_and(|setting| modern_settings.contains(&setting));
            let phrase = match self.edition {
                _ if option.get(&self.options) == option.get(&defaults) => continue,
                _ if option.idle => Phrase::RemarkIdle,
                Edition::Luminous if needs_modern_edition => Phrase::RemarkModern,
                Edition::Modern if is_strategy_option && !self.is_new() => Phrase::RemarkNewOnly,
                _ => continue,
            };
            warnings.push(phrase.with("option", option.name));
        }
    }

    /// Lists the monitors that match `predicate`, as in "mon.a, mon.b". Returns `None` if none match.
    fn join_mon_names_where(&self, predicate: impl Fn(MonId) -> bool) -> Option<String> {
        let ids = (0..self.monitors.len()).map(|index| MonId(index as u8)).filter(|id| predicate(*id));
        let names: Vec<String> = ids.map(|id| ["mon.", &self.monitors[id.index()].name].concat()).collect();
        (!names.is_empty()).then(|| names.join(", "))
    }
}
