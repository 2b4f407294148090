//! Documents in whatever form people have them.

use std::cell::RefCell;

use monscope_core::diagnosis::{self, Options};
use monscope_core::input::{Evidence, Reader};
use monscope_core::mon::MonId;
use monscope_core::paste;
use monscope_core::player::api::json_lines::line;
use monscope_core::player::what_if::as_printed;
use monscope_core::scenario::{self, Led, Origin, Scenario};
use monscope_core::text::Said;
use monscope_core::view::diagnosis::{Diagnosis, Words, diagnose_input};
use monscope_core::view::wording::{Lang, Phrase};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::language;

/// A document as the page reads it, and what there is to say of the one that it was made from.
#[wasm_bindgen(getter_with_clone)]
pub struct Read {
    pub document: String,
    pub remarks: Vec<String>,
}

thread_local! {
    /// The evidence behind the clusters that were opened last. The page only hands back their scenarios.
    static OPENED: RefCell<Vec<(Scenario, Evidence)>> = const { RefCell::new(Vec::new()) };
}

/// One for each element on a page that shows a diagnosis.
const MAX_OPENED: usize = 8;

impl Read {
    /// `nameless` replaces the cluster's names with neutral ones.
    pub(crate) fn new(scenario: Scenario, evidence: Evidence, nameless: bool, lang: Lang) -> Self {
        let remarks = from_ceph(&scenario).iter().chain(&scenario.import_remarks).map(|said| said.text(lang)).collect();
        if nameless {
            return Self { document: scenario.without_names().to_text(), remarks };
        }
        let document = scenario.to_text();
        OPENED.with_borrow_mut(|opened| {
            opened.insert(0, (scenario, evidence));
            opened.truncate(MAX_OPENED);
        });
        Self { document, remarks }
    }
}

/// Opens one file. If it describes no cluster, the error still has any findings in it.
#[wasm_bindgen]
pub fn read(name: &str, file: &[u8], nameless: bool, tag: &str) -> Result<Read, JsError> {
    let lang = language(tag);
    let opened = paste::open(file).map_err(|error| {
        let mut reader = Reader::default();
        reader.begin(name);
        reader.feed(file);
        let evidence = reader.finish().evidence;
        let findings = diagnosis::diagnose(&evidence, &Options::new(&evidence, lang)).findings;
        let lines: Vec<String> =
            findings.iter().map(|finding| finding.sentences(lang)).chain([error.text(lang)]).collect();
        JsError::new(&lines.join("\n"))
    })?;
    let evidence = opened.evidence(name, file);
    Ok(Read::new(opened.scenario, evidence, nameless, lang))
}

/// What is said where a folder was dropped.
#[wasm_bindgen]
pub fn folder(tag: &str) -> String {
    language(tag).say(Phrase::PasteFolder).to_owned()
}

/// What is said where several files were.
#[wasm_bindgen(js_name = onlyOne)]
pub fn only_one(name: &str, count: u32, tag: &str) -> String {
    Phrase::PasteFirst.with("name", name).with("count", u64::from(count)).text(language(tag))
}

/// What was taken over from Ceph, and what wasn't.
fn from_ceph(scenario: &Scenario) -> Vec<Said> {
    let Origin::Ceph { command, led, .. } = scenario.origin else {
        return Vec::new();
    };
    let mut said = vec![Phrase::GivenFrom.with("command", command)];
    let name = |mon: MonId| ["mon.", &scenario.monitors[mon.index()].name].concat();
    if let (Led::Mon(led), Some((_, leads))) = (led, as_printed(&mut scenario.clone()))
        && led != leads
    {
        said.push(Phrase::GivenLed.with("led", name(led)).with("leads", name(leads)));
    }
    said
}

/// What `www/panels/diagnosis.js` shows.
#[derive(Serialize)]
struct Panel {
    found: Diagnosis,
    words: Words,
    /// The pages of the clinic that fit: title and text.
    pages: Vec<(&'static str, &'static str)>,
}

const CLINICS: &[(Lang, &str)] =
    &[(Lang::En, include_str!("../../docs/clinic.md")), (Lang::Zh, include_str!("../../docs/clinic.zh.md"))];

/// The titles of the troubleshooting guides, which are the headings in `CLINICS`.
const GUIDES: [Phrase; 6] = [
    Phrase::ClinicTooFew,
    Phrase::ClinicOutside,
    Phrase::ClinicAgain,
    Phrase::ClinicComesAndGoes,
    Phrase::ClinicLost,
    Phrase::ClinicRestart,
];

/// The Markdown of the guide with this title, in English if it has no translation.
fn guide(title: &str, lang: Lang) -> Option<&'static str> {
    let phrase = GUIDES.into_iter().find(|phrase| lang.say(*phrase) == title)?;
    [lang, Lang::En].into_iter().find_map(|lang| {
        let (_, clinic) = CLINICS.iter().find(|(known, _)| *known == lang)?;
        let mut sections = clinic.split("\n## ").filter_map(|section| section.split_once('\n'));
        sections.find_map(|(heading, text)| (heading == lang.say(phrase)).then_some(text))
    })
}

/// As JSON. `undefined`: nobody asked Ceph about this cluster.
#[wasm_bindgen]
pub fn diagnose(document: &str, tag: &str) -> Option<String> {
    let lang = language(tag);
    let scenario = scenario::read(document).ok()?;
    // The page adjusts the epochs before it plays a cluster.
    let is_same = |known: &Scenario| {
        known.monitors.iter().map(|it| (&it.name, &it.addr)).eq(scenario.monitors.iter().map(|it| (&it.name, &it.addr)))
            && (&known.origin, &known.fsid) == (&scenario.origin, &scenario.fsid)
    };
    let evidence =
        OPENED.with_borrow(|opened| opened.iter().find(|(known, _)| is_same(known)).map(|(_, it)| it.clone()));
    let found = diagnose_input(&scenario, &evidence.unwrap_or_else(|| Evidence::of_scenario(&scenario)), lang)?;
    let pages = found.clinic.iter().filter_map(|title| Some((*title, guide(title, lang)?))).collect();
    Some(line(&Panel { found, words: Words::new(lang), pages }))
}
