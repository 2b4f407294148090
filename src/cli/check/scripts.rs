//! Checks that a page loads the elements that it uses. `tests/e2e/check.test.mjs` compares the results with Chromium.
//!
//! A problem is an error only if the files prove it. It is a warning if a build step, the server or another script
//! could make up for it.

use std::collections::{BTreeMap, BTreeSet};

use url::Url;

use super::dom::{Node, NodeData, text_content};
use super::features::Feature;
use super::fences::has_recent_syntax;
use super::imports::{ImportMap, QUOTES, is_bare, split_imports};
use super::markup::Figure;
use super::results::{PageResult, Problem, ProblemKind};
use super::urls::{self, Asset, Resolver, file_name};

/// Limits the recursion through imports.
const MAX_SCRIPTS: usize = 200;
/// A Git LFS pointer is smaller than this.
const MIN_WASM_BYTES: u64 = 1_024;
/// Does nothing over HTTP, although it names the scripts of both elements.
const OFFLINE_LOADER: &str = "monscope-offline.js";
const UNCHECKED_REASON: &str = "cannot tell whether its figures load";

#[derive(Clone)]
enum Status {
    Loaded,
    Unknown,
    Failed(Problem),
}

/// One script and its static imports, which run only if all of them load.
#[derive(Default)]
struct Graph {
    line: u64,
    features: Vec<(Feature, Status)>,
    failure: Option<Problem>,
    has_own_script: bool,
    /// Whether loading depends on an unconfirmed site path, or on an `integrity` hash.
    is_uncertain: bool,
    visited: BTreeSet<Url>,
}

impl Graph {
    fn add_unread(&mut self, href: &str, failure: Option<Problem>) {
        let features = Feature::suggested_by(href);
        self.features.extend(features.iter().map(|feature| (*feature, Status::Unknown)));
        self.has_own_script |= !features.is_empty();
        self.failure = self.failure.take().or(failure);
    }

    fn statuses(&self, feature: Feature) -> impl Iterator<Item = Status> {
        self.features.iter().filter(move |(it, _)| *it == feature).map(|(_, status)| match (&self.failure, status) {
            (Some(problem), _) => Status::Failed(problem.clone()),
            (None, Status::Loaded) if self.is_uncertain => Status::Unknown,
            (None, status) => status.clone(),
        })
    }
}

struct Scripts<'a> {
    resolver: &'a Resolver<'a>,
    import_map: ImportMap,
    graphs: Vec<Graph>,
    /// The code that is not monscope's, with the URL against which it resolves imports.
    other_code: Vec<(Url, String)>,
    has_unread_code: bool,
    reads_recent_syntax: bool,
}

pub(super) fn check(document: Node, figures: &[Figure], resolver: &Resolver, page: &mut PageResult) {
    let scripts = Scripts::read(document, resolver);
    let needs: BTreeSet<Feature> = figures.iter().flat_map(Feature::needed_by).collect();
    let statuses: BTreeMap<_, _> = needs.into_iter().map(|feature| (feature, scripts.status(feature))).collect();
    // A figure's later problems would have the same cause.
    let first_lacking = |figure| Feature::needed_by(figure).find(|it| !matches!(statuses[it].1, Status::Loaded));
    let has_working_figure = figures.iter().any(|figure| first_lacking(figure).is_none());
    for (figure, feature) in figures.iter().filter_map(|figure| Some((figure, first_lacking(figure)?))) {
        let (line, Status::Failed(mut problem)) = statuses[&feature].clone() else {
            page.unchecked_reason = Some(UNCHECKED_REASON);
            continue;
        };
        if problem.kind == ProblemKind::Warning || scripts.may_be_listing(figure, feature, has_working_figure) {
            problem.kind = ProblemKind::Warning;
            page.unchecked_reason = Some(UNCHECKED_REASON);
        }
        if page.problems.iter().all(|(_, other)| other.message != problem.message || other.kind != problem.kind) {
            page.problems.push((line, problem));
        }
    }
    let mut blocks = figures.iter().filter(|figure| figure.is_block() && first_lacking(figure).is_none());
    if !scripts.reads_recent_syntax && blocks.any(|block| has_recent_syntax(block.position.node)) {
        page.unchecked_reason = Some("its blocks may need a newer folder from `monscope embed`");
    }
    // A policy also blocks a script that the build or the server supplies.
    let is_suspect = |status| matches!(status, Status::Failed(problem) if problem.kind == ProblemKind::Warning);
    if has_working_figure || statuses.keys().flat_map(|it| scripts.statuses(*it)).any(|(_, it)| is_suspect(it)) {
        let head = document.descendants().filter(|node| node.value().tag() == "head");
        head.flat_map(|head| head.children()).for_each(|node| check_policy(node.value(), document, page));
    }
}

