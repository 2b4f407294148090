//! Resolves the URLs in a page to the site's files, as a browser and a static web server would.

use std::path::{Component, Path, PathBuf};

use monscope_view::page_url::hosting::EMBED_FOLDER;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, percent_encode};
use url::Url;

use super::dom::{Node, elements_with_tag};
use super::features::Feature;
use super::folder::PageFile;
use super::results::{Problem, ProblemKind};

/// Placeholders for the site's unknown URL. The folder reveals a relative URL that leaves the site.
const SITE_HOST: &str = "site.invalid";
const SITE_FOLDER: &str = "/.site/";
/// A URL with one of these still has a template's placeholder, such as `{{ base }}`.
const TEMPLATE_CHARACTERS: [char; 3] = ['{', '<', '%'];
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_');

pub(super) enum LinkTarget {
    ThisPage,
    OtherPage,
    Missing,
}

/// Where the URL of a script, or of a file that a script fetches, leads.
pub(super) enum Asset {
    /// `is_assumed` is true if the URL is right only under a site path that nothing else in the page confirms.
    File { url: Url, is_assumed: bool },
    /// On another host, or outside the folder.
    Unknown,
    /// The problem is only a warning if a build step or the server may supply the file.
    Missing(Problem),
}

pub(super) struct Resolver<'a> {
    file: &'a PageFile,
    base: Url,
    has_absolute_base: bool,
    /// The paths of the page's base, canonical URL, scripts and style sheets, which show where the site is published.
    known_paths: Vec<String>,
    canonical: Option<Url>,
    /// The page's scripts and style sheets that have an absolute path, except monscope's own scripts.
    absolute_assets: Vec<Url>,
}

impl<'a> Resolver<'a> {
    pub(crate) fn new(file: &'a PageFile, document: Node) -> Self {
        let page = site_url(&file.path);
        let base_href =
            elements_with_tag(document, "base").find_map(|base| base.value().attribute("href")).unwrap_or_default();
        let base = page.join(base_href).unwrap_or(page);
        let canonical = canonical_url(document);

        Self {
            file,
            has_absolute_base: is_root_relative(base_href),
            known_paths: known_paths(document, &base, canonical.as_ref()),
            absolute_assets: absolute_assets(document, &base),
            base,
            canonical,
        }
    }

    pub(crate) const fn base(&self) -> &Url {
        &self.base
    }

    pub(crate) fn is_xhtml(&self) -> bool {
        self.file.path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xhtml"))
    }

    pub(crate) fn resolve(&self, href: &str) -> Option<Url> {
        self.base.join(href).ok()
    }

    /// Like the element, compares only the path, because generators expand `#id` to the URL of the published page.
    pub(crate) fn link_target(&self, href: &str) -> LinkTarget {
        if href.starts_with('#') {
            return LinkTarget::ThisPage;
        }
        let Some(url) = self.resolve(href) else { return LinkTarget::Missing };
        if self.canonical.as_ref().is_some_and(|canonical| canonical.path() == url.path()) {
            return LinkTarget::ThisPage;
        }
        if self.leaves_site(href, &url) {
            return LinkTarget::OtherPage;
        }

        if let Some((prefix, path)) = self.locate(&url)
            && self.required_prefix(&url).is_none_or(|required| required == prefix)
        {
            return if path == self.file.path { LinkTarget::ThisPage } else { LinkTarget::OtherPage };
        }
        if is_local(&url) && self.file.is_whole_site { LinkTarget::Missing } else { LinkTarget::OtherPage }
    }

