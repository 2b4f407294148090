//! The headline above the stage: which monitor leads, or how long there has been no leader.

use monscope_core::text::Lang;
use monscope_core::text::glossary::Term;
use monscope_core::view::note;
use monscope_core::view::verdict::Verdict;
use monscope_core::view::wording::Role;
use yew::prelude::*;

use super::svg::line;
use crate::page::state::{PageHandle, RunHandle, UpdateRate, use_page, use_run_at};
use crate::page::widgets::translatable;

/// Renders the headline, followed by the story's current note if `has_notes` is set.
pub(crate) fn view_with_note(page: &PageHandle, has_notes: bool) -> Html {
    html! {
        <div class="verdict" part="verdict">
            { rules_notice(&page.run, page.lang) }
            <Headline />
            if has_notes {
                { render_note(page) }
            }
        </div>
    }
}

/// Renders the notice that an election rule is off, if one is.
pub(crate) fn rules_notice(run: &RunHandle, lang: Lang) -> Option<Html> {
    if run.is_recorded() {
        return None;
    }
    let notice = run.with_player(|player| player.scenario().rules_off_notice())?;
    Some(html! { <div class="rules-off">{ line(&notice.line(lang)) }</div> })
}

#[component]
fn Headline() -> Html {
    let page = use_page();
    let lang = page.lang;
    let verdict = use_run_at(UpdateRate::ClusterRedraw, &page.run.clone(), move |_| current(&page));

    let headline = verdict.headline.text();
    let is_unstyled = verdict.headline.0.iter().all(|run| run.role == Role::Plain);
    // Definitions go in an attribute, so that screen readers do not read them as part of the headline.
    let term_span = |word: &str| {
        let meaning = Term::of(word).map(|term| term.definition(lang));
        html! { <><span data-meaning={meaning}>{ word.to_owned() }</span>{ " " }</> }
    };

    html! {
        <>
            <h1>
                if is_unstyled { { for headline.split(' ').map(term_span) } } else { { line(&verdict.headline) } }
                { line(&verdict.count) }
            </h1>
            <p>{ line(&verdict.line) }</p>
            if !verdict.since.is_empty() {
                <p class="since">{ line(&verdict.since) }</p>
            }
        </>
    }
}

/// Renders the current note, in a box sized for the scenario's longest note.
pub(super) fn render_note(page: &PageHandle) -> Html {
    let longest_note = page.run.with_player(|player| {
        let scenario = player.scenario();
        let notes = (0..scenario.notes.len()).map(|index| scenario.note_in(index, page.lang));
        notes.max_by_key(|text| text.len()).map(str::to_owned)
    });
    let current_note = super::prose::current_note(page).map(|text| line(&note::line(&text)));
    html! { <p class="note" data-longest={longest_note}>{ translatable(current_note.unwrap_or_default()) }</p> }
}

/// Returns the headline and its details for the current instant.
pub(crate) fn current(page: &PageHandle) -> Verdict {
    let scene = page.run.scene();
    page.run.with_source(|source| source.verdict(&scene, page.lang))
}
