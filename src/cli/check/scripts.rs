//! Checks that a page loads the elements that it uses. `tests/e2e/check.test.mjs` compares the results with Chromium.
//!
//! A problem is an error only if the files prove it. It is a warning if a build step, the server or another script
//! could make up for it.

use std::collections::{BTreeMap, BTreeSet};

use url::Url;

use super::dom::{Node, NodeData, elements_with_tag, text_content};
use super::features::Feature;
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

impl Status {
    /// Orders statuses from best to worst.
    fn severity(&self) -> u8 {
        match self {
            Self::Loaded => 0,
            Self::Unknown => 1,
            Self::Failed(problem) if problem.kind != ProblemKind::Invalid => 2,
            Self::Failed(_) => 3,
        }
    }
}

/// Whether the page provides a feature.
struct Availability {
    status: Status,
    /// The line of the script that determines `status`.
    line: Option<u64>,
}

impl Availability {
    const UNKNOWN: Self = Self { status: Status::Unknown, line: None };
}

/// How the browser runs a script.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    Classic,
    Module,
}

/// One script and its static imports, which run only if all of them load.
#[derive(Default)]
struct Graph {
    line: u64,
    features: Vec<(Feature, Status)>,
    failure: Option<Problem>,
    /// Whether any of the scripts is monscope's, or appears to be.
    has_own_script: bool,
    /// Whether loading depends on an unconfirmed site path, or on an `integrity` hash.
    is_uncertain: bool,
    visited: BTreeSet<Url>,
}

impl Graph {
    /// Adds a script whose code is not available, and guesses its features from `href`.
    fn add_unread(&mut self, href: &str, failure: Option<Problem>) {
        for feature in Feature::suggested_by(href) {
            self.features.push((*feature, Status::Unknown));
            self.has_own_script = true;
        }
        if self.failure.is_none() {
            self.failure = failure;
        }
    }

    /// Starts the graph of an `import()`, whose failure does not affect the importing script.
    fn fork(&self) -> Self {
        Self {
            line: self.line,
            failure: self.failure.clone(),
            is_uncertain: self.is_uncertain,
            visited: self.visited.clone(),
            ..Self::default()
        }
    }

    fn statuses(&self, feature: Feature) -> impl Iterator<Item = Status> {
        let providers = self.features.iter().filter(move |(provided, _)| *provided == feature);
        providers.map(|(_, status)| match (&self.failure, status) {
            (Some(problem), _) => Status::Failed(problem.clone()),
            (None, Status::Loaded) if self.is_uncertain => Status::Unknown,
            (None, status) => status.clone(),
        })
    }
}

/// The state of a search through the code that is not monscope's.
struct CodeSearch {
    pending: Vec<(Url, String)>,
    visited: BTreeSet<Url>,
}

struct Scripts<'a> {
    resolver: &'a Resolver<'a>,
    import_map: ImportMap,
    graphs: Vec<Graph>,
    /// The code that is not monscope's, with the URL against which it resolves imports.
    other_code: Vec<(Url, String)>,
    has_unread_code: bool,
}

pub(super) fn check(document: Node, figures: &[Figure], resolver: &Resolver, page: &mut PageResult) {
    let scripts = Scripts::read(document, resolver);
    let needs: BTreeSet<Feature> = figures.iter().flat_map(Feature::needed_by).collect();
    let availability: BTreeMap<_, _> = needs.iter().map(|feature| (*feature, scripts.availability(*feature))).collect();

    // A figure's later problems would have the same cause.
    let is_lacking = |feature: &Feature| !matches!(availability[feature].status, Status::Loaded);
    let first_lacking = |figure| Feature::needed_by(figure).find(is_lacking);
    let has_working_figure = figures.iter().any(|figure| first_lacking(figure).is_none());

    for figure in figures {
        if let Some(feature) = first_lacking(figure) {
            let may_be_listing = scripts.may_be_listing(figure, feature, has_working_figure);
            report_lacking_feature(&availability[&feature], may_be_listing, page);
        }
    }

    // A policy also blocks a script that the build or the server supplies.
    if has_working_figure || needs.iter().any(|feature| scripts.has_unproven_failure(*feature)) {
        for node in elements_with_tag(document, "head").flat_map(|head| head.children()) {
            check_policy(node.value(), document, page);
        }
    }
}

fn report_lacking_feature(availability: &Availability, may_be_listing: bool, page: &mut PageResult) {
    let Status::Failed(mut problem) = availability.status.clone() else {
        page.unchecked_reason = Some(UNCHECKED_REASON);
        return;
    };

    if may_be_listing {
        problem.kind = ProblemKind::Warning;
    }
    if problem.kind == ProblemKind::Warning {
        page.unchecked_reason = Some(UNCHECKED_REASON);
    }

    let is_reported =
        page.problems.iter().any(|(_, other)| other.message == problem.message && other.kind == problem.kind);
    if !is_reported {
        page.problems.push((availability.line, problem));
    }
}