    /// Reads the file that a `src` attribute names, and adds any warning to `problems`.
    pub(crate) fn read_src(&self, src: &str, problems: &mut Vec<Problem>) -> Result<Vec<u8>, Problem> {
        let problem = |kind, text: &str| Problem::new(kind, format!("`{}` {text}", display(src))).in_attribute("src");
        if src.trim().is_empty() {
            return Err(Problem::new(ProblemKind::Invalid, "expected the URL of a scenario").in_attribute("src"));
        }
        let Some(url) = self.resolve(src).filter(is_local) else {
            return Err(problem(ProblemKind::Unchecked, "is not a file in the site, and is not downloaded"));
        };

        let found = self.locate(&url).filter(|(prefix, _)| self.is_known_prefix(prefix));
        let is_standard_input = self.file.root.is_none();
        let may_be_above_folder = !self.file.is_whole_site && !is_relative(&url) && found.is_none();
        if is_standard_input || may_be_above_folder || self.leaves_site(src, &url) {
            return Err(problem(ProblemKind::Unchecked, "is outside the folder that is being checked")
                .help("specify the folder of the whole site"));
        }
        let Some((prefix, path)) = found else {
            let path = path_in_site(&url);
            return Err(problem(ProblemKind::Invalid, &format!("was not found: the site has no file `{path}`"))
                .help(self.advice_for_missing(&path)));
        };

        if let Some(required) = self.required_prefix(&url)
            && required != prefix
        {
            let text = format!("does not start with `{required}`, where the canonical URL places the site");
            problems.push(problem(ProblemKind::ProbableMistake, &text).help("use a relative URL"));
        }
        self.file
            .read_in_site(&path)
            .map_err(|error| problem(ProblemKind::Unchecked, &format!("cannot be read: {error}")))
    }

    /// `base` is the page's base, or the URL of an earlier [`Asset::File`].
    pub(crate) fn find_asset(&self, href: &str, base: &Url) -> Asset {
        let Ok(url) = base.join(href) else { return Asset::Unknown };
        if url.scheme() == "file" {
            let text = "is a local file, which a page cannot load";
            return missing_asset(href, ProblemKind::Invalid, text, "use a relative URL");
        }

        let may_be_above_folder = !self.file.is_whole_site && !is_relative(&url);
        if !is_local(&url) || may_be_above_folder || self.leaves_site(href, &url) {
            return Asset::Unknown;
        }
        let Some((prefix, path)) = self.locate(&url) else { return self.asset_without_file(href, &url, base) };

        let prefixes = if is_relative(&url) { vec![SITE_FOLDER] } else { self.expected_prefixes(&url) };
        if let Some(expected) = prefixes.first()
            && !prefixes.contains(&prefix)
        {
            let text = format!("may not load, because the page's other URLs place the site at `{expected}`");
            let advice = format!("if the site is published there, use `{expected}{}`", &url.path()[prefix.len()..]);
            return missing_asset(href, ProblemKind::Warning, &text, &advice);
        }
        Asset::File { url: site_url(&path), is_assumed: prefixes.is_empty() }
    }

    /// Classifies a local URL for which the site has no file.
    fn asset_without_file(&self, href: &str, url: &Url, base: &Url) -> Asset {
        let path = path_in_site(url);
        // A server can have only the compressed file.
        if ["gz", "br"].iter().any(|extension| self.served_file(&format!("{path}.{extension}")).is_some()) {
            return Asset::Unknown;
        }

        let is_proven = is_relative(url) && !path.contains(TEMPLATE_CHARACTERS) && self.file.site_has_monscope();
        let is_named_by_page = *base == self.base;
        let advice = if is_proven
            && is_named_by_page
            && let Some(other_href) = self.find_misplaced_asset(&path)
        {
            format!("did you mean `{other_href}`?")
        } else {
            "check the URL, and that the published site has the whole folder from `monscope embed`".to_owned()
        };

        let kind = if is_proven { ProblemKind::Invalid } else { ProblemKind::Warning };
        missing_asset(href, kind, &format!("was not found: the site has no file `{path}`"), &advice)
    }

    fn find_misplaced_asset(&self, path: &str) -> Option<String> {
        let usual_path = format!("{EMBED_FOLDER}/{}", file_name(path));
        self.find_above(path).or_else(|| self.find_above(&usual_path))
    }

