//! The connection scores in the Inspect panel.

use monscope_core::mon::Rank;
use monscope_core::text::Lang;
use monscope_view::panels::inspect::{Cell, Scores};
use yew::prelude::*;

use super::inspect::{MAX_LABELED_MONITORS, section};
use crate::phrase;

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
                if has_labels {
                    { for totals(scores, lang).into_iter().map(total_row) }
                }
            </tbody>
        </table>
    };
    let content = if has_labels {
        table
    } else {
        html! { <div class="score-tables">{ table }{ total_table(scores, lang) }</div> }
    };
    section(lang, phrase::InspectScores, lang.text(phrase::InspectScoresNote), content)
}

/// Returns the heading of each kind of total, and its value for each rank.
fn totals(scores: &Scores, lang: Lang) -> Vec<(&'static str, &[u32])> {
    let mut totals = vec![(lang.text(phrase::InspectTotal), scores.live.as_slice())];
    if !scores.frozen.is_empty() {
        totals.push((lang.text(phrase::InspectFrozen), scores.frozen.as_slice()));
    }
    totals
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
    let phrase = if cell.alive { phrase::InspectScore } else { phrase::InspectScoreDead };
    let title = phrase.with("from", from as u64).with("to", to as u64).with("score", score.as_str()).text(lang);
    html! { <td {class} title={title.clone()} aria-label={title}>if has_labels { { score } }</td> }
}

fn total_cell(total: u32) -> Html {
    html! { <td>{ format_score(total) }</td> }
}

fn total_row((heading, totals): (&'static str, &[u32])) -> Html {
    html! { <tr class="total"><th scope="row">{ heading }</th>{ for totals.iter().copied().map(total_cell) }</tr> }
}

/// Renders the totals with a row for each rank, for a heat map whose columns are too narrow for numbers.
fn total_table(scores: &Scores, lang: Lang) -> Html {
    let totals = totals(scores, lang);
    let column_headings = totals.iter().map(|(heading, _)| html! { <th scope="col">{ *heading }</th> });
    let render_row = |(index, rank): (usize, &Rank)| {
        let cells = totals.iter().map(|(_, values)| total_cell(values[index]));
        html! { <tr class="total"><th scope="row">{ rank.0 }</th>{ for cells }</tr> }
    };

    html! {
        <table class="heat">
            <thead><tr><th scope="col">{ lang.text(phrase::InspectScoreRank) }</th>{ for column_headings }</tr></thead>
            <tbody>{ for scores.ranks.iter().enumerate().map(render_row) }</tbody>
        </table>
    }
}
