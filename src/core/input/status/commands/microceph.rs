//! Parses `microceph status`, which lists each host's services. A monitor is named after its host.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult};

/// Parses pairs of lines such as `- node-a (10.0.0.1)` and `Services: mds, mgr, mon, osd`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 200;
    let mut summary = Summary { command: "microceph status", is_modern: true, ..Summary::default() };
    for line_pair in lines.lines_ahead(MAX_LINES).windows(2) {
        let services = line_pair[1].trim().strip_prefix("Services:").unwrap_or_default();
        let host = line_pair[0].trim().strip_prefix("- ").and_then(|host| host.strip_suffix(')')?.split_once(" ("));
        if let Some((name, addr)) = host
            && services.split(',').any(|service| service.trim() == "mon")
        {
            summary.mons.push(ListedMon::new(name, None).with_addr(addr));
        }
    }
    summary.finish()
}
