//! Parses `microceph status`, which lists each host's services. A monitor is named after its host.

use super::super::named::{Mon, Named};
use super::{Found, Lines};

/// Parses pairs of lines such as `- node-a (10.0.0.1)` and `Services: mds, mgr, mon, osd`.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 200;
    let mut named = Named { command: "microceph status", is_modern: true, ..Named::default() };
    for pair in lines.on(LENGTH).windows(2) {
        let services = pair[1].trim().strip_prefix("Services:").unwrap_or_default();
        let host = pair[0].trim().strip_prefix("- ").and_then(|host| host.strip_suffix(')')?.split_once(" ("));
        if let Some((name, addr)) = host
            && services.split(',').any(|service| service.trim() == "mon")
        {
            named.mons.push(Mon::new(name, None).at(addr));
        }
    }
    named.finish()
}
