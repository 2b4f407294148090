//! The connection scores in the Inspect panel.

use monscope_core::text::{Lang, Phrase};
use monscope_core::view::inspect::{Cell, Scores};
use yew::prelude::*;

use super::inspect::{MAX_LABELED_MONITORS, section};

fn format_score(ten_thousandths: u32) -> String {
    format!("{}.{:04}", ten_thousandths / 10_000, ten_thousandths % 10_000)
}

/// Renders the connectivity scores, with a row for each reporting monitor and a column for each peer.
pub(super) fn heat_map(scores: &Scores, lang: Lang) -> Html {
    let has_labels = scores.ranks.len() <= MAX_LABELED_MONITORS;
    let column_headings = scores.ranks.iter().map(|rank| html! { <th scope="col">{ rank.0 }</th> });
    let render_row = |(from, cells): (usize, &Vec<Option<Cell>>)| {
        let cells = cells.iter().enumerate().map(|(to, cell)| score_cell(from, to, *cell, has_labels, lang));
        html! { <tr><th scope="row">{ scores.ranks[from].0 }</th>{ for cells }</tr> }
    };

    let table = html! {
        <table class={classes!("heat", (!has_labels).then_some("dense"))}>
            <thead><tr><td></td>{ for column_headings }</tr></thead>
            <tbody>
                { for scores.cells.iter().enumerate().map(render_row) }
                { total_row(lang.text(Phrase::InspectTotal), &scores.live, has_labels) }
                if !scores.frozen.is_empty() {
                    { total_row(lang.text(Phrase::InspectFrozen), &scores.frozen, has_labels) }
                }
            </tbody>
        </table>
    };
    section(lang, Phrase::InspectScores, lang.text(Phrase::InspectScoresNote), table)
}

/// Renders the score that the monitor in row `from` reports for the peer in column `to`.
fn score_cell(from: usize, to: usize, cell: Option<Cell>, has_labels: bool, lang: Lang) -> Html {
    let Some(cell) = cell else {
        return html! { <td class="blank"></td> };
    };

    // Scores range from 0 to 1 but cluster near 1, so the shades are finer there.
    let shade_class = match cell.score {
        9_990.. => "h5",
        9_900.. => "h4",
        9_000.. => "h3",
        5_000.. => "h2",
        _ => "h1",
    };
    let class = if cell.alive { shade_class } else { "dead" };

    let score = format_score(cell.score.into());
    let phrase = if cell.alive { Phrase::InspectScore } else { Phrase::InspectScoreDead };
    let title = phrase.with("from", from as u64).with("to", to as u64).with("score", score.as_str()).text(lang);
    html! { <td {class} title={title.clone()} aria-label={title}>if has_labels { { score } }</td> }
}

fn total_row(heading: &'static str, totals: &[u32], has_labels: bool) -> Html {
    let render_total = |total: &u32| {
        let label = format_score(*total);
        if has_labels {
            html! { <td>{ label }</td> }
        } else {
            html! { <td title={label.clone()} aria-label={label}></td> }
        }
    };
    html! { <tr class="total"><th scope="row">{ heading }</th>{ for totals.iter().map(render_total) }</tr> }
}
