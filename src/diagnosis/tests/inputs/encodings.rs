//! Input is UTF-8, or UTF-16 with a byte order mark. Nothing else is guessed, and no text is decoded a second time.

use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::files::open_document;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_test_support::cluster::read;
use proptest::prelude::*;

use super::text::{load, open};

/// `脑裂` in GBK.
const GBK_WORD: &[u8] = b"\xc4\xd4\xc1\xd1";

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

fn replace_marker(template: &str, bytes: &[u8]) -> Vec<u8> {
    template.split('§').map(str::as_bytes).collect::<Vec<_>>().join(bytes)
}

/// Opens a file whole, as `run` does, and as a stream, as `why` and the page do. Both must agree.
#[track_caller]
fn open_file(bytes: &[u8]) -> Result<Scenario, String> {
    let mut reader = Reader::default();
    bytes.chunks(7).for_each(|chunk| reader.feed(chunk));
    let [whole, streamed] = [open_document(bytes), reader.into_reading().cluster]
        .map(|result| result.map(|document| document.scenario).map_err(|error| error.to_string()));
    assert_eq!(whole, streamed, "{}", bytes.escape_ascii());
    whole
}

fn invalid_line(line: usize) -> Result<Scenario, String> {
    Err(format!("line {line} is not valid UTF-8; save the file as UTF-8"))
}

#[test]
fn a_byte_order_mark_selects_the_encoding() {
    let text = "monitors 3\r\ntitle Führer 脑裂 😀 \u{fffd}\r\n";
    let marked = format!("\u{feff}{text}");
    for bytes in [utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into(), text.into()] {
        assert_eq!(open_file(&bytes), Ok(read(text)));
    }
}

#[test]
fn a_scenario_with_invalid_bytes_is_refused() {
    for (template, line) in [
        ("monitors 3\nnote 1s \"§\"\n", 2),
        ("```\nmonitors 3\nnote 1s \"§\"\n```\n", 3),
        ("# §\nmonitors 3\n", 1),
        ("title \u{fffd}\r\n\r\nmonitors 3\r\rnote 1s \"§\"", 5),
        ("Monitors§3\nat 1s kill a\n", 1),
        ("monitors 3\nnote 1s \"1/3 mons down, quorum a,b §\"\n", 2),
        ("{\"monscope\": 1, \"monitors\": 3,\n\"title\": \"§\"}", 2),
        ("{\"monscope\": 1,\n\n\"monitors\"§3}", 3),
    ] {
        for bytes in [GBK_WORD, b"\xe9", b"\xe8\x84"] {
            assert_eq!(open_file(&replace_marker(template, bytes)), invalid_line(line), "{template}");
        }
    }

    let truncated = utf16("\u{feff}monitors 3\ntitle 😀", u16::to_le_bytes);
    for missing_len in 1..4 {
        let error = open_file(&truncated[..truncated.len() - missing_len]).expect_err("half a character");
        assert_eq!(error, "line 2 is not valid UTF-16; save the file as UTF-8");
    }
}

#[test]
fn utf16_without_a_byte_order_mark_is_refused() {
    let mostly_chinese = format!("title {}\nmonitors 3\n", "中".repeat(70));
    for text in ["monitors 3\n", &mostly_chinese, &load("pasted/status.txt")] {
        for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
            let error = open_file(&utf16(text, to_bytes)).expect_err(text);
            assert!(error.contains("UTF-16 without a byte order mark; save the file as UTF-8"), "{error}");
        }
    }
}

#[test]
fn status_output_is_read_despite_invalid_bytes() {
    for file in ["status.txt", "mon_dump.txt", "mon_status.a.json"] {
        let output = load(&format!("pasted/{file}"));
        let monitors = open(&output).expect("status output").monitors;
        let bytes = replace_marker(&format!("§\0\n{output}"), GBK_WORD);
        assert_eq!(open_file(&bytes).map(|scenario| scenario.monitors), Ok(monitors), "{file}");
    }
}

#[test]
fn text_that_resembles_a_color_or_an_encoding_is_kept() {
    for title in ["rate(x[5m])", "[1;31m ^[[0m #033[0m", "a=3D1 b=20", "ZÃ¼rich", "12\u{a0}s"] {
        let text = format!("monitors 3\ntitle \"{title}\"\n");
        let json = format!("{{\"monscope\": 1, \"monitors\": 3, \"title\": \"{title}\"}}\n");
        for document in [format!("```\n{text}```\n"), text, json] {
            assert_eq!(open(&document).map(|scenario| scenario.title), Ok(title.to_owned()), "{document}");
        }
    }
}

#[test]
fn a_separator_and_an_option_are_not_quoted_printable() {
    let statuses = "$ ceph -s\n  cluster:\n    health: HEALTH_OK\n  services:\n    mon: 3 daemons, quorum a,b,c\n\
        ==========\n$ ceph mon stat\ne1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}, \
        election epoch 8, leader 0 a, quorum 0,1 a,b\n";
    let mut reader = Reader::default();
    reader.feed(format!("{statuses}$ journalctl -u ceph-mon@c --since=2026-03-01\n").as_bytes());
    let evidence = reader.into_reading().evidence;
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    assert_eq!(report.quorum.members, ["a", "b"]);

    let config_map = load("pasted/around/23-kubectl-configmap.txt");
    let monitors = |text: &str| open(text).map(|scenario| scenario.monitors).expect("a ConfigMap");
    let session = format!("{config_map}==========\n$ kubectl -n rook-ceph logs deploy/rook-ceph-mon-a --tail=200\n");
    assert_eq!(monitors(&session), monitors(&config_map));
}

proptest! {
    #[test]
    fn an_invalid_byte_anywhere_in_a_scenario_names_its_line(offset in 0..60_usize, byte in 0x80..=0xff_u8) {
        let text = "title Split\n# A comment\nmonitors 3\nat 5s kill a\nnote 6s \"Gone.\"\n";
        let mut bytes = text.as_bytes().to_vec();
        bytes.insert(offset, byte);
        prop_assert_eq!(open_file(&bytes), invalid_line(text[..offset].matches('\n').count() + 1));
    }
}
