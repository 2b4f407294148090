//! Turns links to the source of a built-in story into links that open it.
//!
//! The chapters link to the source, so that the links also work on a code host.

const LINK_START: &str = "](../src/core/scenario/gallery/";

/// `site_url` is the relative URL of the folder that contains the application.
pub(crate) fn expand_links(markdown: &str, site_url: &str, lang: &str) -> String {
    let new_link_start = format!("]({site_url}index.html?scenario=");
    let new_link_end = format!("&notes=wait&lang={lang})");

    let mut parts = markdown.split(LINK_START);
    let mut output = parts.next().unwrap_or_default().to_owned();
    // Each remaining part begins with the file name of a story.
    for part in parts {
        output += &new_link_start;
        output += &part.replacen(".txt)", &new_link_end, 1);
    }
    output
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_link_to_a_story_changes() {
        assert_eq!(
            expand_links("[a](a.txt) [b](../src/core/scenario/gallery/sync.txt) [c](c.txt)", "../", "zh"),
            "[a](a.txt) [b](../index.html?scenario=sync&notes=wait&lang=zh) [c](c.txt)"
        );
    }
}
