//! What an author pastes into a page, so that a cluster stands there.

use super::page_options::PageOptions;
use crate::scenario::gallery;
use crate::scenario::gallery::correct_title;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Host {
    #[default]
    Html,
    Sphinx,
    MdBook,
    Frame,
}

/// The lines to paste. `folder` is the address of monscope's files, with a `/` at its end; `link` that of the page
/// with these options, for a frame.
pub fn snippet(into: Host, folder: &str, link: &str, options: &PageOptions) -> String {
    let text = options.text.as_deref().unwrap_or_default();
    let told = options.told();
    let element = || {
        let mut tag = String::from("<mon-scope");
        for (name, value) in &told {
            tag.extend([" ", name]);
            if !value.is_empty() {
                tag.extend(["=\"", value, "\""]);
            }
        }
        let first = if text.is_empty() { "" } else { "\n" };
        tag.extend([">", first, &escape(text)]);
        tag
    };
    // For readers without scripts, and for paper. Where the element is there, it is not even fetched.
    let picture = || {
        let entry = options.scenario.and_then(gallery::find);
        entry.map_or_else(String::new, |entry| {
            let (address, title) = ([folder, "stills/", entry.slug, ".svg"].concat(), correct_title(entry.title()));
            let (address, title) = (escape(&address), escape(title));
            // An attribute, because a strict security policy blocks inline styles.
            format!("\n  <img src=\"{address}\" alt=\"{title}\" width=\"100%\" loading=\"lazy\">\n")
        })
    };
    const END: &str = "</mon-scope>\n";
    match into {
        Host::Html => {
            // What is below the element would else move when the script comes.
            let script = "<script type=\"module\" blocking=\"render\" src=\"";
            [script, &escape(folder), "monscope-element.js\"></script>\n", &element(), &picture(), END].concat()
        }
        Host::Sphinx => {
            let mut lines = String::from(".. monscope::");
            if let Some(scenario) = options.scenario {
                lines.extend([" ", scenario]);
            }
            lines.push('\n');
            for (name, value) in told.iter().filter(|(name, _)| *name != "scenario") {
                let blank = if value.is_empty() { "" } else { " " };
                lines.extend(["   :", name, ":", blank, value, "\n"]);
            }
            if !text.is_empty() {
                lines.push('\n');
            }
            for line in text.lines() {
                lines.extend(["   ", &one_line(line), "\n"]);
            }
            lines
        }
        Host::MdBook if text.is_empty() => element() + END,
        Host::MdBook => {
            let mut fence = String::from("```");
            while text.contains(&fence) {
                fence.push('`');
            }
            let mut block = [&fence, "monscope"].concat();
            for (name, value) in &told {
                let equals = if value.is_empty() { "" } else { "=" };
                block.extend([",", name, equals, value]);
            }
            block.extend(["\n", text, &fence, "\n"]);
            block
        }
        Host::Frame => {
            ["<iframe src=\"", &escape(link), "\" title=\"monscope\" width=\"100%\" height=\"440\"></iframe>\n"]
                .concat()
        }
    }
}

/// A line as reStructuredText keeps it whole: more signs end a line there than in a scenario.
fn one_line(line: &str) -> String {
    let ends = |c| matches!(c, '\r' | '\u{b}' | '\u{c}' | '\u{1c}'..='\u{1e}' | '\u{85}' | '\u{2028}' | '\u{2029}');
    line.replace(ends, " ")
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Time;

    #[test]
    fn a_built_in_scenario_takes_the_lines_of_the_readme() {
        let options = PageOptions { scenario: Some("leader-dies"), autoplay: Some(true), ..PageOptions::default() };
        let html = "<script type=\"module\" blocking=\"render\" src=\"monscope-0.1.0/monscope-element.js\"></script>\n\
                    <mon-scope scenario=\"leader-dies\" autoplay>\n  \
                    <img src=\"monscope-0.1.0/stills/leader-dies.svg\" alt=\"The leader dies\" \
                    width=\"100%\" loading=\"lazy\">\n\
                    </mon-scope>\n";
        let lines = |into| snippet(into, "monscope-0.1.0/", "index.html#t=5&embed", &options);
        assert_eq!(lines(Host::Html), html);
        assert_eq!(lines(Host::Sphinx), ".. monscope:: leader-dies\n   :autoplay:\n");
        assert_eq!(lines(Host::MdBook), "<mon-scope scenario=\"leader-dies\" autoplay></mon-scope>\n");
        let frame = "<iframe src=\"index.html#t=5&amp;embed\" title=\"monscope\" width=\"100%\" \
                     height=\"440\"></iframe>\n";
        assert_eq!(lines(Host::Frame), frame);
    }

    #[test]
    fn a_line_stays_one_line_in_restructuredtext() {
        let ends = "\r\u{b}\u{c}\u{1c}\u{1d}\u{1e}\u{85}\u{2028}\u{2029}";
        let options = PageOptions { text: Some(format!("title One{ends}two\nmonitors 3\n")), ..PageOptions::default() };
        let blanks = " ".repeat(ends.chars().count());
        assert_eq!(
            snippet(Host::Sphinx, "", "", &options),
            format!(".. monscope::\n\n   title One{blanks}two\n   monitors 3\n")
        );
    }

    #[test]
    fn a_run_of_ones_own_is_text_and_never_markup() {
        let options = PageOptions {
            text: Some("monitors 3\nnote 1s \"</mon-scope> & ``` <b>\"\n".to_owned()),
            at: Some(Time::from_ms(12_000)),
            ..PageOptions::default()
        };
        let lines = |into| snippet(into, "", "", &options);
        let html = lines(Host::Html);
        let inside = "<mon-scope t=\"12000\">\nmonitors 3\n\
                      note 1s &quot;&lt;/mon-scope> &amp; ``` &lt;b>&quot;\n</mon-scope>\n";
        assert!(html.ends_with(inside), "{html}");
        let sphinx = ".. monscope::\n   :t: 12000\n\n   monitors 3\n   note 1s \"</mon-scope> & ``` <b>\"\n";
        assert_eq!(lines(Host::Sphinx), sphinx);
        assert_eq!(lines(Host::MdBook), "````monscope,t=12000\nmonitors 3\nnote 1s \"</mon-scope> & ``` <b>\"\n````\n");
    }
}
