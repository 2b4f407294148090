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

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Measure {
    Blocked,
    Elections,
}

impl Measure {
    const fn title(self) -> Phrase {
        match self {
            Self::Blocked => Phrase::SweepChartBlocked,
            Self::Elections => Phrase::SweepChartElections,
        }
    }

    const fn distribution(self, tally: &Tally) -> &Distribution {
        match self {
            Self::Blocked => &tally.unwritable_ms,
            Self::Elections => &tally.elections,
        }
    }

    fn format(self, value: u64) -> String {
        match self {
            Self::Blocked => format_seconds(Time::from_ms(value)),
            Self::Elections => value.to_string(),
        }
    }

    fn describe_median(self, value: u64, lang: Lang) -> String {
        match self {
            Self::Blocked => lang.span_left(Span::from_ms(value)),
            Self::Elections => value.to_string(),
        }
    }

    fn describe_bin(self, from: u64, width: u64) -> Said {
        let range = |to| Phrase::SweepBarRange.with("from", self.format(from)).with("to", self.format(to));
        match self {
            Self::Blocked => Phrase::SweepBarBlocked.with("range", range(from + width)),
            Self::Elections if width == 1 => Phrase::SweepBarElections.with("range", from),
            Self::Elections => Phrase::SweepBarElections.with("range", range(from + width - 1)),
        }
    }
}

/// Renders the histograms. Clicking a bar calls `open_run` with the indices of its variant and of one of its runs.
pub fn view(measure: Measure, series: &[(String, &Tally)], open: &Callback<(usize, u32)>, lang: Lang) -> Html {
    let distributions = || series.iter().map(|(_, tally)| measure.distribution(tally));
    let axis = HistogramAxis::fitting(distributions(), MAX_BINS);
    let histograms: Vec<Vec<Bin>> = distributions().map(|it| it.histogram(axis.bin_width)).collect();
    let starts = || (0..axis.bins).map(|index| index * axis.bin_width);
    let title = lang.say(measure.title());

    let histogram = |(variant, bins): (usize, &Vec<Bin>)| {
        let (label, tally) = &series[variant];
        // Scale each histogram separately: on a shared scale, one tall peak would flatten the other histograms.
        let tallest = bins.iter().map(|bin| bin.count).max().unwrap_or(1);
        let quantiles = marked_quantiles(measure.distribution(tally), |value| measure.describe_median(value, lang));
        let caption =
            quantiles.map(|[_, median, ..]| Phrase::SweepChartRow.with("variant", label).with("median", median));
        let bar = |from: u64| {
            let Some(&Bin { count: runs, run, .. }) = bins.iter().find(|bin| bin.from == from) else {
                return html! { <span key={from} /> };
            };
            let cut_off = cut_off_runs(measure.distribution(tally), from..from + axis.bin_width);
            let mut value = measure.describe_bin(from, axis.bin_width);
            if cut_off > 0 {
                value = Strings::SweepBarCutOff.with("value", value).with("n", format_count(cut_off));
            }
            let name = Phrase::SweepBar.with("variant", label).with("value", value);
            let name = name.with("count", format_count(runs)).with("runs", format_count(tally.runs)).text(lang);
            let percent = (u64::from(runs) * 100 / u64::from(tallest)).max(MIN_BAR_PERCENT);
            let cut_off_percent = (percent * u64::from(cut_off) / u64::from(runs)).max(MIN_BAR_PERCENT);
            let top = format!("{}%", 100 - percent);
            html! {
                <button key={from} type="button" class="bin" aria-label={name.clone()} title={name}
                    tabindex={if from == bins[0].from { "0" } else { "-1" }}
                    onclick={open.reform(move |_| (variant, run))}>
                    <svg aria-hidden="true">
                        <rect y={top.clone()} width="100%" height={format!("{percent}%")} />
                        if cut_off > 0 {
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
                    { for starts().map(bar) }
                </div>
            </>
        }
    };
    let ticks: Vec<u64> = axis.ticks(MAX_TICKS).collect();
    let tick = |from: u64| html! { <span>if ticks.contains(&from) { <i>{ measure.format(from) }</i> }</span> };
    // A label is centered below a bar that represents one value, and otherwise sits at the bar's left edge.
    let is_discrete = measure == Measure::Elections && axis.bin_width == 1;
    html! {
        <div class="histograms">
            <h3>{ title }</h3>
            <>{ for histograms.iter().enumerate().map(histogram) }</>
            <div class={classes!("bin-labels", is_discrete.then_some("discrete"))} aria-hidden="true">
                { for starts().map(tick) }
            </div>
        </div>
    }
}
