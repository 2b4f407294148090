//! The charts of a sweep: one histogram per variant, on a shared axis. Each bar is a button that opens a run.

use monscope_core::experiment::{Bin, Distribution, Tally};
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
pub enum Metric {
    BlockedTime,
    ElectionCount,
}

impl Metric {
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

    fn describe_bin(self, bin_start: u64, bin_width: u64) -> Said {
        let format_range_to =
            |to| Phrase::SweepBarRange.with("from", self.format(bin_start)).with("to", self.format(to));
        match self {
            Self::BlockedTime => Phrase::SweepBarBlocked.with("range", format_range_to(bin_start + bin_width)),
            Self::ElectionCount if bin_width == 1 => Phrase::SweepBarElections.with("range", bin_start),
            Self::ElectionCount => Phrase::SweepBarElections.with("range", format_range_to(bin_start + bin_width - 1)),
        }
    }
}

/// Renders the histograms. Clicking a bar calls `open_run` with the indices of its variant and of one of its runs.
pub fn view(metric: Metric, series: &[(String, &Tally)], open_run: &Callback<(usize, u32)>, lang: Lang) -> Html {
    let distributions = || series.iter().map(|(_, tally)| metric.distribution(tally));
    let axis = HistogramAxis::fitting(distributions(), MAX_BINS);
    let histograms: Vec<Vec<Bin>> =
        distributions().map(|distribution| distribution.histogram(axis.bin_width)).collect();
    let bin_starts = || (0..axis.bins).map(|index| index * axis.bin_width);
    let title = lang.say(metric.title());

    let render_histogram = |(variant_index, bins): (usize, &Vec<Bin>)| {
        let (label, tally) = &series[variant_index];
        // Scale each histogram separately: on a shared scale, one tall peak would flatten the other histograms.
        let max_bin_count = bins.iter().map(|bin| bin.count).max().unwrap_or(1);
        let quantiles = metric.distribution(tally).format_quantiles(|value| metric.describe_median(value, lang));
        let caption =
            quantiles.map(|[_, median, ..]| Phrase::SweepChartRow.with("variant", label).with("median", median));
        let render_bar = |bin_start: u64| {
            let Some(&Bin { count: run_count, run, .. }) = bins.iter().find(|bin| bin.from == bin_start) else {
                return html! { <span key={bin_start} /> };
            };
            let cut_off_count = metric.distribution(tally).count_cut_off_runs(bin_start..bin_start + axis.bin_width);
            let mut range_text = metric.describe_bin(bin_start, axis.bin_width);
            if cut_off_count > 0 {
                range_text = Phrase::SweepBarCutOff.with("value", range_text).with("n", format_count(cut_off_count));
            }
            let bar_label = Phrase::SweepBar.with("variant", label).with("value", range_text);
            let bar_label =
                bar_label.with("count", format_count(run_count)).with("runs", format_count(tally.runs)).text(lang);
            let height_percent = (u64::from(run_count) * 100 / u64::from(max_bin_count)).max(MIN_BAR_PERCENT);
            let cut_off_percent =
                (height_percent * u64::from(cut_off_count) / u64::from(run_count)).max(MIN_BAR_PERCENT);
            let bar_top = format!("{}%", 100 - height_percent);
            html! {
                <button key={bin_start} type="button" class="bin" aria-label={bar_label.clone()} title={bar_label}
                    tabindex={if bin_start == bins[0].from { "0" } else { "-1" }}
                    onclick={open_run.reform(move |_| (variant_index, run))}>
                    <svg aria-hidden="true">
                        <rect y={bar_top.clone()} width="100%" height={format!("{height_percent}%")} />
                        if cut_off_count > 0 {
                            <rect class="cut-off" x="5%" y={bar_top} width="90%"
                                height={format!("{cut_off_percent}%")} />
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
    let render_tick = |from: u64| html! { <span>if ticks.contains(&from) { <i>{ metric.format(from) }</i> }</span> };
    // Center the axis labels if each bar represents a single value. Otherwise, align them with the bars' left edges.
    let is_discrete = metric == Metric::ElectionCount && axis.bin_width == 1;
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
