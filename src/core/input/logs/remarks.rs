//! Builds the remarks about assumed years and time zones, and about unreadable log files.

use super::model::Trouble;
use super::parse::instant::{HOUR, format_zone};
use super::run::Run;
use crate::text::{Phrase, Said};

/// The information that `build_remarks` needs in addition to the `Run`.
pub(super) struct RemarkContext {
    /// The index of each file that is not text, and the message that names its format.
    pub unsupported_files: Vec<(usize, Said)>,
    /// The name of each monitor in another time zone, and how far its times are ahead, in microseconds.
    pub zone_offsets: Vec<(String, i64)>,
    pub hit_event_limit: bool,
}

pub(super) fn build_remarks(log_run: &Run, context: RemarkContext) -> Vec<Said> {
    let mut remarks: Vec<Said> = Vec::new();
    let log_files = || log_run.files.iter().filter(|file| file.entries > 0);
    for (index, file) in log_run.files.iter().enumerate() {
        let unsupported_position = context.unsupported_files.binary_search_by_key(&index, |(file, _)| *file);
        let remark = match (unsupported_position, file.trouble) {
            (Ok(position), _) => Phrase::LogsUnsupported.with("why", context.unsupported_files[position].1.clone()),
            (_, Some(Trouble::NoLog)) if file.lines > 0 => Phrase::LogsNoLog.into(),
            // Log rotation leaves empty files, so report them only if no file has entries.
            (_, Some(Trouble::NoLog)) if log_run.from.is_none() => Phrase::LogsEmpty.into(),
            (_, Some(Trouble::Cut)) => Phrase::LogsCut.into(),
            (_, Some(Trouble::Damaged)) => Phrase::LogsDamaged.into(),
            _ => continue,
        };
        remarks.push(remark.with("file", file.name.as_str()).with("lines", file.lines));
    }
    if log_files().any(|file| file.lacks_zone) {
        remarks.push(Phrase::LogsNoZone.with("zone", format_zone(log_run.zone)));
    }
    if let Some(end) = log_files().filter(|file| file.lacks_year).filter_map(|file| file.to).max() {
        remarks.push(Phrase::LogsNoYear.with("year", end.year().to_string()));
    }
    if log_run.time_corrections.has_coarse_timestamps {
        remarks.push(Phrase::LogsWholeSeconds.into());
    }
    if let Some(at) = log_run.time_corrections.timebase.dst_end() {
        remarks.push(Phrase::LogsSummerTime.with("at", at.in_zone(log_run.zone)));
    }
    for (name, offset_us) in context.zone_offsets {
        let phrase = if offset_us > 0 { Phrase::LogsZoneAhead } else { Phrase::LogsZoneBehind };
        let offset_text = format!("{}{} h", offset_us.abs() / HOUR, if offset_us % HOUR == 0 { "" } else { ".5" });
        remarks.push(phrase.with("mons", format!("mon.{name}")).with("span", offset_text));
    }
    let unaligned_mons: Vec<usize> =
        log_run.clocks.iter().filter(|clock| clock.ahead.is_none()).map(|clock| clock.monitor).collect();
    // Warn about unknown clock offsets only if some timestamps lack a zone. Otherwise, any large offset is clock skew,
    // which Ceph itself reports.
    if !unaligned_mons.is_empty() && log_files().any(|file| file.lacks_zone) {
        remarks.push(Phrase::LogsNoClock.with("mons", log_run.names(&unaligned_mons)));
    }
    if let (true, Some(from), Some(to)) = (context.hit_event_limit, log_run.from, log_run.to) {
        remarks.push(Phrase::LogsFull.with("from", from.in_zone(log_run.zone)).with("to", to.in_zone(log_run.zone)));
    }
    remarks
}