    pub(crate) fn asset_size(&self, url: &Url) -> Option<u64> {
        let (_, path) = self.locate(url)?;
        self.file.size_in_site(&path).ok()
    }

    pub(crate) fn read_asset(&self, url: &Url) -> Option<String> {
        let (_, path) = self.locate(url)?;
        let bytes = self.file.read_in_site(&path).ok()?;
        Some(String::from_utf8_lossy_owned(bytes))
    }

    /// The paths at which the page expects the site. Files next to `asset` would repeat its mistake.
    fn expected_prefixes(&self, asset: &Url) -> Vec<&str> {
        let in_other_folders = self.absolute_assets.iter().filter(|other| other.join(".") != asset.join("."));
        let mut prefixes: Vec<&str> =
            in_other_folders.filter_map(|other| self.locate(other)).map(|(prefix, _)| prefix).collect();
        prefixes.extend(self.base_prefix());
        if prefixes.is_empty() {
            prefixes.extend(self.published_prefix());
        }
        prefixes
    }

    /// The path at which an absolute `<base>` expects the site.
    fn base_prefix(&self) -> Option<&str> {
        if !self.has_absolute_base {
            return None;
        }

        let base_folder = self.base.path().trim_end_matches(|c| c != '/');
        let (prefix, _) =
            split_after_slashes(base_folder).find(|(_, rest)| self.file.site_has_folder(Path::new(&decode(rest))))?;
        Some(prefix)
    }

    fn is_known_prefix(&self, prefix: &str) -> bool {
        self.known_paths.iter().any(|path| path.starts_with(prefix))
    }

    /// Whether `href` is a relative URL that climbs out of the site's folder with `../`. `url` is its resolved form.
    fn leaves_site(&self, href: &str, url: &Url) -> bool {
        is_local(url) && !is_relative(url) && !is_root_relative(href) && !self.has_absolute_base
    }

    /// The path at which the site is published, such as `/docs/`, if the page has a canonical URL.
    fn published_prefix(&self) -> Option<&str> {
        let (prefix, path) = self.locate(self.canonical.as_ref()?)?;
        (path == self.file.path).then_some(prefix)
    }

    /// The path with which `url` must start to reach the published site. A relative URL works under any path.
    fn required_prefix(&self, url: &Url) -> Option<&str> {
        if is_relative(url) { None } else { self.published_prefix() }
    }

    /// Splits a URL's path into the site's prefix and an existing file. For an absolute path, the prefix is the
    /// shortest that leaves such a file.
    fn locate<'u>(&self, url: &'u Url) -> Option<(&'u str, PathBuf)> {
        if let Some(rest) = url.path().strip_prefix(SITE_FOLDER) {
            return Some((SITE_FOLDER, self.served_file(&decode(rest))?));
        }
        split_after_slashes(url.path()).find_map(|(prefix, rest)| Some((prefix, self.served_file(&decode(rest))?)))
    }

    fn served_file(&self, path: &str) -> Option<PathBuf> {
        // Decoding can produce `../` or a leading slash.
        let is_plain = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
        if !is_plain {
            return None;
        }

        let candidates: [PathBuf; 3] = [path.into(), Path::new(path).join("index.html"), format!("{path}.html").into()];
        candidates.into_iter().find(|candidate| self.file.site_has_file(candidate))
    }

    /// Looks for the file in the folders above the page, because directory URLs move `page.md` to `page/index.html`.
    fn find_above(&self, path: &str) -> Option<String> {
        let page_depth = self.file.path.iter().count();
        for levels_up in 0..page_depth {
            let shorter_paths = split_after_slashes(path).map(|(_, rest)| rest);
            for suffix in [path].into_iter().chain(shorter_paths) {
                let href = "../".repeat(levels_up) + suffix;
                if self.resolve(&href).is_some_and(|url| is_relative(&url) && self.locate(&url).is_some()) {
                    return Some(href);
                }
            }
        }
        None
    }

    fn advice_for_missing(&self, path: &str) -> String {
        match self.find_above(path) {
            Some(src) => format!("did you mean `{src}`? The URL is relative to the built page, not to its source file"),
            None if self.file.path == Path::new("print.html") => {
                "mdBook's print page does not adjust `src`; put the scenario in the block with `{{#include FILE}}`"
                    .into()
            }
            None => "the URL is relative to the built page; check that the build copies the file into the site".into(),
        }
    }
}

