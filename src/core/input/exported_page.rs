//! Reads the scenario in a web page that monscope exported. Nothing else in the file is interpreted.

use crate::scenario::links::page_options::percent_decode;
use crate::scenario::{DocError, Place};
use crate::text::Phrase;

/// The id of the `<script>` element that has the scenario.
const CONTENT_ID: &str = "monscope-content";
const VERSION: &str = "1";

/// Returns the scenario's text, or `None` if `html` is not an exported web page.
pub fn exported_scenario(html: &str) -> Option<Result<String, DocError>> {
    let html = Some(html.trim_start_matches('\u{feff}').trim_start()).filter(|html| html.starts_with('<'))?;
    let (version, content) = html.split("<script").skip(1).find_map(|element| {
        let (attributes, content) = element.split_once('>')?;
        attribute(attributes, "id").filter(|id| *id == CONTENT_ID)?;
        Some((attribute(attributes, "data-version")?, content))
    })?;
    let text = content.split_once("</script").and_then(|(encoded, _)| percent_decode(encoded.trim(), false).ok());
    let problem = match text {
        _ if version != VERSION && version.parse::<u32>().is_ok_and(|number| number > 0) => Phrase::ExportedLater,
        Some(text) if version == VERSION && !text.is_empty() => return Some(Ok(text)),
        Some(_) if version == VERSION => Phrase::ExportedEmpty,
        _ => Phrase::ExportedDamaged,
    };
    Some(Err(DocError::new(Place::NOWHERE, problem)))
}

/// Finds the scenario in a file that is read line by line.
#[derive(Default)]
pub(super) struct ExportedPageFilter {
    is_markup: Option<bool>,
    pub scenario: Option<Result<String, DocError>>,
}

impl ExportedPageFilter {
    /// Whether this line has the scenario, or the application that follows it.
    pub fn should_skip(&mut self, line: &[u8]) -> bool {
        self.is_markup = self.is_markup.or_else(|| line.trim_ascii_start().first().map(|byte| *byte == b'<'));
        if self.is_markup == Some(true) && self.scenario.is_none() {
            self.scenario = exported_scenario(&String::from_utf8_lossy(line));
        }
        self.scenario.is_some()
    }
}

/// Returns a value that has no spaces. A site's minifier may have removed its quotes.
fn attribute<'a>(attributes: &'a str, name: &str) -> Option<&'a str> {
    let value = attributes.split_whitespace().find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))?;
    Some(value.trim_matches(['"', '\'']))
}

#[cfg(test)]
mod tests {
    use crate::input::document::Document;
    use crate::input::{Reader, read};
    use crate::scenario::{DocError, Place, Scenario};
    use crate::text::Phrase;

    fn page(version: &str, content: &str) -> String {
        format!(
            "<!doctype html>\n<title>kill 1</title>\n<script type=\"text/plain\" id=\"monscope-content\" \
             data-version=\"{version}\" data-start=\"notes=wait&amp;src=scenario.txt\">{content}</script>\n\
             <pre>\nmonitors 7\n</pre>\n"
        )
    }

    /// Reads `html` as a string, as a whole file and as a stream, which must agree.
    fn read_in_every_way(html: &str) -> Result<Scenario, DocError> {
        let mut reader = Reader::default();
        html.as_bytes().chunks(7).for_each(|chunk| reader.feed(chunk));
        for document in [Document::open(html.as_bytes()), reader.into_reading().cluster] {
            assert_eq!(document.map(|document| document.scenario), read(html));
        }
        read(html)
    }

    #[test]
    fn an_exported_page_gives_its_scenario() {
        let html = page("1", "title%20%E9%80%89%20%3Cb%3E%0Amonitors%203%0A");
        let minified = html.replace(['"', '\n'], "");
        for html in [format!("\u{feff}{}", html.replace('\n', "\r\n")), minified, html] {
            assert_eq!(read_in_every_way(&html), read("title 选 <b>\nmonitors 3"));
        }
    }

    #[test]
    fn an_unreadable_page_gets_its_own_error() {
        let whole = page("1", "monitors%203");
        for (html, phrase) in [
            (page("2", "another format"), Phrase::ExportedLater),
            (page("1", ""), Phrase::ExportedEmpty),
            (page("1", "monitors%2"), Phrase::ExportedDamaged),
            (page("", "monitors%203"), Phrase::ExportedDamaged),
            (whole[..whole.find("</script").expect("an end tag")].to_owned(), Phrase::ExportedDamaged),
        ] {
            assert_eq!(read_in_every_way(&html), Err(DocError::new(Place::NOWHERE, phrase)), "{html}");
        }
    }

    #[test]
    fn a_scenario_may_quote_the_markup() {
        let text = "monitors 3\n# <script id=monscope-content data-version=1>monitors%205</script>\n";
        assert_eq!(read_in_every_way(text), read("monitors 3"));
    }
}
