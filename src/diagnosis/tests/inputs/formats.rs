//! Pins which commands `docs/diagnosis.md` may name as working in YAML or XML.
//!
//! In `tests/pasted/formats`, each XML file and its JSON were recorded from one Ceph 16.2.15 cluster. The other JSON
//! files are minimal examples. The YAML is converted from JSON, as Ansible does: the monitors have no YAML formatter,
//! and answer `-f yaml` with text or JSON.

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use serde_json::Value;

use super::text::load;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Support {
    /// The same quorum, monitors and findings as in JSON.
    Full,
    /// The same quorum and monitors, but other findings.
    Quorum,
    /// Refused, or read without its monitors.
    Unusable,
}
use Support::{Full, Quorum, Unusable};

/// The support of each output in YAML, and in XML if the command can print it.
const OUTPUTS: [(&str, Support, Option<Support>); 15] = [
    ("quorum_status", Full, Some(Full)),
    ("mon_status", Full, Some(Full)),
    ("mon_dump", Full, Some(Full)),
    ("report", Quorum, Some(Quorum)),
    ("mon_stat", Unusable, Some(Full)),
    ("status", Unusable, Some(Quorum)),
    ("mon_metadata", Full, Some(Unusable)),
    ("health_detail", Unusable, Some(Unusable)),
    ("node_ls", Unusable, Some(Unusable)),
    ("orch_ps", Full, None),
    ("orch_ls", Full, None),
    ("config_map", Full, None),
    ("services", Full, None),
    ("pods", Unusable, None),
    ("pvesh", Unusable, None),
];

/// Formats a value as lines of block-style YAML.
fn yaml_lines(value: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            for (name, field) in fields {
                let field_lines = yaml_lines(field);
                if is_block(field) {
                    lines.push(format!("{name}:"));
                    lines.extend(field_lines.iter().map(|line| format!("  {line}")));
                } else {
                    lines.push(format!("{name}: {}", field_lines[0]));
                }
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for (index, line) in items.iter().flat_map(|item| yaml_lines(item).into_iter().enumerate()) {
                lines.push(format!("{} {line}", if index == 0 { '-' } else { ' ' }));
            }
        }
        Value::String(text) if is_plain(text) => lines.push(text.clone()),
        _ => lines.push(value.to_string()),
    }
    lines
}

fn is_block(value: &Value) -> bool {
    value.as_object().is_some_and(|fields| !fields.is_empty()) || value.as_array().is_some_and(|list| !list.is_empty())
}

/// Whether YAML can have this string without quotes.
fn is_plain(text: &str) -> bool {
    text.starts_with(char::is_alphanumeric) && text.parse::<f64>().is_err() && !text.contains(": ")
}

struct Summary {
    quorum: String,
    monitors: Vec<String>,
    findings: Vec<String>,
}

/// Returns `None` if the text is refused.
fn summarize(text: &str) -> Option<Summary> {
    let mut reader = Reader::default();
    reader.feed(text.as_bytes());
    let evidence = reader.into_reading().evidence;
    if evidence.is_empty() {
        return None;
    }

    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    Some(Summary {
        quorum: format!("{:?} of {:?}", report.quorum.members, report.quorum.monitors),
        monitors: report.monitors.iter().map(|monitor| monitor.name.clone()).collect(),
        findings: report.findings.iter().map(|finding| format!("{} {:?}", finding.cause, finding.monitors)).collect(),
    })
}

fn support(text: &str, expected: &Summary) -> Support {
    let Some(summary) = summarize(text) else { return Unusable };
    if summary.quorum != expected.quorum || summary.monitors != expected.monitors {
        return Unusable;
    }
    if summary.findings == expected.findings {
        return Full;
    }
    if summary.monitors.is_empty() { Unusable } else { Quorum }
}

#[test]
fn only_some_commands_work_as_yaml_or_xml() {
    let measured = OUTPUTS.map(|(name, _, xml_support)| {
        let json = load(&format!("pasted/formats/{name}.json"));
        let expected = summarize(&json).unwrap_or_else(|| panic!("{name} is refused as JSON"));
        let yaml = yaml_lines(&serde_json::from_str(&json).expect("valid JSON")).join("\n");
        let load_xml = || load(&format!("pasted/formats/{name}.xml"));
        (name, support(&yaml, &expected), xml_support.map(|_| support(&load_xml(), &expected)))
    });
    assert_eq!(measured, OUTPUTS);
}
