//! Warns about settings that Ceph would reject. The simulator still accepts them, so that experiments and saved runs
//! keep working.

use crate::mon::Strategy;
use crate::mon::release::options::OPTIONS;
use crate::scenario::Scenario;
use crate::scenario::limits::option_scale_and_range;
use crate::scenario::syntax::Number;
use crate::text::{LocalizedText, phrase};

/// An option's name, the inclusive range of stored values that Ceph accepts, and those bounds as display text.
type OptionRange = (&'static str, (u64, u64), [&'static str; 2]);

const CEPH_OPTION_RANGES: &[OptionRange] = &[
    ("mon_lease_renew_interval_factor", (0, 999), ["", "1"]),
    ("mon_lease_ack_timeout_factor", (1_001, 100_000), ["1.0001", "100"]),
    ("mon_con_tracker_score_halflife", (60_000_000, u64::MAX), ["60", ""]),
    ("mon_con_tracker_persist_interval", (1, 100_000), ["1", "100000"]),
    ("mon_stretch_cluster_recovery_ratio", (510, 1_000), ["0.51", "1"]),
    ("mon_stretch_recovery_min_wait", (1_000_000, u64::MAX), ["1", ""]),
];

#[doc(hidden)]
impl Scenario {
    /// Returns a warning for each setting that Ceph would reject.
    pub(crate) fn refused_by_ceph(&self) -> Vec<LocalizedText> {
        let mut warnings = Vec::new();
        if self.tiebreaker.is_some() && self.strategy != Strategy::Connectivity {
            let strategy = self.strategy.name();
            warnings.push(phrase::CephRefusesStretch.with("strategy", strategy));
        }

        for range in CEPH_OPTION_RANGES {
            warnings.extend(range_warning(range, self));
        }
        warnings
    }
}

fn range_warning(range: &OptionRange, scenario: &Scenario) -> Option<LocalizedText> {
    let (name, (min, max), [min_text, max_text]) = *range;
    let option = OPTIONS.iter().find(|option| option.name == name)?;
    let raw_value = option.get(&scenario.options);
    if (min..=max).contains(&raw_value) {
        return None;
    }

    let (scale, _) = option_scale_and_range(option.unit);
    let value_text = Number::millionths(raw_value * u64::from(1_000_000 / scale)).to_string();
    let range_phrase = match (min_text, max_text) {
        ("", _) => phrase::CephBelow,
        (_, "") => phrase::CephAtLeast,
        _ => phrase::CephBetween,
    };
    let range_phrase = range_phrase.with("lowest", min_text).with("highest", max_text);
    Some(phrase::CephRefusesOption.with("value", value_text).with("name", name).with("range", range_phrase))
}

#[cfg(test)]
mod tests {
    use crate::scenario::parse;
    use crate::text::Lang;

    fn warnings_for(document: &str) -> Vec<String> {
        let warnings = parse(document).expect("a scenario").refused_by_ceph();
        warnings.iter().map(|warning| warning.text(Lang::En)).collect()
    }

    #[test]
    fn out_of_range_option_parses_with_warning() {
        let expected_suffix = "the simulation uses this value anyway.";
        for (line, expected_prefix) in [
            ("mon_lease_renew_interval_factor 0.999", ""),
            (
                "mon_lease_renew_interval_factor 1",
                "Ceph would reject 1 for mon_lease_renew_interval_factor, which must be less than 1.",
            ),
            (
                "mon_lease_ack_timeout_factor 0.5",
                "Ceph would reject 0.5 for mon_lease_ack_timeout_factor, which must be between 1.0001 and 100.",
            ),
            ("mon_con_tracker_score_halflife 60", ""),
            (
                "mon_con_tracker_score_halflife 59.5",
                "Ceph would reject 59.5 for mon_con_tracker_score_halflife, which must be at least 60.",
            ),
            (
                "mon_con_tracker_persist_interval 0",
                "Ceph would reject 0 for mon_con_tracker_persist_interval, which must be between 1 and 100000.",
            ),
            (
                "mon_stretch_cluster_recovery_ratio 0.5",
                "Ceph would reject 0.5 for mon_stretch_cluster_recovery_ratio, which must be between 0.51 and 1.",
            ),
            (
                "mon_stretch_recovery_min_wait 0.5",
                "Ceph would reject 0.5 for mon_stretch_recovery_min_wait, which must be at least 1.",
            ),
        ] {
            let warnings = warnings_for(&["monitors 3\nedition modern\noption ", line].concat());
            if expected_prefix.is_empty() {
                assert!(warnings.is_empty(), "{line}: {warnings:?}");
            } else {
                assert_eq!(warnings.len(), 1, "{line}");
                assert!(warnings[0].starts_with(expected_prefix), "{line}: {warnings:?}");
                assert!(warnings[0].to_lowercase().ends_with(expected_suffix), "{line}: {warnings:?}");
            }
        }
    }

    #[test]
    fn stretch_mode_warns_without_connectivity_strategy() {
        let stretch_scenario = "monitors 3\nedition modern\ntiebreaker 2\n";
        assert_eq!(warnings_for(stretch_scenario).len(), 1);
        assert_eq!(warnings_for(&[stretch_scenario, "strategy connectivity"].concat()).len(), 0);
    }
}
