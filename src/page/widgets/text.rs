//! Renders text with code spans in backticks, and the paragraphs and lists of the manual.

use monscope_core::text::Lang;
use monscope_view::learn::manual::{Block, Section};
use yew::prelude::*;

use crate::browser::fetch_text;
use crate::browser::scripts::asset_url;

/// Splits a text at its backticks, and marks the parts that are code. Unpaired backticks are ordinary text.
pub(crate) fn code_spans(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let is_balanced = text.matches('`').count().is_multiple_of(2);
    let parts = text.split(move |c| c == '`' && is_balanced);
    parts.enumerate().map(|(index, part)| (part, index % 2 == 1))
}

/// Renders `text`, with spans in backticks as `<code>` elements.
pub(crate) fn with_code(text: &str) -> Html {
    code_spans(text)
        .map(|(part, is_code)| {
            if is_code {
                html! { <code translate="no">{ part }</code> }
            } else {
                part.into()
            }
        })
        .collect()
}

pub(crate) fn render_blocks(blocks: &[Block]) -> Html {
    let render_block = |block: &Block| match block {
        Block::Paragraph(text) => html! { <p>{ with_code(text) }</p> },
        Block::List { is_numbered, items } => html! {
            <@{if *is_numbered { "ol" } else { "ul" }}>
                { for items.iter().map(|item| html! { <li>{ with_code(item) }</li> }) }
            </@>
        },
    };
    blocks.iter().map(render_block).collect()
}

/// Fetches the sections of `docs/CHAPTER.md`, which are not part of the page's initial download.
pub(crate) async fn load_chapter((chapter, lang): (&'static str, Lang)) -> Option<Vec<Section>> {
    let url = asset_url(&format!("sections.{}.txt", lang.tag()));
    let text = fetch_text(&url).await.ok()?;
    Section::parse_chapter(&text, chapter)
}