fn check_policy(meta: &NodeData, document: Node, page: &mut PageResult) {
    if !meta.attribute("http-equiv").is_some_and(|name| name.eq_ignore_ascii_case("content-security-policy")) {
        return;
    }
    let policy = meta.attribute("content").unwrap_or_default().to_lowercase();
    let directive = |name| policy.split(';').find(|directive| directive.split_whitespace().next() == Some(name));
    let [sources, connections] =
        ["script-src", "connect-src"].map(|name| directive(name).or_else(|| directive("default-src")));
    let may_block_site = |sources: &str| !sources.contains("'self'") || sources.contains("'strict-dynamic'");
    let is_inline_import = |node: Node| node.value().tag() == "script" && text_content(node).contains("import");
    if sources.is_some_and(|sources| !sources.contains("unsafe-eval'")) {
        let advice = "add 'wasm-unsafe-eval' to `script-src`";
        page.problems.push((Some(meta.line()), invalid("the content security policy blocks WebAssembly", advice)));
    } else if sources.into_iter().chain(connections).any(may_block_site)
        || (sources.is_some() && document.descendants().any(is_inline_import))
    {
        page.unchecked_reason = Some("its content security policy may block monscope");
    }
}

fn invalid(message: &str, advice: &str) -> Problem {
    Problem::new(ProblemKind::Invalid, message).help(advice)
}

fn not_a_module() -> Problem {
    invalid("the script does not run, because it is not loaded as a module", "set type=\"module\" on the <script>")
}

impl<'a> Scripts<'a> {
    fn read(document: Node, resolver: &'a Resolver) -> Self {
        // Notebooks load monscope in an event handler, and frameworks name their scripts in attributes.
        let is_code = |element: &NodeData, name: &str, value: &str| {
            name.starts_with("on")
                || (is_script_url(value) && name != "href" && (element.tag(), name) != ("script", "src"))
        };
        let other_code = document.descendants().map(|node| node.value()).flat_map(|element| {
            let attributes = element.attributes().filter(move |(name, value)| is_code(element, name, value));
            attributes.map(|(_, value)| (resolver.base().clone(), value.to_owned()))
        });
        let mut scripts = Self {
            resolver,
            import_map: ImportMap::default(),
            graphs: Vec::new(),
            other_code: other_code.collect(),
            has_unread_code: false,
            reads_recent_syntax: false,
        };
        let mut elements: Vec<Node> = document.descendants().filter(|node| node.value().tag() == "script").collect();
        // An inline script sees only the import maps above it, but a download can outlast the parser.
        elements.sort_by_key(|script| script.value().has_attribute("src"));
        elements.iter().for_each(|script| scripts.add_element(*script, elements.len() > 1));
        scripts
    }

    fn add_element(&mut self, node: Node, has_other_scripts: bool) {
        let (script, base) = (node.value(), self.resolver.base());
        let kind = script.attribute("type").unwrap_or_default().trim().to_lowercase();
        let is_classic = kind.is_empty() || kind.ends_with("script");
        let mut graph =
            Graph { line: script.line(), is_uncertain: script.has_attribute("integrity"), ..Graph::default() };
        match script.attribute("src") {
            _ if kind == "importmap" => self.import_map.add(&text_content(node), base),
            Some(src) if file_name(src) == OFFLINE_LOADER => graph.has_own_script = true,
            src if is_classic && script.has_attribute("nomodule") => {
                graph.add_unread(src.unwrap_or_default(), Some(not_a_module()));
            }
            // Consent managers and polyfills run scripts with a type of their own.
            Some(src) if !is_classic && kind != "module" => {
                graph.add_unread(src, (!has_other_scripts).then(not_a_module));
                self.has_unread_code |= has_other_scripts;
            }
            None if !is_classic && kind != "module" => self.other_code.push((base.clone(), text_content(node))),
            Some(src) => self.add_file(src, base, is_classic, &mut graph),
            None => self.add_code(&text_content(node), base, is_classic, &mut graph),
        }
        self.graphs.push(graph);
    }

