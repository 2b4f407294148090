//! The charts of a sweep: one histogram per variant, on a shared axis. Each bar is a button that opens a run.

use monscope_core::experiment::{Bin, Distribution, Tally};
use monscope_core::mon::{Span, Time};
use monscope_core::text::{Lang, LocalizedText, Phrase};
use monscope_view::panels::histogram::HistogramAxis;
use yew::prelude::*;

use crate::browser::host::focus;
use crate::experiments::form::{format_count, format_seconds};
use crate::phrase;
use crate::widgets::arrow_key_target;

const MAX_BINS: u64 = 30;
const MAX_TICKS: u64 = 8;
/// The minimum height of a bar, which keeps rare outcomes visible.
const MIN_BAR_PERCENT: u64 = 7;

/// The per-run quantity that a histogram shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Metric {
    BlockedTime,
    ElectionCount,
}

impl Metric {
    const fn title(self) -> Phrase {
        match self {
            Self::BlockedTime => phrase::SweepChartBlocked,
            Self::ElectionCount => phrase::SweepChartElections,
        }
    }

    const fn distribution(self, tally: &Tally) -> &Distribution {
        match self {
            Self::BlockedTime => &tally.unwritable_ms,
            Self::ElectionCount => &tally.elections,
        }
    }

    fn format(self, value: u64) -> String {
        match self {
            Self::BlockedTime => format_seconds(Time::from_ms(value)),
            Self::ElectionCount => value.to_string(),
        }
    }

    fn describe_median(self, value: u64, lang: Lang) -> String {
        match self {
            Self::BlockedTime => lang.span_left(Span::from_ms(value)),
            Self::ElectionCount => value.to_string(),
        }
    }

    fn describe_bin(self, bin_start: u64, bin_width: u64) -> LocalizedText {
        let format_range_to =
            |to| phrase::SweepBarRange.with("from", self.format(bin_start)).with("to", self.format(to));
        match self {
            Self::BlockedTime => phrase::SweepBarBlocked.with("range", format_range_to(bin_start + bin_width)),
            Self::ElectionCount if bin_width == 1 => phrase::SweepBarElections.with("range", bin_start),
            // Counts are whole numbers, so the range ends one before the start of the next bin.
            Self::ElectionCount => phrase::SweepBarElections.with("range", format_range_to(bin_start + bin_width - 1)),
        }
    }
}

/// Renders the histograms. Clicking a bar calls `open_run` with the indices of its variant and of one of its runs.
pub(super) fn view(metric: Metric, series: &[(String, &Tally)], open_run: &Callback<(usize, u32)>, lang: Lang) -> Html {
    let distributions = series.iter().map(|(_, tally)| metric.distribution(tally));
    let axis = HistogramAxis::fitting(distributions, MAX_BINS);
    let histograms = series.iter().enumerate().map(|(variant_index, (label, tally))| {
        Histogram { metric, axis: &axis, variant_index, label, tally, open_run, lang }.view()
    });

    let ticks: Vec<u64> = axis.ticks(MAX_TICKS).collect();
    let render_tick = |from: u64| html! { <span>if ticks.contains(&from) { <i>{ metric.format(from) }</i> }</span> };
    // Center the axis labels if each bar represents a single value. Otherwise, align them with the bars' left edges.
    let is_discrete = metric == Metric::ElectionCount && axis.bin_width == 1;

    html! {
        <div class="histograms">
            <h3>{ lang.text(metric.title()) }</h3>
            <>{ for histograms }</>
            <div class={classes!("bin-labels", is_discrete.then_some("discrete"))} aria-hidden="true">
                { for bin_starts(&axis).map(render_tick) }
            </div>
        </div>
    }
}

fn bin_starts(axis: &HistogramAxis) -> impl Iterator<Item = u64> {
    (0..axis.bins).map(|index| index * axis.bin_width)
}

/// The histogram of one variant.
struct Histogram<'a> {
    metric: Metric,
    axis: &'a HistogramAxis,
    variant_index: usize,
    label: &'a String,
    tally: &'a Tally,
    open_run: &'a Callback<(usize, u32)>,
    lang: Lang,
}

impl Histogram<'_> {
    fn distribution(&self) -> &Distribution {
        self.metric.distribution(self.tally)
    }

    fn view(&self) -> Html {
        let bins = self.distribution().histogram(self.axis.bin_width);
        // Scale each histogram separately: on a shared scale, one tall peak would flatten the other histograms.
        let max_bin_count = bins.iter().map(|bin| bin.count).max().unwrap_or(1);
        let render_bar = |bin_start: u64| match bins.iter().find(|bin| bin.from == bin_start) {
            Some(bin) => {
                let is_first = bin_start == bins[0].from;
                self.bar(bin, max_bin_count, is_first)
            }
            None => html! { <span key={bin_start} /> },
        };
        let title = self.lang.text(self.metric.title());
        let name = phrase::SweepChartName.with("variant", self.label).with("measure", title).text(self.lang);

        html! {
            <>
                <p aria-hidden="true">{ self.caption() }</p>
                <div class="row" role="toolbar" onkeydown={Callback::from(|event| focus(arrow_key_target(&event)))}
                    aria-label={name}>
                    { for bin_starts(self.axis).map(render_bar) }
                </div>
            </>
        }
    }

    /// Returns the variant's label, with its median once it has runs.
    fn caption(&self) -> String {
        let quantiles = self.distribution().format_quantiles(|value| self.metric.describe_median(value, self.lang));
        let Some([_, median, ..]) = quantiles else { return self.label.clone() };
        phrase::SweepChartRow.with("variant", self.label).with("median", median).text(self.lang)
    }

    /// Renders a bin that has runs. Tab reaches only the first bar, and the arrow keys reach the others.
    fn bar(&self, bin: &Bin, max_bin_count: u32, is_first: bool) -> Html {
        let cut_off_count = self.distribution().count_cut_off_runs(bin.from..bin.from + self.axis.bin_width);
        let label = self.bar_label(bin, cut_off_count);

        let run_count = u64::from(bin.count);
        let height_percent = (run_count * 100 / u64::from(max_bin_count)).max(MIN_BAR_PERCENT);
        let cut_off_percent = (height_percent * u64::from(cut_off_count) / run_count).max(MIN_BAR_PERCENT);
        let bar_top = format!("{}%", 100 - height_percent);

        let run_to_open = (self.variant_index, bin.run);
        let onclick = self.open_run.reform(move |_| run_to_open);

        html! {
            <button key={bin.from} type="button" class="bin" aria-label={label.clone()} title={label}
                tabindex={if is_first { "0" } else { "-1" }} {onclick}>
                <svg aria-hidden="true">
                    <rect y={bar_top.clone()} width="100%" height={format!("{height_percent}%")} />
                    if cut_off_count > 0 {
                        <rect class="cut-off" x="5%" y={bar_top} width="90%" height={format!("{cut_off_percent}%")} />
                    }
                </svg>
            </button>
        }
    }

    fn bar_label(&self, bin: &Bin, cut_off_count: u32) -> String {
        let mut range_text = self.metric.describe_bin(bin.from, self.axis.bin_width);
        if cut_off_count > 0 {
            range_text = phrase::SweepBarCutOff.with("value", range_text).with("n", format_count(cut_off_count));
        }

        phrase::SweepBar
            .with("variant", self.label)
            .with("value", range_text)
            .with("count", format_count(bin.count))
            .with("runs", format_count(self.tally.runs))
            .text(self.lang)
    }
}
