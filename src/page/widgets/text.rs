//! Renders text with code spans in backticks, and the paragraphs and lists of the manual.

use monscope_core::view::case::Block;
use yew::prelude::*;

/// Splits a text at its backticks, and marks the parts that are code. Unpaired backticks are ordinary text.
pub fn code_spans(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let is_balanced = text.matches('`').count().is_multiple_of(2);
    text.split(move |c| c == '`' && is_balanced).zip([false, true].into_iter().cycle())
}

/// Renders `text`, with spans in backticks as `<code>` elements.
pub fn with_code(text: &str) -> Html {
    code_spans(text)
        .map(|(part, is_code)| {
            if is_code {
                html! { <code>{ part }</code> }
            } else {
                part.into()
            }
        })
        .collect()
}

pub fn render_blocks(blocks: &[Block]) -> Html {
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
