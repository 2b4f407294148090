//! The released form of [`ComparisonSummary`], in which the leader is text.

use crate::mon::Span;
use crate::player::Player;
use crate::text::Lang;
use crate::view::comparison::ComparisonSummary;

/// One run's row in the comparison table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: String,
    pub leader: String,
    pub elections: u32,
    pub blocked: Span,
}

/// The outcomes of both runs, and their most important difference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub sentence: String,
    pub rows: [Row; 2],
}

impl Difference {
    pub fn of(first: &Player, second: &Player, lang: Lang) -> Self {
        let ComparisonSummary { sentence, rows } = ComparisonSummary::new(first, second, lang);
        let rows = rows.map(|run| Row {
            leader: run.leader_text(lang),
            label: run.label,
            elections: run.elections,
            blocked: run.blocked,
        });
        Self { sentence, rows }
    }
}
