//! Reads the imports at the top of a script, and resolves them with the page's import maps.

use serde_json::Value;
use url::Url;

pub(super) const QUOTES: [char; 3] = ['"', '\'', '`'];

pub(super) struct Import<'a> {
    pub specifier: &'a str,
    /// False for `import()`, which also works outside modules, and whose failure does not affect the other imports.
    pub is_static: bool,
}

/// Splits a script into its leading imports and the other code. Later imports may be conditional, or part of a string.
pub(super) fn split_imports(mut code: &str) -> (Vec<Import<'_>>, &str) {
    let mut imports = Vec::new();
    loop {
        code = skip_comments(code);
        let Some((import, rest)) = read_import(code) else { return (imports, code) };
        imports.push(import);
        code = rest;
    }
}

fn skip_comments(mut code: &str) -> &str {
    loop {
        code = code.trim_start_matches(|c: char| c.is_whitespace() || matches!(c, ';' | '\u{feff}'));
        let end = match code.get(..2) {
            Some("//") => "\n",
            Some("/*") => "*/",
            _ => return code,
        };
        code = code[2..].split_once(end).map_or("", |(_, rest)| rest);
    }
}

fn read_import(code: &str) -> Option<(Import<'_>, &str)> {
    let (clause, rest) = code.strip_prefix("import").or_else(|| code.strip_prefix("export"))?.split_once(QUOTES)?;
    let (specifier, rest) = rest.split_once(QUOTES).filter(|(specifier, _)| !specifier.contains(['$', '\\']))?;
    let clause = clause.trim();
    if clause == "(" {
        return Some((Import { specifier, is_static: false }, rest.trim_start().strip_prefix(')')?));
    }
    let is_import = clause.is_empty() || (clause.ends_with("from") && !clause.contains(['(', '=', '/']));
    is_import.then_some((Import { specifier, is_static: true }, rest))
}

/// The specifiers that the page maps, each with a URL that is relative to the page.
#[derive(Default)]
pub(super) struct ImportMap {
    entries: Vec<(String, String)>,
    /// Scopes are not evaluated, so any import may lead to another file.
    pub has_scopes: bool,
}

impl ImportMap {
    /// Like a browser, ignores invalid JSON.
    pub fn add(&mut self, json: &str, page: &Url) {
        let map: Value = serde_json::from_str(json).unwrap_or_default();
        let entries = map["imports"].as_object().into_iter().flatten();
        self.entries.extend(entries.filter_map(|(key, href)| Some((normalize(key, page), href.as_str()?.to_owned()))));
        self.has_scopes |= map["scopes"].as_object().is_some_and(|scopes| !scopes.is_empty());
    }

    pub fn lookup(&self, specifier: &str, importer: &Url) -> Option<String> {
        let specifier = normalize(specifier, importer);
        let matches = self.entries.iter().filter_map(|(key, href)| {
            Some((href, specifier.strip_prefix(key).filter(|rest| rest.is_empty() || key.ends_with('/'))?))
        });
        matches.min_by_key(|(_, rest)| rest.len()).map(|(href, rest)| format!("{href}{rest}"))
    }
}

/// Whether a specifier is a package name, which a browser cannot fetch.
pub(super) fn is_bare(specifier: &str) -> bool {
    !["/", "./", "../"].iter().any(|start| specifier.starts_with(start)) && Url::parse(specifier).is_err()
}

fn normalize(specifier: &str, base: &Url) -> String {
    base.join(specifier).ok().filter(|_| !is_bare(specifier)).map_or_else(|| specifier.to_owned(), String::from)
}
