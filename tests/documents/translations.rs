//! Checks the catalogs against the English texts, and that a `Lang` value alone selects the language.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use monscope_core::input;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::{Lang, parse_catalog};
use monscope_diagnosis::phrase;

use super::catalogs::english_catalogs;

/// Whether a template has words or punctuation outside its placeholders.
fn needs_translation(template: &str) -> bool {
    let mut inside = false;
    template.chars().any(|letter| {
        inside = letter == '{' || inside && letter != '}';
        !inside && (letter.is_alphabetic() || ",.:;%(".contains(letter))
    })
}

/// Placeholders and style marks. An unclosed one extends to the next `{`, so that it causes a mismatch.
fn placeholders(template: &str) -> BTreeSet<&str> {
    template.split('{').skip(1).filter_map(|rest| rest.split_inclusive('}').next()).collect()
}

fn catalog_errors(source: &str, english: &[(String, &str)]) -> Vec<String> {
    let (mut errors, mut entries) = (Vec::new(), BTreeMap::new());
    for entry in parse_catalog(source) {
        match entry {
            Ok((id, text)) => errors.extend(entries.insert(id, text).map(|_| format!("duplicate id `{id}`"))),
            Err(line) => errors.push(format!("expected `id = text`, found `{line}`")),
        }
    }
    for (id, original) in english {
        match entries.remove(id.as_str()).filter(|text| !text.is_empty()) {
            None if needs_translation(original) => errors.push(format!("missing `{id}`: {original}")),
            Some(text) if placeholders(text) != placeholders(original) => {
                errors.push(format!("placeholders of `{id}` differ from: {original}"));
            }
            _ => {}
        }
    }
    errors.extend(entries.keys().map(|id| format!("unknown id `{id}`")));
    errors
}

/// An empty entry for each missing id, below its English text.
fn missing_entries(source: &str, english: &[(String, &str)]) -> String {
    let present: BTreeMap<_, _> = parse_catalog(source).flatten().collect();
    let missing = english.iter().filter(|(id, text)| needs_translation(text) && !present.contains_key(id.as_str()));
    missing.map(|(id, text)| format!("\n# {text:?}\n{id} =\n")).collect()
}

#[test]
fn every_catalog_matches_the_english_texts() {
    let locales = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/core/text/locales");
    let mut errors = Vec::new();
    for folder in fs::read_dir(locales).expect("the locales folder") {
        let folder = folder.expect("a directory entry");
        let tag = folder.file_name().to_string_lossy().into_owned();
        if tag == "en" || !folder.path().is_dir() {
            continue;
        }
        if Lang::from_tag(&tag).is_none() {
            errors.push(format!("{tag}: add the language to src/core/text/lang.rs and set `PageLanguage = {tag}`"));
        }
        for (name, english) in english_catalogs() {
            let path = folder.path().join(name).with_extension("txt");
            let source = if path.exists() { fs::read_to_string(&path).expect("UTF-8") } else { String::new() };
            errors.extend(catalog_errors(&source, &english).iter().map(|error| format!("{tag}/{name}.txt: {error}")));
            if std::env::var_os("UPDATE").is_some() {
                fs::write(path, source.clone() + &missing_entries(&source, &english)).expect("a writable catalog");
            }
        }
    }
    assert!(errors.is_empty(), "\n{}\n\nSee docs/translating.md.\n", errors.join("\n"));
}

/// The entries of the `WORDS` object in a script.
fn script_texts(script: &str) -> Vec<(String, &str)> {
    let lines = script.lines().skip_while(|line| *line != "const WORDS = {").take_while(|line| *line != "};");
    let entries = lines.filter_map(|line| line.trim().strip_suffix("\",")?.split_once(": \""));
    entries.map(|(id, text)| (id.to_owned(), text)).collect()
}

#[test]
fn the_catalogs_of_the_scripts_match_their_english_texts() {
    let page = include_str!("../../index.html").split_once("<main>").expect("the content").1;
    let page = page.split_once("<noscript>").expect("the fallback").0;
    let mut texts = Vec::new();
    for (tag, text) in page.split('<').filter_map(|element| element.split_once('>')) {
        let attribute = |name: &str| tag.split_once(&format!("{name}=\""))?.1.split('"').next();
        if !["", "monscope"].contains(&text.trim()) {
            texts.push((attribute("data-text").expect("each text has an id").to_owned(), text));
        }
        if let Some(label) = attribute("aria-label") {
            texts.push((attribute("data-label").expect("each label has an id").to_owned(), label));
        }
    }
    let failure = script_texts(include_str!("../../www/element/failure.js"));
    for tag in Lang::ALL.iter().filter(|lang| **lang != Lang::En).map(|lang| lang.tag()) {
        for (path, english) in
            [(format!("www/languages/{tag}/page.txt"), &texts), (format!("www/languages/{tag}/failure.txt"), &failure)]
        {
            let source = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(&path)).unwrap_or_default();
            assert_eq!(catalog_errors(&source, english), [""; 0], "{path}");
        }
    }
    let tags: Vec<_> = Lang::ALL.iter().map(|lang| lang.tag()).collect();
    assert!(include_str!("../../www/element/telling.js").contains(&format!("const LANGUAGES = {tags:?};")));
}

