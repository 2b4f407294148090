//! Reads the imports at the top of a script, and resolves them with the page's import maps.

use serde_json::Value;
use url::Url;

pub(super) const QUOTES: [char; 3] = ['"', '\'', '`'];

pub(crate) struct Import<'a> {
    pub(crate) specifier: &'a str,
    /// False for `import()`, which also works outside modules, and whose failure does not affect the other imports.
    pub(crate) is_static: bool,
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

/// Reads an `import`, an `export … from` or an `import()` at the start of `code`. Also returns the code after it.
fn read_import(code: &str) -> Option<(Import<'_>, &str)> {
    let after_keyword = code.strip_prefix("import").or_else(|| code.strip_prefix("export"))?;
    let (clause, after_quote) = after_keyword.split_once(QUOTES)?;
    let (specifier, rest) = after_quote.split_once(QUOTES)?;
    // Template substitutions and escape sequences are not evaluated.
    if specifier.contains(['$', '\\']) {
        return None;
    }

    let clause = clause.trim();
    if clause == "(" {
        let rest = rest.trim_start().strip_prefix(')')?;
        return Some((Import { specifier, is_static: false }, rest));
    }

    // These characters show that the quote belongs to other code, or to a comment.
    let is_from_clause = clause.ends_with("from") && !clause.contains(['(', '=', '/']);
    if clause.is_empty() || is_from_clause { Some((Import { specifier, is_static: true }, rest)) } else { None }
}

/// The specifiers that the page maps, each with a URL that is relative to the page.
#[derive(Default)]
pub(super) struct ImportMap {
    entries: Vec<(String, String)>,
    /// Scopes are not evaluated, so any import may lead to another file.
    pub(crate) has_scopes: bool,
}

impl ImportMap {
    /// Like a browser, ignores invalid JSON.
    pub(crate) fn add(&mut self, json: &str, page: &Url) {
        let map: Value = serde_json::from_str(json).unwrap_or_default();
        if let Some(imports) = map["imports"].as_object() {
            for (key, href) in imports {
                if let Some(href) = href.as_str() {
                    self.entries.push((normalize(key, page), href.to_owned()));
                }
            }
        }
        self.has_scopes |= map["scopes"].as_object().is_some_and(|scopes| !scopes.is_empty());
    }

    /// Applies the longest key that equals the specifier, or that ends with `/` and is a prefix of it.
    pub(crate) fn lookup(&self, specifier: &str, importer: &Url) -> Option<String> {
        let specifier = normalize(specifier, importer);
        let matches = self.entries.iter().filter_map(|(key, href)| {
            let rest = specifier.strip_prefix(key)?;
            (rest.is_empty() || key.ends_with('/')).then_some((href, rest))
        });
        let (href, rest) = matches.min_by_key(|(_, rest)| rest.len())?;
        Some(format!("{href}{rest}"))
    }
}

/// Whether a specifier is a package name, which a browser cannot fetch.
pub(super) fn is_bare(specifier: &str) -> bool {
    let is_path = ["/", "./", "../"].iter().any(|start| specifier.starts_with(start));
    !is_path && Url::parse(specifier).is_err()
}

fn normalize(specifier: &str, base: &Url) -> String {
    match base.join(specifier) {
        Ok(url) if !is_bare(specifier) => url.into(),
        _ => specifier.to_owned(),
    }
}