    fn add_file(&mut self, href: &str, base: &Url, is_classic: bool, graph: &mut Graph) {
        let failure = match self.resolver.find_asset(href, base) {
            Asset::File { url, .. } if graph.visited.contains(&url) => return,
            Asset::File { url, is_assumed } => match self.resolver.read_asset(&url) {
                // Servers disagree about the type of `.jsx` files.
                Some(code) if graph.visited.len() < MAX_SCRIPTS && !file_name(href).ends_with(".jsx") => {
                    graph.visited.insert(url.clone());
                    graph.is_uncertain |= is_assumed;
                    return self.add_code(&code, &url, is_classic, graph);
                }
                _ => None,
            },
            Asset::Unknown => None,
            Asset::Missing(problem) => Some(problem),
        };
        let is_own = Feature::SCRIPTS.contains(&file_name(href));
        self.has_unread_code |= !is_own && failure.as_ref().is_none_or(|problem| problem.kind != ProblemKind::Invalid);
        graph.add_unread(href, (is_own && is_classic).then(not_a_module).or(failure));
    }

    fn add_code(&mut self, code: &str, url: &Url, is_classic: bool, graph: &mut Graph) {
        let (imports, rest) = split_imports(code);
        let features = Feature::provided_by(file_name(url.path()), code);
        let is_module = imports.iter().any(|it| it.is_static) || (features.is_some() && code.contains("import.meta"));
        if is_classic && is_module {
            graph.failure = Some(not_a_module());
        }
        let other_count = self.other_code.len();
        for import in imports {
            if import.is_static {
                self.add_import(import.specifier, url, graph);
            } else {
                let Graph { line, is_uncertain, .. } = *graph;
                let (visited, failure) = (graph.visited.clone(), graph.failure.clone());
                let mut separate = Graph { line, is_uncertain, visited, failure, ..Graph::default() };
                self.add_import(import.specifier, url, &mut separate);
                self.graphs.push(separate);
            }
        }
        let Some(features) = features else { return self.other_code.push((url.clone(), rest.to_owned())) };
        // The imports of monscope's scripts are monscope's too.
        self.other_code.truncate(other_count);
        graph.has_own_script = true;
        // Support for reveal.js and for `:name:` was added in the same release.
        self.reads_recent_syntax |= features.contains(&Feature::FigureBlocks) && code.contains(".reveal");
        graph.features.extend(features.into_iter().map(|feature| (feature, self.check_files(feature, code, url))));
    }

    fn add_import(&mut self, specifier: &str, importer: &Url, graph: &mut Graph) {
        let mapped = self.import_map.lookup(specifier, importer);
        let (href, base) = mapped.as_deref().map_or((specifier, importer), |href| (href, self.resolver.base()));
        if !self.import_map.has_scopes && !is_bare(href) {
            return self.add_file(href, base, false, graph);
        }
        // A scope or a bundler can resolve the name to any script.
        self.has_unread_code = true;
        let message = format!("a browser cannot import `{}`, which is not a URL", urls::display(href));
        let problem = Problem::new(ProblemKind::Warning, message)
            .help("if a bundler resolves it, check the built site; otherwise, start it with `./` or add an import map");
        graph.add_unread(href, (!self.import_map.has_scopes).then_some(problem));
    }

