//! No part of a cephx key or a password reaches a report, an error or the page's storage.

use std::io::Write;

use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::write::GzEncoder;
use monscope_core::input::source_errors::{SourceError, source_errors};
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::files::{document_text, open_document};
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::troubleshoot::{Outcome, Session};
use proptest::prelude::*;

use super::page::{build_case, run_session};
use super::{File, diagnose_files, load, load_text, read};

const LOG_PREFIX: &str = "2026-03-01T10:00:00.000+0000 7f1c2a7fc640";
/// Log lines in which `#` is replaced by a key.
const LINE_TEMPLATES: [&str; 8] = [
    "-1 auth: error parsing file /etc/ceph/keyring: error setting modifier for [mon.] type=key val=#: Malformed input",
    "-1 auth: failed to decode key '#'",
    "-1 mon.b@1(probing) e3 unexpected #",
    r##"-1 mon.b@1(probing) e3 bad request {"entity":"client.admin","key":"#"}"##,
    "-1 mon.b@1(probing) e3 ceph-mon --key=# -i b: No space left on device",
    "-1 mon.b@1(probing) e3 mount -o secret=#,name=admin failed",
    " 0 log_channel(cluster) log [INF] : mon.b calling monitor election #",
    "-1 mon.b@1(probing) e3 a line whose quotation is shortened in the middle of the key, which the next words push \
     towards the limit: #",
];

/// A key of type 1 (AES) or 2 (AES-256), as Ceph encodes it.
fn arbitrary_key() -> impl Strategy<Value = String> {
    (1..=2_u8, any::<[u8; 8]>(), any::<[u8; 32]>()).prop_map(|(kind, created, secret)| {
        BASE64_STANDARD.encode([&[kind, 0][..], &created, &[16 * kind, 0], &secret[..16 * usize::from(kind)]].concat())
    })
}

/// Encodes a log in one of six formats that monscope reads. `at` is the position of the key in `line`.
fn encode_log(encoding: u8, line: &str, at: usize) -> Vec<u8> {
    let text = format!("{LOG_PREFIX}  1 mon.b@1(probing) e3 handle_auth_request failed\n{line}\n");
    match encoding {
        0 => text.into(),
        1 => text.trim_end().replace('\n', "\r\n").into(),
        2 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        3 => {
            let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::fast());
            encoder.write_all(text.as_bytes()).and_then(|()| encoder.finish()).expect("memory is writable")
        }
        4 => format!("{}\x1b[31m{}\n", &line[..at + 2], &line[at + 2..]).into(),
        _ => {
            let record = serde_json::json!({
                "__REALTIME_TIMESTAMP": "1772359200000000", "SYSLOG_IDENTIFIER": "ceph-mon", "MESSAGE": line.as_bytes(),
            });
            format!("{record}\n").into()
        }
    }
}

/// Everything that the CLI can print and that the page can show or store.
fn collect_outputs(files: &[File]) -> String {
    let input = read(files);
    let options = Options::new(&input.evidence, Lang::En);
    let report = diagnose(&input.evidence, &options);
    let outcome = run_session(&[], files);
    let stored = match &outcome {
        Outcome::Case(case) => case.masked_files().expect("a masked copy"),
        _ => &[],
    };
    let stored: String = stored.iter().map(|(_, text)| String::from_utf8_lossy(text)).collect();
    let error = open_document(&files[0].1).err();
    format!(
        "{report:?} {:?} {:?} {outcome:?} {error:?} {stored}",
        super::agreement::json_findings(&input),
        input.problems
    )
}

