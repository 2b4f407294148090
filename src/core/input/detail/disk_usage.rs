//! Reads the output of `df` for a monitor's data directory. Without a quorum, Ceph cannot report a full disk.

use std::collections::BTreeMap;

use super::after;
use crate::input::excerpt::excerpt;
use crate::input::observation::{Fact, Message, Observation, Source};

/// `df` rounds up, so this is certainly within `mon_data_avail_crit`.
const MIN_CRITICAL_PERCENT: u32 = 95;

pub(super) fn observe(text: &str, file: usize) -> Vec<Observation> {
    let rows = text.lines().zip(text.lines().skip(1)).zip(text.lines().zip(1..).skip(2));
    let observe = |((command, header), (row, line)): ((&str, &str), (&str, u64))| {
        let path = after(command, "df ").filter(|_| header.contains(" Avail"))?.split_whitespace().next_back()?;
        let name =
            ["/mon/ceph-", "/mon.", "/rook/mon-"].iter().find_map(|parent| after(path, parent))?.split('/').next()?;
        let used: u32 = row.split_whitespace().find_map(|word| word.strip_suffix('%')?.parse().ok())?;
        let is_name = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
        let source = Source { file, line, text: excerpt(row), summary: "df" };
        is_name.then(|| (name.to_owned(), (used, source)))
    };
    let last_rows: BTreeMap<_, _> = rows.filter_map(observe).collect();
    let critical = last_rows.into_iter().filter(|(_, (used, _))| *used >= MIN_CRITICAL_PERCENT);
    critical
        .map(|(name, (_, source))| Observation::new(Fact::Message(Message::DiskCritical, None), vec![name], source))
        .collect()
}