    fn check_files(&self, feature: Feature, code: &str, script: &Url) -> Status {
        // Other releases need other files.
        let is_used = |name: &&&str| ["", "./"].iter().any(|folder| code.contains(&format!("\"{folder}{name}\"")));
        for name in feature.files().iter().filter(is_used) {
            let is_stub = |url: &Url| self.resolver.asset_size(url).is_some_and(|size| size < MIN_WASM_BYTES);
            match self.resolver.find_asset(name, script) {
                Asset::Missing(problem) => return Status::Failed(problem),
                Asset::File { url, .. } if name.ends_with(".wasm") && is_stub(&url) => {
                    let problem = Problem::new(ProblemKind::Warning, format!("`{name}` is incomplete"));
                    return Status::Failed(problem.help("if it is a Git LFS pointer, publish the file itself"));
                }
                _ => {}
            }
        }
        Status::Loaded
    }

    /// Whether a block may be meant to stay text, because the page loads monscope for something else.
    fn may_be_listing(&self, figure: &Figure, lacking: Feature, has_working_figure: bool) -> bool {
        let is_requested = |feature| self.statuses(feature).next().is_some();
        let is_unrelated =
            !figure.is_mon_figure() && !is_requested(Feature::FigureBlocks) && !is_requested(Feature::Scope);
        let has_other_use = has_working_figure || is_unrelated;
        lacking.is_for_blocks() && !is_requested(lacking) && figure.attribute("id").is_none() && has_other_use
    }

    fn statuses(&self, feature: Feature) -> impl Iterator<Item = (u64, Status)> {
        self.graphs.iter().flat_map(move |graph| graph.statuses(feature).map(|status| (graph.line, status)))
    }

    /// Returns the best result of all scripts, with the line of that script.
    fn status(&self, feature: Feature) -> (Option<u64>, Status) {
        let Some(own) = self.graphs.iter().find(|graph| graph.has_own_script) else { return (None, Status::Unknown) };
        let best = self.statuses(feature).min_by_key(|(_, status)| match status {
            Status::Loaded => 0,
            Status::Unknown => 1,
            Status::Failed(problem) => 2 + u8::from(problem.kind == ProblemKind::Invalid),
        });
        let (task, advice) = feature.description();
        let (line, problem) = match best {
            Some((line, Status::Failed(problem))) => (line, problem),
            Some((line, status)) => return (Some(line), status),
            None if self.other_code_may_provide(feature) => return (None, Status::Unknown),
            None => (own.line, invalid(&format!("the page's monscope scripts do not {task}"), advice)),
        };
        let is_proven = !self.has_unread_code && !self.other_code_may_provide(feature);
        let kind = if is_proven { problem.kind } else { ProblemKind::Warning };
        (Some(line), Status::Failed(Problem { kind, ..problem }))
    }

    /// Searches the other scripts, and every script that one of their strings names.
    fn other_code_may_provide(&self, feature: Feature) -> bool {
        let (mut pending, mut visited) = (self.other_code.clone(), BTreeSet::new());
        while let Some((url, code)) = pending.pop() {
            // webpack and RequireJS compute the names of their files.
            if feature.appears_in(&code) || code.contains("webpackChunk") || code.contains("data-main") {
                return true;
            }
            for string in code.split(QUOTES).filter(|string| !string.contains(char::is_whitespace)) {
                let mapped = self.import_map.lookup(string, &url);
                let href = mapped.as_deref().unwrap_or(string);
                let is_script = mapped.is_some() || is_script_url(href);
                if (is_script || href.ends_with(['/', '-'])) && Feature::suggested_by(href).contains(&feature) {
                    return true;
                }
                let is_imported = || QUOTES.iter().any(|quote| code.contains(&format!("import({quote}{string}")));
                for base in [&url, self.resolver.base()].into_iter().filter(|_| is_script) {
                    match self.resolver.find_asset(href, base) {
                        Asset::File { url, .. } if visited.insert(url.clone()) => {
                            pending.extend(self.resolver.read_asset(&url).map(|code| (url, code)));
                        }
                        // Themes name optional libraries on other hosts, but do not import them.
                        Asset::Unknown if is_imported() => return true,
                        _ => {}
                    }
                }
            }
        }
        false
    }
}

fn is_script_url(href: &str) -> bool {
    file_name(href) != OFFLINE_LOADER && [".js", ".mjs"].iter().any(|extension| file_name(href).ends_with(extension))
}
