//! Tests of decompression, archives and line splitting.

use std::io::Write;

use flate2::Compression;
use flate2::write::GzEncoder;
use monscope_core::input::FILE_MAX;
use monscope_core::text::Lang;
use tar::{Builder, EntryType, Header};

use super::encoding::decode;
use super::{Decoder, Problem, Sink};

/// A sink that records each file it receives as `<name>line|line|problem;`.
#[derive(Default)]
struct RecordingSink(String);

impl Sink for RecordingSink {
    fn begin(&mut self, name: &str) {
        self.0 += &format!("<{name}>");
    }

    fn line(&mut self, line: &[u8]) {
        self.0 += &format!("{}|", String::from_utf8_lossy(line));
    }

    fn end(&mut self, problem: Option<Problem>) {
        self.0 += &match problem {
            Some(Problem::Unsupported(message)) => format!("{};", message.text(Lang::En)),
            Some(problem) => format!("{problem:?};"),
            None => ";".to_owned(),
        };
    }
}

fn decode_in_chunks(bytes: &[u8], chunk_size: usize) -> String {
    let mut sink = RecordingSink::default();
    let mut decoder = Decoder::new("f");
    bytes.chunks(chunk_size).for_each(|chunk| decoder.feed(chunk, &mut sink));
    decoder.finish(&mut sink);
    sink.0
}

/// Decodes `bytes`, and checks that the chunk size makes no difference.
fn decode_checked(bytes: &[u8]) -> String {
    let unchunked_output = decode_in_chunks(bytes, usize::MAX);
    for chunk_size in [1, 7, 512, 9_973] {
        assert!(decode_in_chunks(bytes, chunk_size) == unchunked_output, "chunks of {chunk_size}");
    }
    unchunked_output
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).expect("writing to memory succeeds");
    encoder.finish().expect("writing to memory succeeds")
}

fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut builder = Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = Header::new_gnu();
        header.set_size(bytes.len() as u64);
        header.set_entry_type(if path.ends_with('/') { EntryType::Directory } else { EntryType::Regular });
        builder.append_data(&mut header, path, *bytes).expect("writing to memory succeeds");
    }
    builder.into_inner().expect("writing to memory succeeds")
}

/// Returns text that compresses poorly and is longer than the format detection buffer.
fn long_text() -> String {
    (0..20_000_u64).map(|number| format!("{}\n", number * number * 7_919)).collect()
}

#[test]
fn line_breaks_spaces_and_colors_are_normalized() {
    let text = "\u{feff}one\r\n\ntwo\u{a0}2\rthree\r\rfour\r\r\n\x1b[1mfi\0\0ve\x1b[m";
    assert_eq!(decode_checked(text.as_bytes()), "<f>one||two 2|three||four|five|;");
    let long_prefix = long_text();
    let expected = format!("<f>{}one||two 2|three||four|five|;", long_prefix.replace('\n', "|"));
    assert!(decode_checked((long_prefix + text).as_bytes()) == expected);
}

#[test]
fn utf16_is_transcoded() {
    let text = long_text() + "主 😀\r\n";
    for (bom, to_bytes) in [("\u{feff}", u16::to_le_bytes as fn(_) -> _), ("\u{feff}", u16::to_be_bytes)] {
        let bytes: Vec<u8> = [bom, &text].concat().encode_utf16().flat_map(to_bytes).collect();
        assert!(decode_checked(&bytes) == decode_checked(text.as_bytes()));
        assert!(decode_checked(&gzip(&bytes)) == decode_checked(text.as_bytes()));
    }
}

#[test]
fn invalid_bytes_are_replaced_in_chunks_of_any_size() {
    let bytes = [long_text().as_bytes(), "主\n".as_bytes(), b"a\xff\xe4\xb8\nb\r\r\xc3c\xe4"].concat();
    assert!(decode_checked(&bytes).ends_with("|主|a\u{fffd}\u{fffd}|b||\u{fffd}c\u{fffd}|;"));
}

#[test]
fn empty_files_have_no_lines_and_no_problem() {
    assert_eq!(decode_checked(b""), "<f>;");
    assert_eq!(decode_checked(&gzip(b"")), "<f>;");
}

#[test]
fn leading_zero_bytes_are_skipped() {
    for zero_count in [600, 20_000] {
        assert_eq!(decode_checked(&[&vec![0; zero_count][..], b"the first line\n"].concat()), "<f>the first line|;");
    }
}

#[test]
fn long_lines_are_kept_up_to_the_limit() {
    let line = vec![b'x'; FILE_MAX + 100];
    assert_eq!(decode_in_chunks(&line[..1 << 20], 9_973).len(), (1 << 20) + 5);
    assert_eq!(decode_in_chunks(&line, 1 << 20).len(), FILE_MAX + 1 + 5);
}

