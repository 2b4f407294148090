//! The next steps of findings are safe to copy, and a quiet log is not called healthy.

use std::io::read_to_string;

use flate2::read::GzDecoder;

use super::{findings, load, read_all};

#[test]
fn the_suggested_port_check_includes_only_a_valid_address() {
    let decompress = |name| read_to_string(GzDecoder::new(&load(&format!("field/S11/mon.{name}.log.gz"))[..]));
    let logs = ["a", "b", "c", "d", "e"].map(|name| decompress(name).expect("a recording"));
    for (network, host) in [("192.0.2.", "192.0.2.2"), ("$(echo HELLO)", "ADDRESS"), ("`id`;", "ADDRESS")] {
        let logs = logs.each_ref().map(|log| log.replace("10.77.0.", network));
        let findings = findings(&read_all(logs.iter().map(|log| ("", log.as_bytes()))));
        let link = findings.iter().find(|finding| finding["kind"] == "broken_link").expect("a broken link");
        let steps = link["next"].to_string();
        assert!(steps.contains(&format!("\"nc -zv -w 5 {host} 3300\"")), "{steps}");
        assert!(!steps.contains("HELLO") && !steps.contains("`id`"), "{steps}");
    }
}

#[test]
fn a_log_without_elections_is_not_called_normal() {
    let log =
        "2026-12-25T00:27:46.000+0000 7f00 1 mon.a@0(probing) e1 handle_auth_request failed to assign global_id\n";
    let findings = findings(&read_all([("ceph-mon.a.log", log.as_bytes())]));
    let summary = findings[0]["text"].as_str().expect("a text");
    assert!(summary.contains("does not show whether there is a quorum") && !summary.contains("normal"), "{summary}");
}
