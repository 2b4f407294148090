//! Parses `microceph status`, which lists each host's services. A monitor is named after its host.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult};

/// Parses pairs of lines such as `- node-a (10.0.0.1)` and `Services: mds, mgr, mon, osd`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 200;
    let line_pairs = lines.lines_ahead(MAX_LINES).array_windows();
    let mons = line_pairs.filter_map(|[line, next]| parse_mon_host(line, next)).collect();
    Summary { command: "microceph status", mons, is_modern: true, ..Summary::default() }.finish()
}

/// Returns the host's monitor, if it runs one.
fn parse_mon_host(host_line: &str, services_line: &str) -> Option<ListedMon> {
    let (name, addr) = host_line.trim().strip_circumfix("- ", ')')?.split_once(" (")?;
    let services = services_line.trim().strip_prefix("Services:")?;
    let has_mon = services.split(',').any(|service| service.trim() == "mon");
    has_mon.then(|| ListedMon::new(name, None).with_addr(addr))
}