#[test]
fn gzip_members_and_padding_are_read() {
    let bytes = [gzip(b"one\ntw"), vec![0; 3], gzip(b"o\n"), vec![0; 10_000]].concat();
    assert_eq!(decode_checked(&bytes), "<f>one|two|;");
    assert_eq!(decode(&bytes).expect("valid gzip").text, "one\ntwo\n");
}

#[test]
fn gzip_damage_is_reported() {
    let (text, short_gzip) = (long_text(), gzip(b"one\ntwo\n"));
    for length in 2..short_gzip.len() {
        assert!(decode_checked(&short_gzip[..length]).ends_with("Truncated;"), "{length}");
    }
    let mut bytes = gzip(text.as_bytes());
    let truncated_output = decode_checked(&bytes[..bytes.len() / 2]);
    assert!(truncated_output.ends_with("Truncated;") && truncated_output.len() > text.len() / 3);
    let checksum_offset = bytes.len() - 8;
    bytes[checksum_offset] ^= 1;
    assert!(decode_checked(&bytes).ends_with("|Damaged;") && decode(&bytes).is_err());
    assert!(decode_checked(&[bytes, short_gzip].concat()).ends_with("|Damaged;"));
}

#[test]
fn archives_yield_their_files() {
    let long_path = format!("{}/b.log.gz", "d".repeat(150));
    let bytes = tar(&[("log/", b""), ("log/a.log", b"one\ntwo"), ("empty", b""), (&long_path, &gzip(b"three\n"))]);
    let expected = format!("<f/log/a.log>one|two|;<f/empty>;<f/{long_path}>three|;");
    assert_eq!(decode_checked(&bytes), expected);
    assert_eq!(decode_checked(&gzip(&bytes)), expected);
    assert_eq!(decode_checked(&bytes[..1_024 + 5]), "<f/log/a.log>one|t|Truncated;<f>Truncated;");
    let mut damaged_bytes = bytes;
    damaged_bytes[1_536] ^= 1;
    assert_eq!(decode_checked(&damaged_bytes), "<f/log/a.log>one|two|;<f>Damaged;");
}

#[test]
fn pax_attributes_name_the_next_file() {
    let mut builder = Builder::new(Vec::new());
    builder.append_pax_extensions([("path", &b"./long/\x1bname"[..])]).expect("writing to memory succeeds");
    let bytes = [builder.get_ref().clone(), tar(&[("short", b"one\n"), ("next", b"")])].concat();
    assert_eq!(decode_checked(&bytes), "<f/long/?name>one|;<f/next>;");
}

#[test]
fn deeply_nested_gzip_is_rejected() {
    let gzip_repeatedly = |depth| (0..depth).fold(b"one\n".to_vec(), |bytes, _| gzip(&bytes));
    assert_eq!(decode_checked(&gzip_repeatedly(6)), "<f>one|;");
    assert!(decode_checked(&gzip_repeatedly(7)).contains("you must extract"));
}

#[test]
fn unsupported_archive_errors_suggest_an_unpack_command() {
    for (signature, command) in [
        (&b"\x28\xb5\x2f\xfd"[..], "`zstd -d FILE`"),
        (b"\xfd7zXZ\0", "`xz -dk FILE`"),
        (b"BZh91AY&SY", "`bzip2 -dk FILE`"),
        (b"PK\x03\x04", "`unzip FILE`"),
        (b"7z\xbc\xaf\x27\x1c", "`7z x FILE`"),
    ] {
        let message = decode_checked(&[signature, &[1; 60]].concat());
        assert!(message.contains(command), "{message}");
    }
}

#[test]
fn json_log_records_become_lines() {
    let record_start = r#"{"__REALTIME_TIMESTAMP":"1795404296454680","_HOSTNAME":"h","#;
    for (json, line) in [
        (
            format!(r#"{record_start}"SYSLOG_IDENTIFIER":"ceph-mon","_PID":"7","MESSAGE":"one\n"}}"#),
            "2026-11-23T03:24:56.454680+00:00 h ceph-mon[7]: one",
        ),
        (
            format!(r#"{record_start}"SYSLOG_IDENTIFIER":"kernel","MESSAGE":[27,91,109,111,107]}}"#),
            "2026-11-23T03:24:56.454680+00:00 h kernel: ok",
        ),
        (
            r#"[{"name":"mon.a","rank":"mon.0","addrs":{},"stamp":"T","seq":4,"channel":"cluster",
                "priority":"[INF]","message":"one"}]"#
                .replace('\n', ""),
            "T mon.a (mon.0) 4 : cluster [INF] one",
        ),
        (r#"[{"name":"a"}]"#.to_owned(), r#"[{"name":"a"}]"#),
    ] {
        assert_eq!(decode_checked(json.as_bytes()), format!("<f>{line}|;"));
    }
}
