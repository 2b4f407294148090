//! Generates the snippet that embeds a simulation in another page.

use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::escape_markup;

use super::PageUrl;
use super::snippets::{MON_SCOPE, Snippet};
use crate::page_url::hosting::Host;

/// Returns the embed code for `host`. `assets_url` is the URL of monscope's files, with a trailing `/`. `page_url` is
/// the URL of the page with these options, and is used only for an iframe.
pub fn snippet(host: Host, assets_url: &str, page_url: &str, options: &PageUrl) -> String {
    if host == Host::Frame {
        let page_url = escape_markup(page_url);
        let height = frame_height_px(options);
        return format!("<iframe src=\"{page_url}\" title=\"monscope\" width=\"100%\" height=\"{height}\"></iframe>\n");
    }

    let has_previews = true;
    Snippet { element: &MON_SCOPE, attributes: options.to_pairs(), options }.render(host, assets_url, has_previews)
}

/// An iframe cannot adapt its height to its width, so it gets the height that `www/element/room.js` gives the same
/// content on a phone.
fn frame_height_px(options: &PageUrl) -> u32 {
    let scenario = options.load_scenario().ok();
    let is_comparison = scenario.as_ref().is_some_and(|scenario| !scenario.compare.is_empty());
    let is_lesson = scenario.as_ref().is_some_and(|scenario| !scenario.questions.is_empty());
    let is_story = options.waits_at_notes == Some(true);
    let is_tab = |panel: &Panel| !matches!(panel, Panel::Stage | Panel::Transport | Panel::Timeline);
    let has_tabs = options.show.iter().flatten().any(is_tab);

    if is_comparison && has_tabs {
        1080
    } else if is_comparison && is_story {
        860
    } else if is_comparison {
        760
    } else if is_lesson {
        720
    } else if has_tabs {
        640
    } else if is_story {
        560
    } else {
        440
    }
}

#[cfg(test)]
mod tests {
    use monscope_core::mon::Time;

    use super::*;

    #[test]
    fn a_built_in_scenario_is_embedded_by_name() {
        let options = PageUrl { scenario: Some("leader-dies"), autoplay: Some(true), ..PageUrl::default() };
        let expected_html = "<link rel=\"preload\" as=\"fetch\" crossorigin \
                    href=\"monscope-0.1.0/monscope-page_bg.wasm\">\n\
                    <script type=\"module\" blocking=\"render\" src=\"monscope-0.1.0/monscope-element.js\"></script>\n\
                    <script src=\"monscope-0.1.0/monscope-offline.js\"></script>\n\
                    <mon-scope scenario=\"leader-dies\" autoplay>\n  \
                    <img src=\"monscope-0.1.0/stills/leader-dies.svg\" alt=\"The leader dies\" \
                    width=\"100%\" loading=\"lazy\">\n\
                    </mon-scope>\n";
        let render = |host| snippet(host, "monscope-0.1.0/", "index.html#t=5&embed", &options);
        assert_eq!(render(Host::Html), expected_html);
        assert!(!snippet(Host::Html, "https://example.org/", "", &options).contains("offline"));
        assert_eq!(render(Host::Sphinx), ".. monscope:: leader-dies\n   :autoplay:\n");
        assert_eq!(render(Host::MdBook), "<mon-scope scenario=\"leader-dies\" autoplay></mon-scope>\n");
        let expected_iframe = "<iframe src=\"index.html#t=5&amp;embed\" title=\"monscope\" width=\"100%\" \
                     height=\"440\"></iframe>\n";
        assert_eq!(render(Host::Frame), expected_iframe);
    }

    #[test]
    fn a_figure_sets_steps_and_its_own_options() {
        let text = Some("monitors 3\n".to_owned());
        let options = PageUrl { text, at: Some(Time::from_ms(9_000)), ..PageUrl::default() };
        let render = |host: Host| host.figure_snippet("", &options, true);
        assert!(render(Host::Html).ends_with("<mon-figure from=\"9s\" steps><pre>\nmonitors 3\n</pre></mon-figure>\n"));
        assert_eq!(render(Host::Sphinx), ".. mon-figure::\n   :from: 9s\n   :steps:\n\n   monitors 3\n");
        assert_eq!(render(Host::MdBook), "```mon-figure\n:from: 9s\n:steps:\nmonitors 3\n```\n");

        let options = PageUrl { scenario: Some("leader-dies"), autoplay: Some(true), ..PageUrl::default() };
        let expected_block = "```mon-figure\n:scenario: leader-dies\n:autoplay:\n:steps:\n```\n";
        assert_eq!(Host::MdBook.figure_snippet("", &options, true), expected_block);
    }

    #[test]
    fn sphinx_snippet_replaces_unicode_line_breaks() {
        let line_breaks = "\r\u{b}\u{c}\u{1c}\u{1d}\u{1e}\u{85}\u{2028}\u{2029}";
        let options = PageUrl { text: Some(format!("title One{line_breaks}two\nmonitors 3\n")), ..PageUrl::default() };
        let spaces = " ".repeat(line_breaks.chars().count());
        assert_eq!(
            snippet(Host::Sphinx, "", "", &options),
            format!(".. monscope::\n\n   title One{spaces}two\n   monitors 3\n")
        );
    }

    #[test]
    fn custom_scenario_cannot_inject_markup() {
        let options = PageUrl {
            text: Some("monitors 3\nnote 1s \"</mon-scope> & ``` <b>\"\n".to_owned()),
            at: Some(Time::from_ms(12_000)),
            ..PageUrl::default()
        };
        let render = |host| snippet(host, "", "", &options);
        let html = render(Host::Html);
        let expected_element = "<mon-scope t=\"12000\"><pre>\nmonitors 3\n\
                      note 1s \"&lt;/mon-scope> &amp; ``` &lt;b>\"\n</pre></mon-scope>\n";
        assert!(html.ends_with(expected_element), "{html}");
        let expected_sphinx = ".. monscope::\n   :t: 12000\n\n   monitors 3\n   note 1s \"</mon-scope> & ``` <b>\"\n";
        assert_eq!(render(Host::Sphinx), expected_sphinx);
        assert_eq!(
            render(Host::MdBook),
            "````monscope,t=12000\nmonitors 3\nnote 1s \"</mon-scope> & ``` <b>\"\n````\n"
        );
    }
}
