//! Instants in logs, as each release and each tool writes them.

use std::fmt;

/// Microseconds since 1970 began in UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instant(pub i64);

const SECOND: i64 = 1_000_000;
const DAY: i64 = 86_400 * SECOND;

impl Instant {
    /// How many microseconds after `earlier` this is; negative when it is before it.
    pub const fn since(self, earlier: Self) -> i64 {
        self.0.saturating_sub(earlier.0)
    }

    #[must_use]
    pub const fn plus(self, micros: i64) -> Self {
        Self(self.0.saturating_add(micros))
    }

    pub const fn year(self) -> i64 {
        date_of(self.0.div_euclid(DAY)).0
    }

    /// The same day and time of another year.
    pub(in crate::input) const fn in_year(self, year: i64) -> Self {
        let (_, month, day) = date_of(self.0.div_euclid(DAY));
        Self(days_to(year, month, day) * DAY + self.0.rem_euclid(DAY))
    }

    /// `09:14:24`
    pub fn time_of_day(self) -> String {
        let seconds = self.0.rem_euclid(DAY) / SECOND;
        format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
    }
}

/// `2026-11-23T03:24:04.374524Z`
impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month, day) = date_of(self.0.div_euclid(DAY));
        let micros = self.0.rem_euclid(SECOND);
        write!(f, "{year:04}-{month:02}-{day:02}T{}.{micros:06}Z", self.time_of_day())
    }
}

/// Days since 1970 began, by the civil calendar (Howard Hinnant's `days_from_civil`).
const fn days_to(year: i64, month: i64, day: i64) -> i64 {
    let year = if month <= 2 { year - 1 } else { year };
    let era = year.div_euclid(400);
    let of_era = year.rem_euclid(400);
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719_468
}

/// Year, month and day of such a day.
const fn date_of(days: i64) -> (i64, i64, i64) {
    let days = days + 719_468;
    let (era, of_era) = (days.div_euclid(146_097), days.rem_euclid(146_097));
    let year = (of_era - of_era / 1_460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year + year / 4 - year / 100);
    let month = (5 * of_year + 2) / 153;
    let day = of_year - (153 * month + 2) / 5 + 1;
    let month = if month < 10 { month + 3 } else { month - 9 };
    (year + era * 400 + (month <= 2) as i64, month, day)
}

/// A time stamp as it stands there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) struct Stamp {
    /// In UTC if the zone is known, else in whatever zone the host had.
    pub(in crate::input) at: Instant,
    pub(in crate::input) has_zone: bool,
    /// Syslog names neither year nor zone.
    pub(in crate::input) has_year: bool,
    /// How many bytes it takes.
    pub(in crate::input) length: usize,
}

/// The stamp with which these bytes begin: `2026-11-23T03:24:04.374524+0000`, `2017-09-02 15:17:13.687831`,
/// `Oct 03 23:16:21`.
pub(in crate::input) fn read(bytes: &[u8]) -> Option<Stamp> {
    if bytes.first()?.is_ascii_digit() { full(bytes) } else { of_syslog(bytes) }
}

/// Two digits.
fn pair(bytes: &[u8], at: usize) -> Option<i64> {
    let (tens, ones) = (bytes.get(at)?.wrapping_sub(b'0'), bytes.get(at + 1)?.wrapping_sub(b'0'));
    (tens < 10 && ones < 10).then(|| i64::from(tens * 10 + ones))
}

/// `23:16:21`, in microseconds.
fn clock(bytes: &[u8], at: usize) -> Option<i64> {
    let (hours, minutes, seconds) = (pair(bytes, at)?, pair(bytes, at + 3)?, pair(bytes, at + 6)?);
    let is_clock = bytes[at + 2] == b':' && bytes[at + 5] == b':' && hours < 24 && minutes < 60 && seconds < 61;
    is_clock.then_some((hours * 3_600 + minutes * 60 + seconds) * SECOND)
}

