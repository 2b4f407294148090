//! Post-processes the site's HTML pages.

use anyhow::{Result, ensure};

use crate::Profile;

const CHARSET_TAG: &str = r#"<meta charset="utf-8">"#;
/// From disk, the modules have `blob:` URLs.
const SECURITY_POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval' blob:; style-src 'self'";

/// Removes the lines of Trunk's `<link data-trunk>` directives, and adds the content security policy in a release
/// build.
pub(crate) fn post_process(html: &str, profile: Profile) -> Result<String> {
    let mut output = String::new();
    let mut is_in_directive = false;
    for line in html.split_inclusive('\n') {
        if is_in_directive || line.contains("<link data-trunk") {
            is_in_directive = !line.contains('>');
        } else if !line.trim().is_empty() {
            output += line;
        }
    }

    add_security_policy(output, profile)
}

pub(crate) fn add_security_policy(html: String, profile: Profile) -> Result<String> {
    if profile == Profile::Debug {
        return Ok(html);
    }

    ensure!(html.contains(CHARSET_TAG), "the page has no `{CHARSET_TAG}` to put the security policy after");
    let policy_tag = format!(r#"<meta http-equiv="Content-Security-Policy" content="{SECURITY_POLICY}">"#);
    Ok(html.replacen(CHARSET_TAG, &format!("{CHARSET_TAG}\n    {policy_tag}"), 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRUNK_HTML: &str =
        "<meta charset=\"utf-8\">\n  <link data-trunk\n    rel=\"rust\">\n<script src=\"page.js\">\n";

    #[test]
    fn a_debug_build_has_no_policy_and_no_directives() -> Result<()> {
        assert_eq!(post_process(TRUNK_HTML, Profile::Debug)?, "<meta charset=\"utf-8\">\n<script src=\"page.js\">\n");
        Ok(())
    }

    #[test]
    fn a_release_has_its_policy_before_any_script() -> Result<()> {
        let html = post_process(TRUNK_HTML, Profile::Release)?;
        assert!(html.split_once("<script").is_some_and(|(head, _)| head.contains(SECURITY_POLICY)));
        Ok(())
    }

    #[test]
    fn a_release_fails_rather_than_omit_the_policy() {
        assert!(post_process("<head>", Profile::Release).is_err());
    }
}
