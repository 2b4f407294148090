//! The settings that a sweep varies, and the combinations of their values.

use crate::experiment::MAX_VARIANTS;
use crate::mon::Edition;
use crate::scenario::axis::Axis;
use crate::scenario::{Change, Scenario};
use crate::text::{LocalizedText, phrase};

/// Maximum number of settings that one sweep can vary.
const MAX_AXES: usize = 2;

/// Parses the settings to vary, and checks that they can be combined.
pub(super) fn parse_axes(texts: &[String], scenario: &Scenario) -> Result<Vec<Axis>, LocalizedText> {
    if texts.len() > MAX_AXES {
        return Err(phrase::SweepTooManyAxes.into());
    }

    let mut axes = Vec::new();
    for text in texts {
        check_variant_count(Axis::count_values(text))?;
        axes.push(Axis::parse(text, scenario)?);
    }
    if let [first, second] = &axes[..] {
        check_compatible(first, second)?;
    }

    check_variant_count(axes.iter().map(|axis| axis.values.len()).product())?;
    Ok(axes)
}

fn check_variant_count(count: usize) -> Result<(), LocalizedText> {
    if count > MAX_VARIANTS {
        return Err(phrase::SweepTooManyVariants.with("count", count as u64).with("most", MAX_VARIANTS as u64));
    }
    Ok(())
}

/// Fails if the two settings cannot be varied together.
fn check_compatible(first: &Axis, second: &Axis) -> Result<(), LocalizedText> {
    if first.name == second.name {
        return Err(phrase::SweepSettingTwice.with("name", &first.name));
    }

    let changes = || first.values.iter().chain(&second.values).map(|(_, change)| change);
    let varies_strategy = changes().any(|change| matches!(change, Change::Strategy(_)));
    if varies_strategy && changes().any(|change| *change == Change::Edition(Edition::Luminous)) {
        return Err(phrase::SweepStrategyAndEdition.into());
    }
    Ok(())
}

/// One value from each axis.
#[derive(Clone, Default)]
pub(super) struct Combination {
    /// Each setting and its value, as they were written.
    pub(crate) values: Vec<(String, String)>,
    pub(crate) changes: Vec<Change>,
}

/// Returns every combination of the axes' values.
pub(super) fn combinations(axes: &[Axis]) -> Vec<Combination> {
    let mut combinations = vec![Combination::default()];
    for axis in axes {
        let mut extended = Vec::new();
        for base in &combinations {
            for (text, change) in &axis.values {
                let mut combination = base.clone();
                combination.values.push((axis.name.clone(), text.clone()));
                combination.changes.push(change.clone());
                extended.push(combination);
            }
        }
        combinations = extended;
    }
    combinations
}
