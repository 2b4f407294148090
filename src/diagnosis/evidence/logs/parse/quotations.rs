//! The text that an anonymized report quotes for a recognized message.
//!
//! By default, that is the keywords of its row in `table::ROWS`. Some keywords end in the middle of a word or phrase,
//! so that they also match a truncated line.

/// Keywords, and the whole text to quote for them. `...` stands for a variable part.
const QUOTATIONS: &[(&str, &str)] = &[
    // Elections and clocks.
    ("clock skew detected on ", "clock skew detected on ..."),
    ("message from mon.", "message from ... was stamped ... in the future"),
    ("lease_expire from mon.", "lease_expire from ... is ... seconds in the past"),
    ("entity='admin socket' cmd=", "entity='admin socket' cmd=..."),
    ("get_health_metrics reporting", "get_health_metrics reporting ... slow ops"),
    (" slow ops, oldest one blocked for ", "slow ops, oldest one blocked for ..."),
    // Starts and exits.
    ("starting mon.", "starting ... rank ..."),
    ("Started Ceph mon.", "Started Ceph ..."),
    ("Started ceph-", "Started ..."),
    ("Stopping Ceph mon.", "Stopping Ceph ..."),
    ("Stopping ceph-", "Stopping ..."),
    ("*** Caught signal (", "*** Caught signal (...)"),
    ("(ceph-mon)", "process ... (ceph-mon)"),
    ("FAILED ceph_assert(", "FAILED ceph_assert(...)"),
    ("FAILED assert(", "FAILED assert(...)"),
    ("ceph_abort_msg(", "ceph_abort_msg(...)"),
    ("  Restarting (", "Restarting (...)"),
    ("ain process exited, code=", "Main process exited, code=..."),
    ("mon_lease_renew_interval_factor (", "mon_lease_renew_interval_factor (...)"),
    ("mon_lease_ack_timeout_factor (", "mon_lease_ack_timeout_factor (...)"),
    ("(code=exited, status=28", "(code=exited, status=28)"),
    // The store and its disk.
    ("reached critical levels of", "reached critical levels of available space on local monitor storage"),
    (
        "reached concerning levels of available space on",
        "reached concerning levels of available space on local monitor storage",
    ),
    ("monitor data filesys", "monitor data filesystem reached concerning levels of available storage space"),
    ("monitor data directory at", "monitor data directory at ..."),
    ("changing ownership of '/var/lib/ceph/mon", "changing ownership of ..."),
    (" ScrubResult(", "ScrubResult(...)"),
    ("error accessing '", "error accessing ..."),
    ("mon fs magic '", "mon fs magic ..."),
    (" db back storage in", "db back storage in ..."),
    // Addresses, and joining the quorum.
    ("unable to bind to ", "unable to bind to ..."),
    ("unable to bind monitor to", "unable to bind monitor to ..."),
    ("unable to find any IP", "unable to find any ... address"),
    ("unable to parse addrs in", "unable to parse addrs in ..."),
    (" attempted to join from ", "attempted to join from ..."),
    ("verify_authorizer: could not decrypt ticket", "could not decrypt ticket"),
    (" mons at {", "mons at {...}"),
    // Health checks. Their codes and states vary, so those are described instead.
    ("low on", "low on available space"),
    ("very low on", "very low on available space"),
    ("MON_", "health check"),
    ("HEALTH_", "health status"),
    // Clients.
    ("connecting to cluster: Permission", "connecting to cluster: ..."),
    ("unable to find a keyring on", "unable to find a keyring on ..."),
    ("no keyring found at", "no keyring found at ..."),
];

/// Returns the text to quote for the `summary` of a source.
pub(crate) fn whole_quotation(summary: &str) -> &str {
    match QUOTATIONS.iter().find(|(keywords, _)| *keywords == summary) {
        Some((_, quotation)) => quotation,
        None => summary.trim(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::table::ROWS;
    use super::*;

    #[test]
    fn every_message_is_quoted_whole() {
        const OPEN_ENDS: [&str; 13] =
            ["_", "-", "=", "(", "{", " '", "mon.", " of", " on", " at", " in", " for", " from"];

        for row in ROWS.iter().filter(|row| row.message.is_some()) {
            let quotation = whole_quotation(row.keywords());
            assert!(OPEN_ENDS.iter().all(|end| !quotation.ends_with(end)), "{quotation}");

            // The pattern of an event shows how the keywords continue.
            let pattern = row.text.replace('`', "");
            if let Some((before, after)) = pattern.split_once(quotation) {
                let is_cut = before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
                assert!(!is_cut, "{quotation}");
            }
        }
        for (keywords, _) in QUOTATIONS {
            assert!(ROWS.iter().any(|row| row.keywords() == *keywords), "{keywords}");
        }
    }
}
