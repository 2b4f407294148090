//! Turns the images in `docs/` that link to a scenario into live figures, for both `manual/` and the book.
//!
//! The sources keep plain images, so that they stay readable on a code host.

use std::path::Path;

use anyhow::{Context, Result, bail};
use fs_err as fs;

use crate::listings;

/// Replaces each line of the form `[![alt](image.svg)](scenario.txt)` with a `<mon-figure>` whose only step plays up to
/// the scenario's note. A comment `# figure: ATTRIBUTES` in the scenario adds attributes, such as `from`. Also expands
/// links to `listings`.
pub(crate) fn expand(markdown: &str, docs_dir: &Path, listings: &str, lang: &str) -> Result<String> {
    let mut output = String::new();
    for line in markdown.split_inclusive('\n') {
        if let Some(label) = listings::parse_link(line) {
            output += &listings::render(label, listings)?;
        } else if let Some(figure) = Figure::parse(line.trim_end()) {
            output += &expand_figure(&figure, docs_dir, lang)?;
        } else {
            output += line;
        }
    }
    Ok(output)
}

fn expand_figure(figure: &Figure<'_>, docs_dir: &Path, lang: &str) -> Result<String> {
    let scenario = fs::read_to_string(docs_dir.join(figure.scenario_url))?;
    let time = note_time(&scenario).with_context(|| format!("cannot show docs/{}", figure.scenario_url))?;
    let attributes = scenario.lines().find_map(|line| line.strip_prefix("# figure:"));
    Ok(figure.render(time, lang, attributes.unwrap_or_default()))
}

pub(crate) struct Figure<'a> {
    alt: &'a str,
    image_url: &'a str,
    pub(crate) scenario_url: &'a str,
}

impl<'a> Figure<'a> {
    /// Parses `[![alt](image.svg)](scenario.txt)`.
    pub(crate) fn parse(line: &'a str) -> Option<Self> {
        let (image, scenario_url) = line.strip_circumfix("[![", ')')?.rsplit_once(")](")?;
        let (alt, image_url) = image.rsplit_once("](")?;
        scenario_url.ends_with(".txt").then_some(Self { alt, image_url, scenario_url })
    }

    fn render(&self, time: &str, lang: &str, attributes: &str) -> String {
        let alt = escape_attribute(self.alt);
        let image_url = escape_attribute(self.image_url);
        let scenario_url = escape_attribute(self.scenario_url);
        let time = escape_attribute(time);

        let id = scenario_url.trim_end_matches(".txt").replace('/', "-");
        let (step_label, file_label) =
            if lang == "zh" { ("播放这一步", "场景文件") } else { ("Play this step", "Scenario file") };

        // The figure opens before its subject, so `autoplay` takes it there for a reader who only scrolls.
        format!(
            r##"<figure class="scenario">
<mon-figure id="{id}" steps autoplay src="{scenario_url}" lang="{lang}"{attributes}>
<img src="{image_url}" alt="{alt}" loading="lazy" width="100%">
</mon-figure>
<figcaption>
<a href="#{id}" data-play="{time}">{step_label}</a> · <a href="{scenario_url}">{file_label}</a>
</figcaption>
</figure>
"##
        )
    }
}

fn escape_attribute(value: &str) -> String {
    value.replace('&', "&amp;").replace('"', "&quot;")
}

/// Returns the time of a scenario's only note, with its unit.
fn note_time(scenario: &str) -> Result<&str> {
    let times: Vec<_> =
        scenario.lines().filter_map(|line| line.strip_prefix("note ")?.split_whitespace().next()).collect();
    let [time] = times[..] else { bail!("a figure needs exactly one note, but found {}", times.len()) };
    Ok(time)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_image_that_links_to_a_scenario_is_a_figure() {
        let html = Figure::parse(r#"[![A "b" (c)](a.svg)](a.txt)"#).expect("a figure").render("2s", "zh", "");
        assert!(html.contains(r#"<mon-figure id="a" steps autoplay src="a.txt" lang="zh">"#), "{html}");
        assert!(html.contains(r##"<a href="#a" data-play="2s">"##), "{html}");
        assert!(html.contains(r#"<img src="a.svg" alt="A &quot;b&quot; (c)""#), "{html}");
        for line in ["![a](a.svg)", "[a](a.txt)", "[![a](a.svg)](a.md)"] {
            assert!(Figure::parse(line).is_none(), "{line}");
        }
    }

    #[test]
    fn a_figure_needs_exactly_one_note() {
        assert_eq!(note_time("monitors 3\nnote 0.35s \"A\"").ok(), Some("0.35s"));
        assert!(note_time("monitors 3").is_err());
        assert!(note_time("note 1s \"A\"\nnote 2s \"B\"").is_err());
    }
}
