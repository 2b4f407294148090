//! The features that a figure needs, and the files of monscope that provide them.

use super::markup::Figure;
use super::urls::file_name;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Feature {
    FigureBlocks,
    ScopeBlocks,
    Figure,
    Scope,
}

impl Feature {
    pub(crate) const SCRIPTS: [&str; 4] =
        ["monscope-figure.js", "monscope-element.js", "monscope-blocks.js", "figure-blocks.js"];
    const ALL: [Self; 4] = [Self::FigureBlocks, Self::ScopeBlocks, Self::Figure, Self::Scope];

    pub(crate) fn needed_by(figure: &Figure) -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|feature| feature.tag() == figure.tag).filter(|feature| match feature {
            Self::FigureBlocks | Self::ScopeBlocks => figure.is_block(),
            Self::Figure | Self::Scope => true,
        })
    }

    /// The features that a URL or package name suggests, for a script that cannot be read.
    pub(crate) fn suggested_by(href: &str) -> &'static [Self] {
        match file_name(href) {
            "monscope-figure.js" => &[Self::Figure],
            "figure-blocks.js" => &[Self::FigureBlocks, Self::Figure],
            "monscope-element.js" => &[Self::Scope],
            _ if ["monscope", "mon-figure", "mon-scope"].iter().any(|word| href.contains(word)) => &Self::ALL,
            _ => &[],
        }
    }

    /// The features of a script without its imports, or `None` if it is not monscope's. The name is not enough, because
    /// `monscope-blocks.js` differs in a folder written with `--figures`.
    pub(crate) fn provided_by(name: &str, code: &str) -> Option<Vec<Self>> {
        let converts_blocks = match name {
            "monscope-figure.js" | "monscope-element.js" => false,
            "monscope-blocks.js" | "figure-blocks.js" => true,
            "monscope.js" if code.contains("\"./monscope-page.js\"") => return Some(Vec::new()),
            _ => return None,
        };

        let features: Vec<Self> = Self::ALL
            .into_iter()
            .filter(|feature| feature.is_for_blocks() == converts_blocks && code.contains(&feature.signature()))
            .collect();
        (!features.is_empty()).then_some(features)
    }

    /// The text that shows that one of monscope's scripts provides the feature.
    fn signature(self) -> String {
        let tag = self.tag();
        if self.is_for_blocks() { format!("\"{tag}\"") } else { format!("define(\"{tag}\"") }
    }

    /// Whether another script appears to implement the feature, as a bundle does.
    pub(crate) fn appears_in(self, code: &str) -> bool {
        let calls: &[_] = if self.is_for_blocks() {
            &["createElement", "innerHTML", "outerHTML"]
        } else {
            &["customElements.define"]
        };
        code.contains(self.tag()) && calls.iter().any(|call| code.contains(call))
    }

    /// The files next to the script without which an element cannot start.
    pub(crate) const fn files(self) -> &'static [&'static str] {
        match self {
            Self::Figure => &[
                "monscope-figure-app_bg.wasm",
                "monscope-figure-app.js",
                "figure.sheet.txt",
                "cluster.js",
                "painter.js",
                "site.js",
            ],
            Self::Scope => &[
                "monscope-page_bg.wasm",
                "monscope-page.js",
                "monscope.sheet.txt",
                "tools.sheet.txt",
                "cluster.js",
                "apart.js",
            ],
            Self::FigureBlocks | Self::ScopeBlocks => &[],
        }
    }

    /// What a script does to provide the feature, and which script does it.
    pub(crate) const fn description(self) -> (&'static str, &'static str) {
        match self {
            Self::Figure => ("define <mon-figure>", "load `monscope-figure.js`"),
            Self::FigureBlocks => ("convert `mon-figure` blocks", "load `monscope-blocks.js`"),
            Self::Scope => {
                ("define <mon-scope>", "load `monscope-element.js`, from `monscope embed` without `--figures`")
            }
            Self::ScopeBlocks => {
                ("convert `monscope` blocks", "load `monscope-blocks.js`, from `monscope embed` without `--figures`")
            }
        }
    }

    pub(crate) const fn is_for_blocks(self) -> bool {
        matches!(self, Self::FigureBlocks | Self::ScopeBlocks)
    }

    const fn tag(self) -> &'static str {
        if matches!(self, Self::Scope | Self::ScopeBlocks) { "mon-scope" } else { "mon-figure" }
    }
}