fn assert_masked(key: &str, output: &str) {
    // The secret follows a header of 16 characters.
    for part in key.trim_end_matches('=').as_bytes()[16..].windows(6) {
        let part = str::from_utf8(part).expect("ASCII");
        assert!(!output.contains(part), "{part} of {key} in {output}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(45), ..Default::default() })]

    #[test]
    fn a_complete_or_truncated_key_is_masked(
        key in arbitrary_key(),
        line in 0..LINE_TEMPLATES.len(),
        encoding in 0..6_u8,
        length in 22..80_usize,
    ) {
        let key = &key[..length.min(key.len())];
        let template = format!("{LOG_PREFIX} {}", LINE_TEMPLATES[line]);
        let at = template.find('#').expect("a place for the key");
        assert_masked(
            key,
            &collect_outputs(&[("ceph-mon.b.log".into(), encode_log(encoding, &template.replace('#', key), at))]),
        );
    }

    #[test]
    fn a_wrapped_key_is_masked(key in arbitrary_key(), line in 0..LINE_TEMPLATES.len() - 1, at in 1..38_usize) {
        let text = format!(
            "{LOG_PREFIX} {}\n",
            LINE_TEMPLATES[line].replace('#', &format!("{}\n{}", &key[..at], &key[at..])),
        );
        assert_masked(&key, &collect_outputs(&[("ceph-mon.b.log".into(), text.into())]));
    }
}

#[test]
fn the_stored_copy_gives_the_same_report() {
    let mut files = load("faults/wrong-key");
    files.push(("keyring".into(), b"[mon.]\n\tkey = AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==\n".into()));
    files.push(("mon_status.a.png".into(), b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".into()));
    let case = build_case(&files);
    assert_eq!(diagnose_files(case.masked_files().expect("a masked copy")), diagnose_files(&files));
}

#[test]
fn passwords_are_neither_quoted_nor_stored() {
    let padding = "a word that pushes the password towards the end of the quotation ".repeat(2);
    for message in [
        "-1 mon.b@1(probing) e3 get_health_metrics reporting 1 slow ops, oldest is \
         mon_command({\"prefix\": \"config-key put\", \"val\": \"Hunter2\"} v 0)",
        "-1 mon.b@1(probing) e3 unexpected https://admin:Hunter2@host",
        "-1 mon.b@1(probing) e3 failed to open https://admin:Hunter2@host/x: (13) Permission denied",
        "-1 mon.b@1(probing) e3 failed to use password=Hunter2: (13) Permission denied",
        "-1 mon.b@1(probing) e3 ceph_abort_msg(\"bad token: Hunter2\")",
        &format!("-1 mon.b@1(probing) e3 token={padding} Hunter2 unable to bind to v2:10.0.0.2:3300/0"),
        &format!("-1 mon.b@1(probing) e3 {padding} ftp://a:Hunter2Hunter2Hunter2@host"),
        " 0 log_channel(cluster) log [INF] : mon.b calling monitor election --password Hunter2",
        "-1 mon.b@1(probing) e3 bad mon_command({\"prefix\":\n\"config-key put\", \"val\": \"Hunter2\"} v 0)",
    ] {
        let line = format!("{LOG_PREFIX} {message}");
        for encoding in [0, 1, 3, 4, 5] {
            let files =
                [("ceph-mon.b.log".into(), encode_log(encoding, &line, line.find("Hunter2").expect("a password")))];
            let output = collect_outputs(&files);
            assert!(!output.contains("Hunter2") && output.contains("REDACTED"), "{encoding}: {output}");
        }
    }
}

#[test]
fn an_error_does_not_quote_a_password() {
    for text in [
        "https://a:Hunter2@host",
        "monitors 3\nseed https://a:Hunter2@a-long-host-name",
        "monitors 3\npassword=Hunter2\nseed 1",
    ] {
        let error = open_document(text.as_bytes()).err().expect("an error");
        for SourceError { error, line } in source_errors(&document_text(text.as_bytes()), error) {
            assert!(!format!("{error} {line:?}").contains("Hunter2"), "{error} {line:?}");
        }
    }
}

#[test]
fn masking_changes_neither_the_stored_diagnosis_nor_a_scenario() {
    let command =
        r#"0 mon.a@0(leader) e3 handle_command mon_command({"prefix": "config-key put", "val": "Hunter2"} v 0)"#;
    let victory = "0 log_channel(cluster) log [INF] : mon.a is new leader, mons a,b in quorum (ranks 0,1)";
    let joined_log = format!("{LOG_PREFIX}  {command} {LOG_PREFIX}  {victory}\n");
    let burst = format!("{LOG_PREFIX}  {command} v1\n").repeat(300)
        + &format!("{LOG_PREFIX}  0 log_channel(cluster) log [INF] : mon.a calling monitor election\n");
    let mut status: serde_json::Value =
        serde_json::from_str(&load_text("../pasted/mon_status.leader_down.json")).expect("JSON");
    status["a"] = serde_json::json!({"secret": {"token": "Hunter2"}, "url": "https://a:Hunter2@host"});
    let compressed = encode_log(3, &joined_log, 0);

    for (name, bytes) in [
        ("ceph-mon.a.log", joined_log.as_bytes()),
        ("burst.log", burst.as_bytes()),
        ("compact.json", status.to_string().as_bytes()),
        ("pretty.json", format!("{status:#}").as_bytes()),
        ("truncated.log.gz", &compressed[..compressed.len() - 4]),
        ("damaged.log.gz", &[&compressed[..], b"x"].concat()),
    ] {
        let files = [(name.to_owned(), bytes.to_vec())];
        let case = build_case(&files);
        let stored = case.masked_files().expect("a masked copy");
        assert_eq!(diagnose_files(stored), diagnose_files(&files), "{name}");
        assert!(read(stored).run.incidents().eq(read(&files).run.incidents()), "{name}");
        assert_eq!(read(stored).problems, read(&files).problems, "{name}");
        assert!(!String::from_utf8_lossy(&stored[0].1).contains("Hunter2"), "{name}");
    }

    let note = "Set mon_lease = '5' at https://user:name@host, with token: x";
    let scenario = format!("monitors 3\nnote 3s \"{note}\"\n");
    let outcome = run_session(&[], &[("story.txt".into(), scenario.into())]);
    assert!(matches!(&outcome, Outcome::Scenario { text, .. } if text.contains(note)), "{outcome:?}");
}

#[test]
fn an_unread_archive_is_stored_without_its_contents() {
    let mut files = load("faults/healthy");
    files.push(("logs.zip".into(), b"PK\x03\x04\0\0 password=Hunter2".into()));
    let case = build_case(&files);
    let stored = case.masked_files().expect("a masked copy");
    assert!(stored.iter().all(|(_, bytes)| !String::from_utf8_lossy(bytes).contains("Hunter2")));
    assert!(read(stored).problems.iter().any(|(file, _)| file == "logs.zip"));
}

#[test]
fn a_file_that_could_not_be_opened_stays_unread_after_a_reload() {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    session.reader().begin("status.json");
    session.reader().feed(load_text("../pasted/mon_status.leader_down.json").as_bytes());
    session.reader().add_unread("ceph-mon.c.log");
    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("no case") };
    let reloaded = read(case.masked_files().expect("a masked copy"));
    assert!(reloaded.problems.iter().any(|(file, _)| file == "ceph-mon.c.log"), "{:?}", reloaded.problems);
}

#[test]
fn a_line_that_was_not_understood_is_masked() {
    let status = load_text("../pasted/mon_status.leader_down.json");
    let paste = format!("{status}\n$ podman login --password Hunter2\n");
    assert!(!collect_outputs(&[("paste".into(), paste.into())]).contains("Hunter2"));
}

#[test]
fn an_error_in_a_scenario_does_not_quote_a_key() {
    let key = "AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==";
    for text in [format!("monitors 3\nseed {key}"), format!(r#"{{"monscope": 1, "monitors": "{key}"}}"#)] {
        let errors = [monscope_core::parse_scenario(&text).err(), open_document(text.as_bytes()).err()];
        for error in errors.map(|error| error.expect("an invalid scenario").to_string()) {
            assert!(error.contains("KEY_REDACTED"), "{error}");
        }
    }
}
