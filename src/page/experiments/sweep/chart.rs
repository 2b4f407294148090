//! The charts of a sweep: one histogram per variant, on a shared axis. Each bar is a button that opens a run.

use monscope_core::experiment::{Bin, Distribution, Tally};
use monscope_core::internal::{Strings, cut_off_runs, marked_quantiles};
use monscope_core::mon::{Span, Time};
use monscope_core::text::{Lang, Phrase, Said};
use monscope_core::view::histogram::HistogramAxis;
use yew::prelude::*;

use crate::page::experiments::form::{format_count, format_seconds};
use crate::page::widgets::{arrow_key_target, focus};

const MAX_BINS: u64 = 30;
const MAX_TICKS: u64 = 8;
/// The minimum height of a bar, which keeps rare outcomes visible.
const MIN_BAR_PERCENT: u64 = 7;

/// The per-run quantity that a histogram shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Measure {
    BlockedTime,
    ElectionCount,
}

impl Measure {
    const fn title(self) -> Phrase {
        match self {
            Self::BlockedTime => Phrase::SweepChartBlocked,
            Self::ElectionCount => Phrase::SweepChartElections,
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

    fn describe_bin(self, from: u64, width: u64) -> Said {
        let range = |to| Phrase::SweepBarRange.with("from", self.format(from)).with("to", self.format(to));
        match self {
            Self::BlockedTime => Phrase::SweepBarBlocked.with("range", range(from + width)),
            Self::ElectionCount if width == 1 => Phrase::SweepBarElections.with("range", from),
            Self::ElectionCount => Phrase::SweepBarElections.with("range", range(from + width - 1)),
        }
    }
}

/// Renders the histograms. Clicking a bar calls `open_run` with the indices of its variant and of one of its runs.
pub fn view(measure: Measure, series: &[(String, &Tally)], open_run: &Callback<(usize, u32)>, lang: Lang) -> Html {
    let distributions = || series.iter().map(|(_, tally)| measure.distribution(tally));
    let axis = HistogramAxis::fitting(distributions(), MAX_BINS);
    let histograms: Vec<Vec<Bin>> = distributions().map(|it| it.histogram(axis.bin_width)).collect();
    let bin_starts = || (0..axis.bins).map(|index| index * axis.bin_width);
    let title = lang.say(measure.title());

    let render_histogram = |(variant_index, bins): (usize, &Vec<Bin>)| {
        let (label, tally) = &series[variant_index];
        // Scale each histogram separately: on a shared scale, one tall peak would flatten the other histograms.
        let max_bin_count = bins.iter().map(|bin| bin.count).max().unwrap_or(1);
        let quantiles = marked_quantiles(measure.distribution(tally), |value| measure.describe_median(value, lang));
        let caption =
            quantiles.map(|[_, median, ..]| Phrase::SweepChartRow.with("variant", label).with("median", median));
        let render_bar = |from: u64| {
            let Some(&Bin { count: runs, run, .. }) = bins.iter().find(|bin| bin.from == from) else {
                return html! { <span key={from} /> };
            };
            let cut_off_count = cut_off_runs(measure.distribution(tally), from..from + axis.bin_width);
            let mut range_text = measure.describe_bin(from, axis.bin_width);
            if cut_off_count > 0 {
                range_text = Strings::SweepBarCutOff.with("value", range_text).with("n", format_count(cut_off_count));
            }
            let bar_label = Phrase::SweepBar.with("variant", label).with("value", range_text);
            let bar_label =
                bar_label.with("count", format_count(runs)).with("runs", format_count(tally.runs)).text(lang);
            let height_percent = (u64::from(runs) * 100 / u64::from(max_bin_count)).max(MIN_BAR_PERCENT);
            let cut_off_percent = (height_percent * u64::from(cut_off_count) / u64::from(runs)).max(MIN_BAR_PERCENT);
            let top = format!("{}%", 100 - height_percent);
            html! {
                <button key={from} type="button" class="bin" aria-label={bar_label.clone()} title={bar_label}
                    tabindex={if from == bins[0].from { "0" } else { "-1" }}
                    onclick={open_run.reform(move |_| (variant_index, run))}>
                    <svg aria-hidden="true">
                        <rect y={top.clone()} width="100%" height={format!("{height_percent}%")} />
                        if cut_off_count > 0 {
                            <rect class="cut-off" x="5%" y={top} width="90%" height={format!("{cut_off_percent}%")} />
                        }
                    </svg>
                </button>
            }
        };
        html! {
            <>
                <p aria-hidden="true">{ caption.map_or_else(|| label.clone(), |caption| caption.text(lang)) }</p>
                <div class="row" role="toolbar" onkeydown={Callback::from(|event| focus(arrow_key_target(&event)))}
                    aria-label={Phrase::SweepChartName.with("variant", label).with("measure", title).text(lang)}>
                    { for bin_starts().map(render_bar) }
                </div>
            </>
        }
    };
    let ticks: Vec<u64> = axis.ticks(MAX_TICKS).collect();
    let render_tick = |from: u64| html! { <span>if ticks.contains(&from) { <i>{ measure.format(from) }</i> }</span> };
    // Center the axis labels if each bar represents a single value. Otherwise, align them with the bars' left edges.
    let is_discrete = measure == Measure::ElectionCount && axis.bin_width == 1;
    html! {
        <div class="histograms">
            <h3>{ title }</h3>
            <>{ for histograms.iter().enumerate().map(render_histogram) }</>
            <div class={classes!("bin-labels", is_discrete.then_some("discrete"))} aria-hidden="true">
                { for bin_starts().map(render_tick) }
            </div>
        </div>
    }
}
