//! Resolves the URLs in a page to the site's files, as a browser and a static web server would.

use std::path::{Component, Path, PathBuf};

use monscope_core::internal::EMBED_FOLDER;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, percent_encode};
use url::Url;

use super::dom::Node;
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
    pub fn new(file: &'a PageFile, document: Node) -> Self {
        let page = site_url(&file.path);
        let elements = |tag| document.descendants().map(|node| node.value()).filter(move |node| node.tag() == tag);
        let base_href = elements("base").find_map(|base| base.attribute("href")).unwrap_or_default();
        let base = page.join(base_href).unwrap_or(page);
        let canonical = elements("link").find(|link| link.attribute("rel") == Some("canonical"));
        let canonical = canonical.and_then(|link| Url::parse(link.attribute("href")?).ok());
        let assets = elements("link").chain(elements("script"));
        let assets = assets.filter_map(|node| base.join(node.attribute("href").or(node.attribute("src"))?).ok());
        let known_urls = assets.filter(is_local).chain([base.clone()]).chain(canonical.clone());
        let known_paths = known_urls.map(|url| url.path().to_owned()).collect();
        let sheets =
            elements("link").filter(|link| link.attribute("rel").is_some_and(|rel| rel.contains("stylesheet")));
        let hrefs =
            sheets.chain(elements("script")).filter_map(|node| node.attribute("href").or(node.attribute("src")));
        let absolute_assets = hrefs.filter(|href| is_root_relative(href)).filter_map(|href| base.join(href).ok());
        let absolute_assets =
            absolute_assets.filter(|url| is_local(url) && !Feature::SCRIPTS.contains(&file_name(url.path()))).collect();
        Self { file, base, has_absolute_base: is_root_relative(base_href), known_paths, canonical, absolute_assets }
    }

    pub const fn base(&self) -> &Url {
        &self.base
    }

    pub fn is_xhtml(&self) -> bool {
        self.file.path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xhtml"))
    }

    pub fn resolve(&self, href: &str) -> Option<Url> {
        self.base.join(href).ok()
    }

    /// Like the element, compares only the path, because generators expand `#id` to the URL of the published page.
    pub fn link_target(&self, href: &str) -> LinkTarget {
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
        let site_prefix = self.published_prefix().filter(|_| !is_relative(&url));
        match self.locate(&url).filter(|(prefix, _)| site_prefix.is_none_or(|known| known == *prefix)) {
            Some((_, path)) if path == self.file.path => LinkTarget::ThisPage,
            None if is_local(&url) && self.file.is_whole_site => LinkTarget::Missing,
            _ => LinkTarget::OtherPage,
        }
    }

    /// Reads the file that a `src` attribute names, and adds any warning to `problems`.
    pub fn read_src(&self, src: &str, problems: &mut Vec<Problem>) -> Result<Vec<u8>, Problem> {
        let problem = |kind, text: &str| Problem::new(kind, format!("`{}` {text}", display(src))).in_attribute("src");
        if src.trim().is_empty() {
            return Err(Problem::new(ProblemKind::Invalid, "expected the URL of a scenario").in_attribute("src"));
        }
        let Some(url) = self.resolve(src).filter(is_local) else {
            return Err(problem(ProblemKind::Unchecked, "is not a file in the site, and is not downloaded"));
        };
        let is_relative = is_relative(&url);
        let is_known = |prefix: &str| self.known_paths.iter().any(|path| path.starts_with(prefix));
        let found = self.locate(&url).filter(|(prefix, _)| is_known(prefix));
        let lacks_root = self.file.root.is_none() || (!self.file.is_whole_site && !is_relative && found.is_none());
        if lacks_root || self.leaves_site(src, &url) {
            return Err(problem(ProblemKind::Unchecked, "is outside the folder that is being checked")
                .help("specify the folder of the whole site"));
        }
        let Some((prefix, path)) = found else {
            let path = path_in_site(&url);
            return Err(problem(ProblemKind::Invalid, &format!("was not found: the site has no file `{path}`"))
                .help(self.advice_for_missing(&path)));
        };
        if let Some(published) = self.published_prefix().filter(|published| !is_relative && *published != prefix) {
            let text = format!("does not start with `{published}`, where the canonical URL places the site");
            problems.push(problem(ProblemKind::ProbableMistake, &text).help("use a relative URL"));
        }
        self.file
            .read_in_site(&path)
            .map_err(|error| problem(ProblemKind::Unchecked, &format!("cannot be read: {error}")))
    }

    /// `base` is the page's base, or the URL of an earlier [`Asset::File`].
    pub fn find_asset(&self, href: &str, base: &Url) -> Asset {
        let Ok(url) = base.join(href) else { return Asset::Unknown };
        let missing = |kind, text: &str, advice: &str| {
            Asset::Missing(Problem::new(kind, format!("`{}` {text}", display(href))).help(advice))
        };
        if url.scheme() == "file" {
            return missing(ProblemKind::Invalid, "is a local file, which a page cannot load", "use a relative URL");
        }
        if !is_local(&url) || self.leaves_site(href, &url) || !(is_relative(&url) || self.file.is_whole_site) {
            return Asset::Unknown;
        }
        let Some((prefix, path)) = self.locate(&url) else {
            let path = path_in_site(&url);
            // A server can have only the compressed file.
            if ["gz", "br"].iter().any(|extension| self.served_file(&format!("{path}.{extension}")).is_some()) {
                return Asset::Unknown;
            }
            let is_proven = is_relative(&url) && !path.contains(TEMPLATE_CHARACTERS) && self.file.site_has_monscope();
            let usual_path = format!("{EMBED_FOLDER}/{}", file_name(&path));
            let copy = [&path, &usual_path].into_iter().find_map(|path| self.find_above(path));
            let advice = copy.filter(|_| is_proven && *base == self.base).map_or_else(
                || "check the URL, and that the published site has the whole folder from `monscope embed`".to_owned(),
                |href| format!("did you mean `{href}`?"),
            );
            let kind = if is_proven { ProblemKind::Invalid } else { ProblemKind::Warning };
            return missing(kind, &format!("was not found: the site has no file `{path}`"), &advice);
        };
        let prefixes = if is_relative(&url) { vec![SITE_FOLDER] } else { self.expected_prefixes(&url) };
        match prefixes.first() {
            Some(expected) if !prefixes.contains(&prefix) => missing(
                ProblemKind::Warning,
                &format!("may not load, because the page's other URLs place the site at `{expected}`"),
                &format!("if the site is published there, use `{expected}{}`", &url.path()[prefix.len()..]),
            ),
            _ => Asset::File { url: site_url(&path), is_assumed: prefixes.is_empty() },
        }
    }

    pub fn asset_size(&self, url: &Url) -> Option<u64> {
        self.file.size_in_site(&self.locate(url)?.1).ok()
    }

    pub fn read_asset(&self, url: &Url) -> Option<String> {
        let bytes = self.file.read_in_site(&self.locate(url)?.1).ok()?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    }

    /// The paths at which the page expects the site. Files next to `asset` would repeat its mistake.
    fn expected_prefixes(&self, asset: &Url) -> Vec<&str> {
        let others = self.absolute_assets.iter().filter(|other| other.join(".") != asset.join("."));
        let in_use: Vec<_> = others.filter_map(|other| Some(self.locate(other)?.0)).chain(self.base_prefix()).collect();
        if in_use.is_empty() { Vec::from_iter(self.published_prefix()) } else { in_use }
    }

    /// The path at which an absolute `<base>` expects the site.
    fn base_prefix(&self) -> Option<&str> {
        let folder = self.has_absolute_base.then(|| self.base.path().trim_end_matches(|c| c != '/'))?;
        let mut splits = folder.match_indices('/').map(|(index, _)| folder.split_at(index + 1));
        splits.find(|(_, rest)| self.file.site_has_folder(Path::new(&decode(rest)))).map(|(prefix, _)| prefix)
    }

    fn leaves_site(&self, href: &str, url: &Url) -> bool {
        is_local(url) && !is_relative(url) && !is_root_relative(href) && !self.has_absolute_base
    }

    /// The path at which the site is published, such as `/docs/`, if the page has a canonical URL.
    fn published_prefix(&self) -> Option<&str> {
        self.locate(self.canonical.as_ref()?).filter(|(_, path)| *path == self.file.path).map(|(prefix, _)| prefix)
    }

    /// Splits a URL's path into the site's prefix and an existing file. For an absolute path, the prefix is the
    /// shortest that leaves such a file.
    fn locate<'u>(&self, url: &'u Url) -> Option<(&'u str, PathBuf)> {
        let path = url.path();
        let splits = path.match_indices('/').map(|(index, _)| path.split_at(index + 1));
        let mut splits = splits.filter(|(prefix, _)| *prefix == SITE_FOLDER || !path.starts_with(SITE_FOLDER));
        splits.find_map(|(prefix, rest)| Some((prefix, self.served_file(&decode(rest))?)))
    }

    fn served_file(&self, path: &str) -> Option<PathBuf> {
        // Decoding can produce `../` or a leading slash.
        let is_plain = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
        let candidates = [path.into(), Path::new(path).join("index.html"), format!("{path}.html").into()];
        candidates.into_iter().find(|candidate: &PathBuf| is_plain && self.file.site_has_file(candidate))
    }

    /// Looks for the file in the folders above the page, because directory URLs move `page.md` to `page/index.html`.
    fn find_above(&self, path: &str) -> Option<String> {
        let suffixes = || [path].into_iter().chain(path.match_indices('/').map(|(index, _)| &path[index + 1..]));
        let levels = 0..self.file.path.iter().count();
        let mut candidates = levels.flat_map(|level| suffixes().map(move |suffix| "../".repeat(level) + suffix));
        candidates.find(|src| self.resolve(src).is_some_and(|url| is_relative(&url) && self.locate(&url).is_some()))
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

fn site_url(path: &Path) -> Url {
    let segments = path.iter().map(|name| percent_encode(name.as_encoded_bytes(), ENCODED));
    let path = segments.map(String::from_iter).collect::<Vec<_>>().join("/");
    Url::parse(&format!("https://{SITE_HOST}{SITE_FOLDER}{path}")).expect("the path is encoded")
}

fn is_local(url: &Url) -> bool {
    url.host_str() == Some(SITE_HOST)
}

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
    href.split(['?', '#']).next().and_then(|path| path.rsplit('/').next()).unwrap_or_default().trim()
}

/// A URL for messages, without the parts that can contain credentials.
pub(super) fn display(href: &str) -> String {
    let href = href.split(['?', '#']).next().unwrap_or_default().trim();
    let Some((scheme, rest)) = href.split_once("//") else { return href.to_owned() };
    let authority = rest.split('/').next().unwrap_or_default();
    format!("{scheme}//{}", &rest[authority.rfind('@').map_or(0, |index| index + 1)..])
}
