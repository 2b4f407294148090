//! Warnings for valid scenarios that probably do not behave as their author intended.

use super::settings::{Group, Setting};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{Edition, MonId, Options, Strategy};
use crate::scenario::{Scenario, Scripted};
use crate::sim::{Action, Starts};
use crate::text::{LocalizedText, Phrase};

#[doc(hidden)]
impl Scenario {
    /// Returns the scenario's warnings, one sentence each. Most scenarios have none.
    pub fn remarks(&self) -> Vec<LocalizedText> {
        let mut warnings = self.import_remarks.clone();
        warnings.extend(self.refused_by_ceph());
        let timeline = self.timeline();
        warnings.extend(self.check_never_started(&timeline));
        warnings.extend(self.check_ignored_disallow(&timeline));
        warnings.extend(self.check_stretch_sites());
        warnings.extend(self.check_release_too_new());
        self.check_unused_options(&mut warnings);

        let simultaneous_notes = self.notes.array_windows().filter(|[note, next]| note.at == next.at);
        warnings.extend(simultaneous_notes.map(|[note, _]| Phrase::RemarkNotes.with("time", note.at.to_string())));
        warnings
    }

    /// Warns about monitors that never start. If a script boots specific monitors, the rest stay down unless it starts
    /// them too.
    fn check_never_started(&self, timeline: &[Scripted]) -> Option<LocalizedText> {
        let is_ever_started = |id: MonId| {
            timeline.iter().any(|scripted| match &scripted.action {
                Action::Boot(mons) if mons.is_empty() => true,
                Action::Boot(mons) | Action::Restart(mons) | Action::Wipe(mons) => mons.contains(&id),
                _ => false,
            })
        };
        let unstarted_names = self.join_mon_names_where(|id| {
            let mon = &self.monitors[id.index()];
            mon.is_member && mon.starts == Starts::Up && !is_ever_started(id)
        });
        unstarted_names.map(|mon_names| Phrase::RemarkDown.with("mons", mon_names))
    }

    /// Warns about disallowed leaders in a cluster that only uses the classic strategy, which ignores that list.
    fn check_ignored_disallow(&self, timeline: &[Scripted]) -> Option<LocalizedText> {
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
    fn check_stretch_sites(&self) -> Option<LocalizedText> {
        let tiebreaker = &self.monitors[self.tiebreaker?.index()];
        let sites = self.monitors.iter().filter_map(|mon| mon.location.as_ref());
        let mut data_sites = sites.filter(|site| tiebreaker.location.as_ref() != Some(site));
        if let Some(first_site) = data_sites.next()
            && data_sites.any(|site| site != first_site)
        {
            return None;
        }
        Some(Phrase::RemarkNoSites.with("mon", tiebreaker.name.as_str()))
    }

    /// Warns about monitors that cannot start because `min_mon_release` was left at its default.
    fn check_release_too_new(&self) -> Option<LocalizedText> {
        if self.min_release.is_some() {
            return None;
        }

        let default_min_release = self.effective_min_release();
        let exits_on_boot = |id: MonId| {
            let own_release = self.monitors[id.index()].release;
            own_release.is_some_and(|release| !self.edition.can_use_map_of(release, default_min_release))
        };
        let mon_names = self.join_mon_names_where(exits_on_boot)?;
        Some(Phrase::RemarkTooNew.with("mons", mon_names).with("release", default_min_release.name()))
    }

    /// Warns about options that have no effect in the simulator, in this edition or in this cluster.
    fn check_unused_options(&self, warnings: &mut Vec<LocalizedText>) {
        let modern_groups = Group::ALL.into_iter().filter(|group| group.is_modern());
        let modern_settings: Vec<Setting> = modern_groups.flat_map(Group::settings).collect();
        let defaults = Options::default();

        for option in OPTIONS {
            if option.get(&self.options) == option.get(&defaults) {
                continue;
            }

            let setting = Setting::named(option.name);
            let is_strategy_option = option.unit == Unit::Strategy;
            let needs_modern_edition =
                is_strategy_option || setting.is_some_and(|setting| modern_settings.contains(&setting));
            let phrase = if option.idle {
                Phrase::RemarkIdle
            } else if self.edition == Edition::Luminous && needs_modern_edition {
                Phrase::RemarkModern
            } else if self.edition == Edition::Modern && is_strategy_option && !self.is_new() {
                Phrase::RemarkNewOnly
            } else {
                continue;
            };
            warnings.push(phrase.with("option", option.name));
        }
    }

    /// Lists the monitors that match `predicate`, as in "mon.a, mon.b". Returns `None` if none match.
    fn join_mon_names_where(&self, predicate: impl Fn(MonId) -> bool) -> Option<String> {
        let ids = (0..self.monitors.len()).map(|index| MonId(index as u8)).filter(|id| predicate(*id));
        let names: Vec<String> = ids.map(|id| ["mon.", &self.monitors[id.index()].name].concat()).collect();
        if names.is_empty() { None } else { Some(names.join(", ")) }
    }
}