fn check_policy(meta: &NodeData, document: Node, page: &mut PageResult) {
    if !meta.attribute("http-equiv").is_some_and(|name| name.eq_ignore_ascii_case("content-security-policy")) {
        return;
    }

    let policy = meta.attribute("content").unwrap_or_default().to_lowercase();
    let script_sources = effective_directive(&policy, "script-src");
    let connect_sources = effective_directive(&policy, "connect-src");

    // Both 'wasm-unsafe-eval' and 'unsafe-eval' allow WebAssembly.
    if script_sources.is_some_and(|sources| !sources.contains("unsafe-eval'")) {
        let advice = "add 'wasm-unsafe-eval' to `script-src`";
        page.problems.push((Some(meta.line()), invalid("the content security policy blocks WebAssembly", advice)));
        return;
    }

    let may_block_files = script_sources.is_some_and(may_block_site) || connect_sources.is_some_and(may_block_site);
    if may_block_files || (script_sources.is_some() && has_inline_import(document)) {
        page.unchecked_reason = Some("its content security policy may block monscope");
    }
}

fn effective_directive<'a>(policy: &'a str, name: &str) -> Option<&'a str> {
    let find = |name| policy.split(';').find(|directive| directive.split_whitespace().next() == Some(name));
    find(name).or_else(|| find("default-src"))
}

/// Browsers ignore 'self' if 'strict-dynamic' is present.
fn may_block_site(sources: &str) -> bool {
    !sources.contains("'self'") || sources.contains("'strict-dynamic'")
}

fn has_inline_import(document: Node) -> bool {
    elements_with_tag(document, "script").any(|script| text_content(script).contains("import"))
}

fn invalid(message: &str, advice: &str) -> Problem {
    Problem::new(ProblemKind::Invalid, message).help(advice)
}

fn not_a_module() -> Problem {
    invalid("the script does not run, because it is not loaded as a module", "set type=\"module\" on the <script>")
}

fn bare_import(name: &str) -> Problem {
    let message = format!("a browser cannot import `{}`, which is not a URL", urls::display(name));
    Problem::new(ProblemKind::Warning, message)
        .help("if a bundler resolves it, check the built site; otherwise, start it with `./` or add an import map")
}

impl<'a> Scripts<'a> {
    fn read(document: Node, resolver: &'a Resolver) -> Self {
        let mut scripts = Self {
            resolver,
            import_map: ImportMap::default(),
            graphs: Vec::new(),
            other_code: Vec::new(),
            has_unread_code: false,
        };

        for element in document.descendants().map(|node| node.value()) {
            for (name, value) in element.attributes() {
                if is_code_attribute(element.tag(), name, value) {
                    scripts.other_code.push((resolver.base().clone(), value.to_owned()));
                }
            }
        }

        let mut elements: Vec<Node> = elements_with_tag(document, "script").collect();
        // An inline script sees only the import maps above it, but a download can outlast the parser.
        elements.sort_by_key(|script| script.value().has_attribute("src"));
        let has_other_scripts = elements.len() > 1;
        for script in elements {
            scripts.add_element(script, has_other_scripts);
        }
        scripts
    }

    fn add_element(&mut self, node: Node, has_other_scripts: bool) {
        let script = node.value();
        let base = self.resolver.base();
        let src = script.attribute("src");
        let script_type = script.attribute("type").unwrap_or_default().trim().to_lowercase();
        let mode = mode_of_type(&script_type);
        let mut graph =
            Graph { line: script.line(), is_uncertain: script.has_attribute("integrity"), ..Graph::default() };

        if script_type == "importmap" {
            self.import_map.add(&text_content(node), base);
        } else if src.is_some_and(|src| file_name(src) == OFFLINE_LOADER) {
            graph.has_own_script = true;
        } else if mode == Some(Mode::Classic) && script.has_attribute("nomodule") {
            graph.add_unread(src.unwrap_or_default(), Some(not_a_module()));
        } else {
            match (mode, src) {
                (Some(mode), Some(src)) => self.add_file(src, base, mode, &mut graph),
                (Some(mode), None) => self.add_code(&text_content(node), base, mode, &mut graph),
                // Consent managers and polyfills run scripts with a type of their own.
                (None, Some(src)) if has_other_scripts => {
                    graph.add_unread(src, None);
                    self.has_unread_code = true;
                }
                (None, Some(src)) => graph.add_unread(src, Some(not_a_module())),
                (None, None) => self.other_code.push((base.clone(), text_content(node))),
            }
        }
        self.graphs.push(graph);
    }

