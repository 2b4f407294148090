//! Expands the manual's links to `listings.txt`, so that the pseudocode can be read without JavaScript.

use anyhow::{Result, ensure};

/// The path of the listings in the package `monscope-view`.
pub(crate) const PATH: &str = "panels/code/listings.txt";

/// Returns the link's text, if the line consists of a link to the listings.
pub(crate) fn parse_link(line: &str) -> Option<&str> {
    line.trim_end().strip_circumfix('[', &format!("](../src/view/{PATH})"))
}

/// Returns a line with only its edition and Ceph's branch ids, unless it exists only while an election rule is off.
fn ceph_line(line: &str) -> Option<String> {
    if line.contains(" off:") {
        return None;
    }

    let words: Vec<&str> = line.split(' ').filter(|word| !is_monscope_annotation(word)).collect();
    // Remove the separator if the right column is now empty.
    Some(words.join(" ").trim_end_matches([' ', '|']).to_owned())
}

/// Whether a word of the right column concerns only monscope's display or its optional election rules.
fn is_monscope_annotation(word: &str) -> bool {
    word == "routine" || word.starts_with("on:") || word.ends_with("-OFF")
}

/// Renders both editions of each function that `label` names in backticks.
pub(crate) fn render(label: &str, listings: &str) -> Result<String> {
    let mut markdown = format!("<details class=\"listings\">\n<summary>{}</summary>\n\n", label.replace('`', ""));
    let names_in_backticks = label.split('`').skip(1).step_by(2);
    for name in names_in_backticks {
        markdown += &render_function(name, listings)?;
    }
    Ok(markdown + "</details>\n")
}

/// Renders each listing of a function. A listing begins with the line `== EDITION Class::name(parameters)`.
fn render_function(name: &str, listings: &str) -> Result<String> {
    let mut markdown = String::new();
    for listing in listings.split("\n== ").skip(1) {
        let Some((header, body)) = listing.split_once('\n') else { continue };
        let (edition, signature) = header.trim_end().split_once(' ').unwrap_or_default();
        if !signature.split([':', '(']).any(|part| part == name) {
            continue;
        }

        let editions = edition.replace("both", "luminous, modern");
        let lines: Vec<_> = body.lines().filter_map(ceph_line).collect();
        markdown += &format!("`{signature}` ({editions})\n\n```text\n{}\n```\n\n", lines.join("\n").trim_end());
    }

    ensure!(!markdown.is_empty(), "{PATH} has no function `{name}`");
    Ok(markdown)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_expands_to_both_editions_with_branch_ids() -> Result<()> {
        let listings = "\n== luminous A::f(x)\na | routine on:x F-1 F-1-OFF\nz | off:x\n\n\
            == modern B::f\nb | routine\n\n== both A::f2\nc\n";
        let markdown = render("Pseudocode: `f`", listings)?;
        assert!(markdown.contains("`A::f(x)` (luminous)\n\n```text\na | F-1\n```"), "{markdown}");
        assert!(markdown.contains("`B::f` (modern)\n\n```text\nb\n```") && !markdown.contains("f2"), "{markdown}");
        assert!(render("`f`, `g`", listings).is_err());
        Ok(())
    }
}