fn canonical_url(document: Node) -> Option<Url> {
    let link = elements_with_tag(document, "link").find(|link| link.value().attribute("rel") == Some("canonical"))?;
    Url::parse(link.value().attribute("href")?).ok()
}

fn known_paths(document: Node, base: &Url, canonical: Option<&Url>) -> Vec<String> {
    let mut paths: Vec<String> = elements_with_tag(document, "link")
        .chain(elements_with_tag(document, "script"))
        .filter_map(asset_href)
        .filter_map(|href| base.join(href).ok())
        .filter(is_local)
        .map(|url| url.path().to_owned())
        .collect();
    paths.push(base.path().to_owned());
    paths.extend(canonical.map(|url| url.path().to_owned()));
    paths
}

fn absolute_assets(document: Node, base: &Url) -> Vec<Url> {
    let is_style_sheet = |link: &Node| link.value().attribute("rel").is_some_and(|rel| rel.contains("stylesheet"));
    elements_with_tag(document, "link")
        .filter(is_style_sheet)
        .chain(elements_with_tag(document, "script"))
        .filter_map(asset_href)
        .filter(|href| is_root_relative(href))
        .filter_map(|href| base.join(href).ok())
        .filter(|url| is_local(url) && !Feature::SCRIPTS.contains(&file_name(url.path())))
        .collect()
}

fn asset_href(element: Node<'_>) -> Option<&str> {
    element.value().attribute("href").or(element.value().attribute("src"))
}

fn missing_asset(href: &str, kind: ProblemKind, text: &str, advice: &str) -> Asset {
    Asset::Missing(Problem::new(kind, format!("`{}` {text}", display(href))).help(advice))
}

/// Splits a path after each of its slashes, from left to right.
fn split_after_slashes(path: &str) -> impl Iterator<Item = (&str, &str)> {
    path.match_indices('/').map(|(index, _)| path.split_at(index + 1))
}

fn site_url(path: &Path) -> Url {
    let segments = path.iter().map(|name| percent_encode(name.as_encoded_bytes(), ENCODED));
    let path = segments.map(String::from_iter).collect::<Vec<_>>().join("/");
    Url::parse(&format!("https://{SITE_HOST}{SITE_FOLDER}{path}")).expect("the path is encoded")
}

fn is_local(url: &Url) -> bool {
    url.host_str() == Some(SITE_HOST)
}

/// Whether `url` was resolved from a relative URL that stays inside the site.
fn is_relative(url: &Url) -> bool {
    url.path().starts_with(SITE_FOLDER)
}

fn path_in_site(url: &Url) -> String {
    decode(url.path().strip_prefix(SITE_FOLDER).unwrap_or(url.path()))
}

fn is_root_relative(href: &str) -> bool {
    href.trim_start().starts_with(['/', '\\'])
}

pub(super) fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

pub(super) fn file_name(href: &str) -> &str {
    without_query_or_fragment(href).rsplit('/').next().unwrap_or_default().trim()
}

fn without_query_or_fragment(href: &str) -> &str {
    href.split(['?', '#']).next().unwrap_or_default()
}

/// A URL for messages, without the parts that can contain credentials.
pub(super) fn display(href: &str) -> String {
    let href = without_query_or_fragment(href).trim();
    let Some((scheme, rest)) = href.split_once("//") else { return href.to_owned() };

    let authority = rest.split('/').next().unwrap_or_default();
    let host_start = authority.rfind('@').map_or(0, |index| index + 1);
    format!("{scheme}//{}", &rest[host_start..])
}