    fn add_file(&mut self, href: &str, base: &Url, mode: Mode, graph: &mut Graph) {
        match self.resolver.find_asset(href, base) {
            Asset::File { url, .. } if graph.visited.contains(&url) => {}
            Asset::File { url, is_assumed } => {
                // Servers disagree about the type of `.jsx` files.
                let should_read = graph.visited.len() < MAX_SCRIPTS && !file_name(href).ends_with(".jsx");
                if should_read && let Some(code) = self.resolver.read_asset(&url) {
                    graph.visited.insert(url.clone());
                    graph.is_uncertain |= is_assumed;
                    self.add_code(&code, &url, mode, graph);
                } else {
                    self.add_unread_file(href, mode, None, graph);
                }
            }
            Asset::Unknown => self.add_unread_file(href, mode, None, graph),
            Asset::Missing(problem) => self.add_unread_file(href, mode, Some(problem), graph),
        }
    }

    fn add_unread_file(&mut self, href: &str, mode: Mode, failure: Option<Problem>, graph: &mut Graph) {
        let is_own = Feature::SCRIPTS.contains(&file_name(href));
        let may_load = failure.as_ref().is_none_or(|problem| problem.kind != ProblemKind::Invalid);
        if !is_own && may_load {
            self.has_unread_code = true;
        }

        let failure = if is_own && mode == Mode::Classic { Some(not_a_module()) } else { failure };
        graph.add_unread(href, failure);
    }

    fn add_code(&mut self, code: &str, url: &Url, mode: Mode, graph: &mut Graph) {
        let (imports, rest) = split_imports(code);
        let own_features = Feature::provided_by(file_name(url.path()), code);
        let needs_module_mode =
            imports.iter().any(|import| import.is_static) || (own_features.is_some() && code.contains("import.meta"));
        if mode == Mode::Classic && needs_module_mode {
            graph.failure = Some(not_a_module());
        }

        let other_code_count = self.other_code.len();
        for import in imports {
            if import.is_static {
                self.add_import(import.specifier, url, graph);
            } else {
                let mut separate_graph = graph.fork();
                self.add_import(import.specifier, url, &mut separate_graph);
                self.graphs.push(separate_graph);
            }
        }

        let Some(features) = own_features else {
            self.other_code.push((url.clone(), rest.to_owned()));
            return;
        };
        // The imports of monscope's scripts are monscope's too.
        self.other_code.truncate(other_code_count);
        graph.has_own_script = true;
        for feature in features {
            graph.features.push((feature, self.check_files(feature, code, url)));
        }
    }

    fn add_import(&mut self, specifier: &str, importer: &Url, graph: &mut Graph) {
        let mapped = self.import_map.lookup(specifier, importer);
        let (href, base) = match &mapped {
            Some(href) => (href.as_str(), self.resolver.base()),
            None => (specifier, importer),
        };

        // A scope or a bundler can resolve the name to any script.
        if self.import_map.has_scopes {
            self.has_unread_code = true;
            graph.add_unread(href, None);
        } else if is_bare(href) {
            self.has_unread_code = true;
            graph.add_unread(href, Some(bare_import(href)));
        } else {
            self.add_file(href, base, Mode::Module, graph);
        }
    }

    fn check_files(&self, feature: Feature, code: &str, script: &Url) -> Status {
        for name in feature.files() {
            // Only the script itself proves that it needs the file.
            let is_used = code.contains(&format!("\"{name}\"")) || code.contains(&format!("\"./{name}\""));
            if !is_used {
                continue;
            }

            match self.resolver.find_asset(name, script) {
                Asset::Missing(problem) => return Status::Failed(problem),
                Asset::File { url, .. } if name.ends_with(".wasm") && self.is_stub(&url) => {
                    let problem = Problem::new(ProblemKind::Warning, format!("`{name}` is incomplete"));
                    return Status::Failed(problem.help("if it is a Git LFS pointer, publish the file itself"));
                }
                _ => {}
            }
        }
        Status::Loaded
    }

    fn is_stub(&self, wasm: &Url) -> bool {
        self.resolver.asset_size(wasm).is_some_and(|size| size < MIN_WASM_BYTES)
    }

