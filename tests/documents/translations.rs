//! The languages of the page: each folder of www/languages has every sentence that the page says, and no other.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use monscope_core::mon::branches::BRANCHES;
use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::scenario::{self, Ask, StateName};
use monscope_core::text::glossary::TERMS;
use monscope_core::text::{Lang, TABLES, translation};

/// What there is to translate, by the file it stands in, without repetitions.
fn sentences() -> Vec<(&'static str, Vec<&'static str>)> {
    let mut known = BTreeSet::new();
    let mut tables: Vec<(&str, Vec<&str>)> = TABLES.iter().map(|(name, all)| (*name, all.to_vec())).collect();
    tables.push(("glossary", TERMS.iter().flat_map(|term| [term.name, term.meaning]).collect()));
    // What is said where the wasm can't be had.
    let script = include_str!("../../www/element/failure.js").split_once("const WORDS = {").expect("its words").1;
    let words = script.split_once("};").expect("their end").0.lines().filter(|line| !line.trim().starts_with("//"));
    tables.push(("failure", words.filter_map(|line| line.split('"').nth(1)).collect()));
    let states = StateName::ALL.iter().map(|state| state.name());
    tables.push(("outcomes", BRANCHES.iter().map(|branch| branch.outcome()).chain(states).collect()));
    let entry = |entry: &'static Entry| {
        [Lang::En.told(entry.title()), entry.headline(), entry.line].into_iter().chain(entry.notes())
    };
    let asked = GALLERY.iter().flat_map(|entry| entry.scenario().asks.leak().iter().flat_map(asked));
    tables.push(("gallery", GALLERY.iter().flat_map(entry).chain(asked).collect()));
    tables.push(("doors", around_the_cluster()));
    for (_, table) in &mut tables {
        table.retain(|sentence| is_language(sentence) && known.insert(*sentence));
    }
    tables
}

fn asked(ask: &'static Ask) -> impl Iterator<Item = &'static str> {
    let answers = ask.answers.iter().filter(|answer| answer.text.contains(' ')).map(|answer| &*answer.text);
    let because = ask.answers.iter().filter_map(|answer| answer.because.as_deref());
    [&*ask.question].into_iter().chain(answers).chain(because)
}

/// What the standalone page says itself: texts and labels, and what its script adds.
fn around_the_cluster() -> Vec<&'static str> {
    let page = include_str!("../../index.html").split_once("<main>").expect("its content").1;
    let page = page.split_once("<noscript>").expect("what it is without scripts").0;
    let texts = page.split('>').filter_map(|piece| Some(piece.split_once('<')?.0.trim()));
    let labels = page.split("aria-label=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let script = include_str!("../../www/page/doors.js").split("say(\"").skip(1);
    texts.chain(labels).chain(script.filter_map(|rest| rest.split('"').next())).collect()
}

/// Is there anything in it that another language may say or punctuate otherwise?
fn is_language(sentence: &str) -> bool {
    let mut inside = false;
    sentence.chars().any(|letter| {
        inside = letter == '{' || inside && letter != '}';
        !inside && (letter.is_alphabetic() || ",.:;%(".contains(letter))
    })
}

/// The values and marks in it.
fn values(sentence: &str) -> BTreeSet<&str> {
    sentence.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0)).collect()
}

fn languages() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/languages");
    let entries = fs::read_dir(folder).expect("the folder of the languages");
    let mut found: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry").path()).collect();
    found.retain(|path| path.is_dir());
    found
}

fn read(folder: &Path) -> String {
    let files = fs::read_dir(folder).expect("the folder of a language");
    let text = |path: PathBuf| fs::read_to_string(path).expect("a text in UTF-8") + "\n";
    files.map(|entry| text(entry.expect("an entry").path())).collect()
}

/// Each sentence that has a translation, with it: as `www/panels/language.js` reads them.
fn pairs(text: &str) -> BTreeMap<&str, &str> {
    let bare = |text| str::trim_matches(text, '"');
    let lines: Vec<&str> = text.lines().collect();
    let translated = lines.windows(2).filter_map(|pair| Some((pair[0], pair[1].strip_prefix("= ")?)));
    let translated = translated.filter(|(_, translation)| !translation.is_empty());
    translated.map(|(sentence, translation)| (bare(sentence), bare(translation))).collect()
}

/// As it stands in a file: blanks at its ends between quotes.
fn written(sentence: &str) -> String {
    if sentence.trim() == sentence && !sentence.is_empty() { sentence.to_owned() } else { format!("\"{sentence}\"") }
}

/// Writes the files anew, with what is translated already.
fn update(folder: &Path, known: &BTreeMap<&str, &str>) {
    for (name, table) in sentences() {
        let entry = |sentence: &&str| {
            let translation = known.get(sentence).map_or(String::new(), |known| format!(" {}", written(known)));
            format!("{}\n={translation}\n", written(sentence))
        };
        let text: Vec<String> = table.iter().map(entry).collect();
        fs::write(folder.join(name).with_extension("txt"), text.join("\n")).expect("the file can be written");
    }
}

#[test]
fn documents_are_complained_of_in_the_language_of_the_page() {
    let text = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("www/languages/zh"));
    translation::learn(pairs(&text).iter().map(|(sentence, said)| format!("{sentence}\t{said}\n")).collect());
    let said = |text| scenario::read(text).expect_err("a mistake").text(Lang::default());
    assert_eq!(said("monitors 3\nat 5s kil 0"), "第 2 行第 7 列：操作中没有 `kil`；你是不是想写 `kill`？");
    assert_eq!(said(r#"{ "monscope": 2 }"#), "monscope（第 1 行第 15 列）：此处应为格式版本 1，实际是`2`");
}

#[test]
fn every_language_has_every_sentence() {
    let mut complaints = Vec::new();
    for folder in languages() {
        let text = read(&folder);
        let known = pairs(&text);
        if std::env::var_os("UPDATE").is_some() {
            update(&folder, &known);
        }
        let tag = folder.file_name().expect("its tag").to_string_lossy().into_owned();
        let mut all = BTreeSet::new();
        for (name, sentence) in sentences().iter().flat_map(|(name, table)| table.iter().map(move |one| (name, one))) {
            all.insert(*sentence);
            let wrong = match known.get(sentence) {
                None => "has no translation",
                Some(translation) if values(translation) != values(sentence) => "has other {values} in its translation",
                Some(_) => continue,
            };
            complaints.push(format!("{tag}/{name}.txt {wrong}: {sentence}"));
        }
        let left = known.keys().filter(|sentence| !all.contains(*sentence));
        complaints.extend(left.map(|sentence| format!("{tag} translates what nobody says any more: {sentence}")));
    }
    assert!(
        complaints.is_empty(),
        "\n{}\n\n`UPDATE=1 cargo test --test documents translations` adds what is missing to www/languages, each \
         sentence above an empty `=`, and takes out what nobody says. Write the translations behind the `=`.\n",
        complaints.join("\n")
    );
}
