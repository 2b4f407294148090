//! Renders notes and explanations with inline monitor icons, commands and glossary tooltips.

use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::text::glossary::Term;
use monscope_view::stage::narration::{icon_state, state_class};
use monscope_view::stage::scene::Scene;
use monscope_view::wording::note::{Piece, pieces};
use web_sys::Element;
use yew::prelude::*;

use crate::browser::host::scroll_into_view;
use crate::browser::use_element;
use crate::phrase;
use crate::state::{PageHandle, use_page};
use crate::widgets::translatable;

/// Returns the scenario's note for the current time, if it applies to the run that is shown.
pub(crate) fn current_note(page: &PageHandle) -> Option<String> {
    let has_real_run_ended =
        page.for_second_run().is_none() && page.run.with_player(|player| player.scenario().has_real_run());
    if page.run.is_recorded() || has_real_run_ended || page.run.with_player(Player::is_note_outdated) {
        return None;
    }
    page.run.with_player(|player| player.note_in(page.lang).map(str::to_owned))
}

/// Renders a note or question. In a comparison, its monitor icons take both runs into account.
pub(crate) fn view(page: &PageHandle, text: &str) -> Html {
    render_with_icons(page, text, page.run.second().map(|second| second.scene()).as_deref())
}

/// Like [`view`], but the monitor icons show only the state in this handle's run.
pub(crate) fn view_for_run(page: &PageHandle, text: &str) -> Html {
    render_with_icons(page, text, None)
}

fn render_with_icons(page: &PageHandle, text: &str, second_scene: Option<&Scene>) -> Html {
    let scene = page.run.scene();
    let names: Vec<&str> = scene.monitors.iter().map(|mon| mon.name.as_str()).collect();
    let mut pieces = pieces(text, &names);
    let punctuation: Vec<_> = (0..pieces.len()).map(|index| take_punctuation(&mut pieces, index)).collect();

    let render_piece = |(piece, (prefix, suffix)): (Piece<'_>, (&str, &str))| match piece {
        Piece::Text(text) => html! { { text.to_owned() } },
        Piece::Code(text) => {
            html! { <span class="command-name" translate="no">{ prefix }<b>{ text }</b>{ suffix }</span> }
        }
        Piece::Mon(mon, text) => {
            let state = icon_state(mon, &scene, second_scene).map(state_class);
            let rank = scene.mon(mon).and_then(|mon| mon.rank).map(|rank| rank.0.to_string());
            html! {
                <span class={classes!("named", state)} translate="no">
                    <i aria-hidden="true" data-rank={rank}></i><b>{ text.to_owned() }</b></span>
            }
        }
        Piece::Term(term, word) => glossary_term(term, word),
    };
    translatable(pieces.into_iter().zip(punctuation).map(render_piece).collect::<Html>())
}

/// If the piece at `index` is a command, removes the adjacent punctuation from the neighboring pieces and returns it,
/// so that a line break cannot separate it from the command.
fn take_punctuation<'a>(pieces: &mut [Piece<'a>], index: usize) -> (&'a str, &'a str) {
    let (earlier_pieces, [Piece::Code(_), later_pieces @ ..]) = pieces.split_at_mut(index) else {
        return ("", "");
    };

    let mut prefix = "";
    if let Some(Piece::Text(text)) = earlier_pieces.last_mut() {
        let rest = text.trim_end_matches(|c| "(（“".contains(c));
        prefix = &text[rest.len()..];
        *text = rest;
    }

    let mut suffix = "";
    if let Some(Piece::Text(text)) = later_pieces.first_mut() {
        let rest = text.trim_start_matches(|c| ").,:;?”），。：；？、".contains(c));
        suffix = &text[..text.len() - rest.len()];
        *text = rest;
    }
    (prefix, suffix)
}

/// Renders a glossary term, which shows its definition on hover or focus.
fn glossary_term(term: &'static Term, word: &str) -> Html {
    html! { <GlossaryTerm key={word} {term} word={word.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct GlossaryTermProps {
    term: &'static Term,
    word: String,
}

#[component]
fn GlossaryTerm(GlossaryTermProps { term, word }: &GlossaryTermProps) -> Html {
    let page = &use_page();
    // The definition is rendered only on demand, so that it does not interfere with searching or copying the sentence.
    let open_term = use_state_eq(|| None::<&'static Term>);
    let tooltip = use_node_ref();
    // Scroll the tooltip into view, because it may extend past the bottom of a panel.
    use_element(&tooltip, *open_term, |tooltip: Element| scroll_into_view(&tooltip));

    let on_open = {
        let open_term = open_term.setter();
        let term = *term;
        Callback::from(move |()| open_term.set(Some(term)))
    };

    // Remove the definition once it has faded out. Otherwise it would keep extending its panel's scroll area.
    let on_hidden = {
        let open_term = open_term.setter();
        Callback::from(move |event: TransitionEvent| {
            let term_span = event.target_dyn_into::<Element>().and_then(|tooltip| tooltip.closest(".term").ok()?);
            if term_span.is_some_and(|span| span.matches(":hover, :focus-within") == Ok(false)) {
                open_term.set(None);
            }
        })
    };

    let example_button = gallery::find(term.scenario).map(|entry| {
        let open_example = page.callback(move |page, _: MouseEvent| page.open_built_in(entry));
        let title = page.lang.translate_built_in(entry.headline());
        html! {
            <button type="button" class="quiet" tabindex="-1" onclick={open_example}>
                { phrase::TermOpenStory.with("title", title).text(page.lang) }
            </button>
        }
    });
    let definition = term.definition(page.lang);

    html! {
        <span class="term" onmouseover={on_open.reform(|_| ())} onfocusin={on_open.reform(|_| ())}>
            // A `button` element would let a following comma wrap onto the next line.
            <span role="button" tabindex="0" aria-description={definition}>{ word.clone() }</span>
            if *open_term == Some(*term) {
                <span class="meaning" role="tooltip" aria-live="off" ref={tooltip} ontransitionend={on_hidden}>
                    <b>{ term.title(page.lang) }</b>{ " " }{ definition }{ " " }{ example_button }
                </span>
            }
        </span>
    }
}

/// Renders `text` with tooltips for the glossary terms.
pub(crate) fn with_terms(text: &str) -> Html {
    let render_piece = |piece: Piece<'_>| match piece {
        Piece::Term(term, word) => glossary_term(term, word),
        Piece::Text(text) | Piece::Code(text) | Piece::Mon(_, text) => {
            html! { { text.to_owned() } }
        }
    };
    translatable(pieces(text, &[]).into_iter().map(render_piece).collect::<Html>())
}
