//! Renders styled text, message icons, and the icons for observed, inferred and unknown facts as yew nodes.

use monscope_core::text::{Line, Role, Run};
use monscope_view::draw::glyph::{Glyph, Paint};
use monscope_view::panels::why::Head;
use monscope_view::stage::provenance::EvidenceLevel;
use yew::prelude::*;

pub(crate) fn line(line: &Line) -> Html {
    let render_run = |run: &Run| match run.role {
        Role::Plain => html! { { run.text.clone() } },
        Role::Strong => html! { <b>{ run.text.clone() }</b> },
        Role::Dim => html! { <span class="dim">{ run.text.clone() }</span> },
        Role::Tone(tone) => {
            html! { <span class={["c-", tone.name()].concat()}>{ run.text.clone() }</span> }
        }
    };
    line.0.iter().map(render_run).collect()
}

/// Renders a message's icon. It is hidden from screen readers, so it needs a label beside it.
pub(crate) fn glyph(glyph: Glyph, size: &'static str) -> Html {
    let class = match glyph.paint {
        Paint::Fill => "f",
        Paint::Hollow => "s2",
        Paint::Bold => "s3",
    };
    html! {
        <svg class={classes!("ig", ["m-", glyph.hue].concat())} width={size} height={size} viewBox="-10 -10 20 20"
            aria-hidden="true"><path {class} d={glyph.path} /></svg>
    }
}

/// Renders an event's headline, with the icon of its message.
pub(crate) fn headline(heading: &Head) -> Html {
    html! {
        <>
            { &heading.before }
            if let Some((icon, label)) = &heading.message {
                { glyph(*icon, "16") }
                <span class={["k-", icon.hue].concat()}>{ label }</span>
            }
            { &heading.after }
        </>
    }
}

/// Renders the icon for observed, inferred or unknown. Without a `label` it is hidden from screen readers, so adjacent
/// text must give its meaning.
pub(crate) fn provenance_mark(provenance: EvidenceLevel, label: Option<&'static str>) -> Html {
    let class = match provenance {
        EvidenceLevel::Observed => "observed",
        EvidenceLevel::Inferred => "inferred",
        EvidenceLevel::Unknown => "unknown",
    };
    html! {
        <span class={classes!("known-mark", class)} role={label.map(|_| "img")} aria-label={label} title={label}
            aria-hidden={label.is_none().then_some("true")}></span>
    }
}
