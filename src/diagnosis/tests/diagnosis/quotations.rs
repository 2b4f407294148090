//! What an anonymized report quotes in place of a line.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::{Options, Quote};
use monscope_diagnosis::report::diagnose;

use super::{File, causes, load, pasted, read};

fn quotes(files: &[File], is_anonymized: bool) -> Vec<Quote> {
    let mut evidence = read(files).evidence;
    if is_anonymized {
        evidence.anonymize();
    }
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    report.findings.into_iter().flat_map(|finding| finding.evidence).collect()
}

/// Whether `line` has `quotation` only with a part of a word before or after it.
fn is_cut(quotation: &str, line: &str) -> bool {
    // A terminal echoes Ctrl+C directly before the next output.
    let line = line.trim_start_matches("^C");
    let is_in_word = |c: char| c.is_ascii_alphabetic() || c == '_';
    let cuts_word = |(offset, _): (usize, &str)| {
        let cuts_start = quotation.starts_with(is_in_word) && line[..offset].ends_with(is_in_word);
        let cuts_end = quotation.ends_with(is_in_word) && line[offset + quotation.len()..].starts_with(is_in_word);
        cuts_start || cuts_end
    };
    line.contains(quotation) && line.match_indices(quotation).all(cuts_word)
}

#[test]
fn no_quotation_is_cut_inside_a_word() {
    let mut inputs: Vec<Vec<File>> = causes::fixtures().map(|(_, files)| files).collect();
    inputs.extend(load("cases").into_iter().map(|file| vec![file]));
    inputs.extend(include_str!("../../../../tests/diagnosis/inputs/rare-messages.txt").lines().map(pasted));
    inputs.extend([load("inputs/disk-fills"), load("inputs/oom-kill")]);

    let mut cut_quotations = Vec::new();
    for files in inputs {
        let originals = quotes(&files, false);
        for quote in quotes(&files, true) {
            if originals.iter().any(|original| original.line == quote.line && is_cut(&quote.text, &original.text)) {
                cut_quotations.push(quote.text);
            }
        }
    }
    assert_eq!(cut_quotations, [""; 0]);
}
