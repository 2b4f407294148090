//! Parses the ages that Ceph and kubectl print.

use std::ops::Range;

const SECS_BY_UNIT: [(char, u64); 7] =
    [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400), ('w', 604_800), ('M', 2_592_000), ('y', 31_536_000)];

/// Parses an age such as `27s`, `0.9s`, `2w` or `3d4h`. Ages are rounded down to their last unit, so the result is the
/// range of seconds that it can stand for.
pub(super) fn parse_age_secs(age: &str) -> Option<Range<u64>> {
    let mut total_secs: u64 = 0;
    let mut precision_secs = None;
    for part in age.split_inclusive(char::is_alphabetic) {
        let (number, unit_secs) =
            SECS_BY_UNIT.iter().find_map(|(unit, unit_secs)| Some((part.strip_suffix(*unit)?, *unit_secs)))?;
        let whole_units: u64 = number.split('.').next()?.parse().ok()?;
        total_secs = total_secs.checked_add(whole_units.checked_mul(unit_secs)?)?;
        precision_secs = Some(unit_secs);
    }
    Some(total_secs..total_secs.checked_add(precision_secs?)?)
}