#[test]
fn the_scripts_have_the_same_decoding_errors_as_the_core() {
    for phrase in [phrase::DecodeInvalid, phrase::DecodeZeroByte] {
        let entry = format!("{}: {:?}", phrase.id(), phrase.with("line", "{line}").text(Lang::En));
        assert!(include_str!("../../www/element/telling.js").contains(&entry), "{entry}");
    }
}

#[test]
fn mistakes_in_a_catalog_are_reported() {
    let english = [("A", "one {n}"), ("B", "two"), ("C", "three")].map(|(id, text)| (id.to_owned(), text));
    let expected = [
        "duplicate id `C`",
        "expected `id = text`, found `stray text`",
        "placeholders of `A` differ from: one {n}",
        "missing `B`: two",
        "unknown id `D`",
    ];
    assert_eq!(catalog_errors("A = eins {n\nB =\nC = drei\nC = drei\nD = vier\nstray text", &english), expected);
    assert_eq!(missing_entries("A = eins {n}\nB =\n", &english), "\n# \"three\"\nC =\n");
}

#[test]
fn catalogs_allow_comments_quotes_and_crlf() {
    let entries: Vec<_> = parse_catalog("# comment\r\n\r\nA = \" and \"\r\nB=x = \"y\"\r\n").collect();
    assert_eq!(entries, [Ok(("A", " and ")), Ok(("B", "x = \"y\""))]);
}

#[test]
fn ids_are_unique_across_catalogs() {
    let mut seen = BTreeSet::new();
    for (id, _) in english_catalogs().into_iter().flat_map(|(_, entries)| entries) {
        assert!(seen.insert(id.clone()), "{id}");
    }
}

#[test]
fn gallery_texts_are_translated_and_user_texts_are_not() {
    let source = include_str!("../../src/core/text/locales/zh/gallery.txt");
    let chinese: BTreeMap<_, _> = parse_catalog(source).flatten().collect();
    let (_, english) = english_catalogs().into_iter().find(|(name, _)| *name == "gallery").expect("a catalog");
    for (id, text) in english {
        assert_eq!(
            Lang::Zh.translate_built_in(text),
            chinese[id.as_str()],
            "{id}: equal texts need equal translations"
        );
    }
    for scenario in GALLERY.iter().map(|entry| entry.scenario()) {
        let notes = scenario.notes.iter().map(|note| &note.text);
        for text in notes.chain(scenario.questions.iter().map(|question| &question.prompt)).chain([&scenario.title]) {
            assert_ne!(Lang::Zh.translate_built_in(text), Lang::En.translate_built_in(text));
        }
    }
    assert_eq!(Lang::Zh.translate_built_in("Stop"), "Stop");
}

#[test]
fn tags_select_a_language() {
    for tag in ["zh", "ZH", "zh-Hans-CN", "zh_CN.UTF-8"] {
        assert_eq!(Lang::from_tag(tag), Some(Lang::Zh), "{tag}");
    }
    for tag in ["", "-", "xx", "zha", "中文"] {
        assert_eq!(Lang::from_tag(tag), None, "{tag}");
    }
    for lang in Lang::ALL {
        assert_eq!(Lang::from_tag(lang.tag()), Some(*lang));
    }
}

#[test]
fn one_error_renders_in_either_language() {
    let error = input::read("monitors 3\nat 5s kil 0").expect_err("a typo");
    assert_eq!(error.text(Lang::Zh), "第 2 行第 7 列：操作中没有 `kil`；是否想写 `kill`？");
    assert_eq!(error.text(Lang::En), "line 2, column 7: `kil` is not an action; did you mean `kill`?");
    let error = input::read(r#"{ "monscope": 2 }"#).expect_err("an unknown version");
    assert_eq!(error.text(Lang::Zh), "monscope（第 1 行第 15 列）：此处应为：格式版本 1；实际为：`2`");
}