    /// Whether a block may be meant to stay text, because the page loads monscope for something else.
    fn may_be_listing(&self, figure: &Figure, lacking: Feature, has_working_figure: bool) -> bool {
        let is_requested = |feature| self.statuses(feature).next().is_some();
        if !lacking.is_for_blocks() || is_requested(lacking) || figure.attribute("id").is_some() {
            return false;
        }

        let is_unrelated =
            !figure.is_mon_figure() && !is_requested(Feature::FigureBlocks) && !is_requested(Feature::Scope);
        has_working_figure || is_unrelated
    }

    fn has_unproven_failure(&self, feature: Feature) -> bool {
        self.statuses(feature)
            .any(|(_, status)| matches!(status, Status::Failed(problem) if problem.kind == ProblemKind::Warning))
    }

    fn statuses(&self, feature: Feature) -> impl Iterator<Item = (u64, Status)> {
        self.graphs.iter().flat_map(move |graph| graph.statuses(feature).map(|status| (graph.line, status)))
    }

    /// Returns the best result of all scripts.
    fn availability(&self, feature: Feature) -> Availability {
        let Some(own_graph) = self.graphs.iter().find(|graph| graph.has_own_script) else {
            return Availability::UNKNOWN;
        };

        let best = self.statuses(feature).min_by_key(|(_, status)| status.severity());
        let (line, mut problem) = match best {
            Some((line, Status::Failed(problem))) => (line, problem),
            Some((line, status)) => return Availability { status, line: Some(line) },
            None if self.other_code_may_provide(feature) => return Availability::UNKNOWN,
            None => {
                let (task, advice) = feature.description();
                (own_graph.line, invalid(&format!("the page's monscope scripts do not {task}"), advice))
            }
        };

        if self.has_unread_code || self.other_code_may_provide(feature) {
            problem.kind = ProblemKind::Warning;
        }
        Availability { status: Status::Failed(problem), line: Some(line) }
    }

    /// Searches the other scripts, and every script that one of their strings names.
    fn other_code_may_provide(&self, feature: Feature) -> bool {
        let mut search = CodeSearch { pending: self.other_code.clone(), visited: BTreeSet::new() };
        while let Some((url, code)) = search.pending.pop() {
            // webpack and RequireJS compute the names of their files.
            if feature.appears_in(&code) || code.contains("webpackChunk") || code.contains("data-main") {
                return true;
            }

            for string in code.split(QUOTES).filter(|string| !string.contains(char::is_whitespace)) {
                let mapped = self.import_map.lookup(string, &url);
                let href = mapped.as_deref().unwrap_or(string);
                let is_script = mapped.is_some() || is_script_url(href);
                let may_be_url_prefix = href.ends_with(['/', '-']);
                if (is_script || may_be_url_prefix) && Feature::suggested_by(href).contains(&feature) {
                    return true;
                }

                if is_script {
                    let may_be_elsewhere = self.queue_script(href, &url, &mut search);
                    // Themes name optional libraries on other hosts, but do not import them.
                    if may_be_elsewhere && has_dynamic_import(&code, string) {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Adds the script at `href` to the search, whether it is relative to the script that names it or to the page.
    /// Returns whether it may be outside the site's files.
    fn queue_script(&self, href: &str, named_in: &Url, search: &mut CodeSearch) -> bool {
        let mut may_be_elsewhere = false;
        for base in [named_in, self.resolver.base()] {
            match self.resolver.find_asset(href, base) {
                Asset::File { url, .. } => {
                    let is_new = search.visited.insert(url.clone());
                    if is_new && let Some(code) = self.resolver.read_asset(&url) {
                        search.pending.push((url, code));
                    }
                }
                Asset::Unknown => may_be_elsewhere = true,
                Asset::Missing(_) => {}
            }
        }
        may_be_elsewhere
    }
}

/// Returns `None` for a `type` that browsers do not run. Any type that ends in `script` is taken to be JavaScript.
fn mode_of_type(script_type: &str) -> Option<Mode> {
    if script_type == "module" {
        Some(Mode::Module)
    } else if script_type.is_empty() || script_type.ends_with("script") {
        Some(Mode::Classic)
    } else {
        None
    }
}

/// Notebooks load monscope in an event handler, and frameworks name their scripts in attributes.
fn is_code_attribute(tag: &str, name: &str, value: &str) -> bool {
    let is_event_handler = name.starts_with("on");
    let is_standard_url = name == "href" || (tag == "script" && name == "src");
    is_event_handler || (!is_standard_url && is_script_url(value))
}

fn has_dynamic_import(code: &str, specifier: &str) -> bool {
    QUOTES.iter().any(|quote| code.contains(&format!("import({quote}{specifier}")))
}

fn is_script_url(href: &str) -> bool {
    file_name(href) != OFFLINE_LOADER && [".js", ".mjs"].iter().any(|extension| file_name(href).ends_with(extension))
}