fn full(bytes: &[u8]) -> Option<Stamp> {
    if bytes.len() < 19 || bytes[4] != b'-' || bytes[7] != b'-' || !matches!(bytes[10], b' ' | b'T') {
        return None;
    }
    let year = pair(bytes, 0)? * 100 + pair(bytes, 2)?;
    let (month, day) = (pair(bytes, 5)?, pair(bytes, 8)?);
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    let (more, digits) = fraction(&bytes[19..]);
    let mut at = days_to(year, month, day) * DAY + clock(bytes, 11)? + more;
    let mut length = 19 + digits;
    let zone = zone(&bytes[length..]);
    if let Some((minutes, more)) = zone {
        at -= minutes * 60 * SECOND;
        length += more;
    }
    Some(Stamp { at: Instant(at), has_zone: zone.is_some(), has_year: true, length })
}

/// `.374524`: in microseconds, and how long that is.
fn fraction(bytes: &[u8]) -> (i64, usize) {
    let [b'.' | b',', rest @ ..] = bytes else { return (0, 0) };
    let (mut micros, mut worth, mut length) = (0, SECOND / 10, 1);
    for digit in rest.iter().take_while(|byte| byte.is_ascii_digit()) {
        micros += i64::from(digit - b'0') * worth;
        worth /= 10;
        length += 1;
    }
    (micros, length)
}

/// `+0200`, `-05:00` or `Z`: minutes east of Greenwich, and how long that is.
fn zone(bytes: &[u8]) -> Option<(i64, usize)> {
    let sign = match bytes.first()? {
        b'Z' => return Some((0, 1)),
        b'+' => 1,
        b'-' => -1,
        _ => return None,
    };
    let colon = usize::from(bytes.get(3) == Some(&b':'));
    Some((sign * (pair(bytes, 1)? * 60 + pair(bytes, 3 + colon)?), 5 + colon))
}

fn of_syslog(bytes: &[u8]) -> Option<Stamp> {
    const MONTHS: &[u8; 36] = b"JanFebMarAprMayJunJulAugSepOctNovDec";
    let name = bytes.get(..3)?;
    let month = MONTHS.chunks(3).position(|month| month == name)? as i64 + 1;
    let day = match bytes.get(4..6)? {
        [b' ', ones @ b'1'..=b'9'] => i64::from(ones - b'0'),
        _ => pair(bytes, 4)?,
    };
    if bytes[3] != b' ' || bytes.get(6) != Some(&b' ') || !(1..=31).contains(&day) {
        return None;
    }
    // A leap year: its days are those of any other.
    let at = days_to(2000, month, day) * DAY + clock(bytes, 7)?;
    let (more, digits) = fraction(&bytes[15..]);
    Some(Stamp { at: Instant(at + more), has_zone: false, has_year: false, length: 15 + digits })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_release_writes_time_its_own_way() {
        for (text, at) in [
            ("2026-11-23T03:24:04.374524+0000 7f", "2026-11-23T03:24:04.374524Z"),
            ("2020-07-06T05:21:54.874314+0200 mon.elm", "2020-07-06T03:21:54.874314Z"),
            ("2026-10-02T03:17:41.402-0500 7f", "2026-10-02T08:17:41.402000Z"),
            ("2025-06-05T13:38:56.920138021+08:00 x", "2025-06-05T05:38:56.920138Z"),
            ("2020-03-14 11:57:47.785 7f", "2020-03-14T11:57:47.785000Z"),
            ("2012-02-29 00:00:00.000001 7f", "2012-02-29T00:00:00.000001Z"),
            ("Oct  3 23:16:21 box7", "2000-10-03T23:16:21.000000Z"),
            ("Oct 03 23:16:21.220114 box7", "2000-10-03T23:16:21.220114Z"),
        ] {
            let stamp = read(text.as_bytes()).unwrap_or_else(|| panic!("{text}"));
            assert_eq!(stamp.at.to_string(), at, "{text}");
            assert_eq!(text.as_bytes()[stamp.length], b' ', "{text}");
        }
        for text in ["", "2026-13-01 00:00:00", "2026-11-23 24:00:00", "2026-11-23", "Oct 03 23:16", "7f9 4"] {
            assert_eq!(read(text.as_bytes()), None, "{text}");
        }
    }

    #[test]
    fn a_day_can_be_moved_to_another_year() {
        let stamp = read(b"Dec 31 23:59:59").expect("a stamp");
        assert_eq!(stamp.at.in_year(2026).to_string(), "2026-12-31T23:59:59.000000Z");
    }
}
