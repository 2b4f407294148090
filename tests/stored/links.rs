//! A stored link that is truncated at any length opens with all the lines that it still contains.

use std::io::Read;

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use flate2::read::ZlibDecoder;
use monscope_view::page_url::AddressBar;

use crate::fixture::load;

/// Returns the document of a link with this `s` parameter, and whether the link was reported as damaged.
fn read_document(value: &str) -> (String, bool) {
    let fragment = format!("s={value}");
    let (url, errors) = AddressBar { query: "", fragment: &fragment, exported_page: None }.read();
    (url.text.unwrap_or_default(), !errors.is_empty())
}

fn complete_lines(bytes: &[u8]) -> String {
    let length = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |newline| newline + 1);
    String::from_utf8(bytes[..length].to_vec()).expect("complete lines are UTF-8")
}

/// Returns the `s` parameter of each stored link that is intact.
fn stored_documents() -> Vec<String> {
    let find_document = |link: &str| {
        let value = link.trim().split(['?', '#', '&']).find_map(|pair| pair.strip_prefix("s="))?;
        Some(value.trim_end_matches('=').to_owned())
    };
    let values = load("link-1").into_iter().filter_map(|fixture| find_document(&fixture.text));
    values.filter(|value| !read_document(value).1).collect()
}

#[test]
fn every_prefix_of_a_compressed_link_keeps_its_complete_lines() {
    let values: Vec<_> = stored_documents().into_iter().filter(|value| !value.contains(['%', '+'])).collect();
    assert!(values.len() > 5);

    for value in values {
        let compressed = BASE64_URL_SAFE_NO_PAD.decode(&value).expect("base64url");
        for length in 1..value.len() {
            // Each symbol holds six bits. Decompression fails at the end of the data, but keeps its output.
            let mut bytes = Vec::new();
            let _ = ZlibDecoder::new(&compressed[..length * 6 / 8]).read_to_end(&mut bytes);
            assert_eq!(read_document(&value[..length]), (complete_lines(&bytes), true), "{}", &value[..length]);
        }
    }
}

#[test]
fn every_prefix_of_a_percent_encoded_link_keeps_its_complete_lines() {
    let mut values: Vec<_> = stored_documents().into_iter().filter(|value| value.contains('%')).collect();
    assert!(values.len() > 1);
    values.push("monitors%203%0Atitle%20%E8%84%91%e8%a3%82+%2B%25%0Aseed%201".to_owned());

    for value in values {
        let (document, _) = read_document(&value);
        let first_escape = value.find('%').expect("an escape");
        for length in (first_escape + 1..value.len()).filter(|length| value.is_char_boundary(*length)) {
            let prefix = &value[..length];
            let partial_escape = prefix.rfind('%').filter(|start| length - start < 3);
            let whole_part = &prefix[..partial_escape.unwrap_or(length)];
            let byte_count = whole_part.len() - 2 * whole_part.matches('%').count();

            // Without a checksum, a link that ends between two characters seems to be intact.
            let expected = match document.get(..byte_count) {
                Some(text) if partial_escape.is_none() => (text.to_owned(), false),
                _ => (complete_lines(&document.as_bytes()[..byte_count]), true),
            };
            assert_eq!(read_document(prefix), expected, "{prefix}");
        }
    }
}
