//! The next steps of findings are safe to copy, and a quiet log is not called healthy.

use std::io::read_to_string;

use flate2::read::GzDecoder;
use monscope_core::logs::Kind;
use monscope_core::text::Lang;

use super::{load, read};

#[test]
fn the_suggested_port_check_includes_only_a_valid_address() {
    let decompress = |name| read_to_string(GzDecoder::new(&load(&format!("field/S11/mon.{name}.log.gz"))[..]));
    let logs = ["a", "b", "c", "d", "e"].map(|name| decompress(name).expect("a recording"));
    for (network, host) in [("192.0.2.", "192.0.2.2"), ("$(echo HELLO)", "ADDRESS"), ("`id`;", "ADDRESS")] {
        let logs = logs.each_ref().map(|log| log.replace("10.77.0.", network));
        let run = read(logs.iter().map(|log| ("", log.as_bytes())));
        let link = run.findings.iter().find(|finding| finding.kind == Kind::BrokenLink).expect("a broken link");
        let next = link.next.as_ref().expect("a next step").text(Lang::En);
        assert_eq!(next.split('`').skip(1).collect::<Vec<_>>(), [&format!("nc -zv -w 5 {host} 3300"), ""], "{next}");
    }
}

#[test]
fn a_log_without_elections_is_not_called_normal() {
    let log =
        "2026-12-25T00:27:46.000+0000 7f00 1 mon.a@0(probing) e1 handle_auth_request failed to assign global_id\n";
    let summary = read([("ceph-mon.a.log", log.as_bytes())]).findings[0].text.text(Lang::En);
    assert!(summary.contains("does not show whether there is a quorum") && !summary.contains("normal"), "{summary}");
    assert!(summary.contains("/var/log/ceph/ceph-mon.NAME.log"), "{summary}");
}
