//! The distributions of a sweep as an SVG file: one row of histograms for each variant.

use monscope_core::experiment::{Distribution, Tally, Variant};
use monscope_core::internal::escape_xml;
use monscope_core::mon::Time;
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::draw::text_width::text_width;
use monscope_core::view::histogram::HistogramAxis;

use super::{SweepResults, format_rounded_seconds};
use crate::{theme, values};

const WIDTH: f32 = 840.0;
const MARGIN: f32 = 20.0;
const TITLE_BASELINE: f32 = 32.0;
const LINE_HEIGHT: f32 = 20.0;
const ROW_HEIGHT: f32 = 156.0;
const MAX_BAR_HEIGHT: f32 = 66.0;
const MAX_TICKS: u64 = 8;

/// The names of the theme colors that the plot uses. Each name is also the CSS class that applies that fill.
const COLOR_NAMES: [&str; 6] = ["panel", "ink", "ink-2", "edge", "fault", "electing"];

/// A column of the plot, which shows one metric as a histogram for each variant.
struct Column {
    distribution_of: fn(&Tally) -> &Distribution,
    axis_label: Phrase,
    format_tick: fn(u64) -> String,
    format_value: fn(u64) -> String,
    color_name: &'static str,
    left: f32,
    width: f32,
    max_bins: u64,
}

const COLUMNS: [Column; 2] = [
    Column {
        distribution_of: |tally| &tally.unwritable_ms,
        axis_label: Phrase::CliSweepBlockedAxis,
        format_tick: |millis| values::format_seconds(Time::from_ms(millis)),
        format_value: format_rounded_seconds,
        color_name: "fault",
        left: 84.0,
        width: 400.0,
        max_bins: 60,
    },
    Column {
        distribution_of: |tally| &tally.elections,
        axis_label: Phrase::CliSweepElections,
        format_tick: |count| count.to_string(),
        format_value: |count| count.to_string(),
        color_name: "electing",
        left: 568.0,
        width: 252.0,
        max_bins: 24,
    },
];

pub(super) fn render_svg(results: &SweepResults<'_>, lang: Lang) -> String {
    let mut subtitles: Vec<_> = results.subtitles(lang).iter().map(|line| line.replace('`', "")).collect();
    if results.has_lower_bounds() {
        subtitles.push([Phrase::SweepLowerBound, Phrase::SweepHollowBars].map(|phrase| lang.say(phrase)).join(" "));
    }
    let baseline_of = |line_index: usize| TITLE_BASELINE + LINE_HEIGHT * line_index as f32;
    let mut plot = Plot { svg_body: String::new(), header_height: baseline_of(subtitles.len()) + 14.0, lang };
    let height = plot.row_top(results.tallies.len()) + 6.0;
    plot.draw_rect("panel", [0.0, 0.0, WIDTH, height]);
    plot.write_text("ink title", (MARGIN, TITLE_BASELINE), &shorten_title(results.title));
    for (index, subtitle) in subtitles.iter().enumerate() {
        plot.write_text("ink-2", (MARGIN, baseline_of(index + 1)), subtitle);
    }
    let mut description = subtitles;
    for (row_index, (variant, tally)) in results.rows().enumerate() {
        let heading = format_heading(variant, tally, lang);
        plot.write_text("ink heading", (MARGIN, plot.row_top(row_index) + 16.0), &heading);
        let summarize = |column: &Column| {
            format!(
                "{}: {}",
                lang.say(column.axis_label),
                column.format_quantiles((column.distribution_of)(tally), lang)
            )
        };
        description.extend([heading].into_iter().chain(COLUMNS.iter().map(summarize)));
    }
    COLUMNS.iter().for_each(|column| plot.draw_column(column, &results.tallies));
    let description: Vec<_> = description.iter().filter(|line| !line.is_empty()).map(|line| escape_xml(line)).collect();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"monscope-plot\" role=\"img\" xml:lang=\"{}\" \
         width=\"{WIDTH}\" height=\"{height}\" viewBox=\"0 0 {WIDTH} {height}\" font-family=\"{}\" font-size=\"12\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<style>\n{}</style>\n{}</svg>\n",
        lang.tag(),
        escape_xml(&theme::palette(false).font),
        escape_xml(results.title),
        description.join("\n"),
        style_sheet(),
        plot.svg_body,
    )
}

fn format_heading(variant: &Variant, tally: &Tally, lang: Lang) -> String {
    let unrecovered_count = Some(tally.unrecovered()).filter(|run_count| *run_count > 0);
    let unrecovered_note =
        unrecovered_count.map(|run_count| Phrase::CliSweepUnrecoveredRuns.with("n", u64::from(run_count)).text(lang));
    let label = Some(variant.label()).filter(|label| !label.is_empty());
    label.into_iter().chain(unrecovered_note).collect::<Vec<_>>().join(" · ")
}

fn shorten_title(title: &str) -> String {
    let mut remaining_width = WIDTH - 3.0 * MARGIN;
    let first_overflowing_char = title.char_indices().find(|(_, c)| {
        remaining_width -= text_width(&c.to_string(), 17.0, true, 1.0);
        remaining_width < 0.0
    });
    first_overflowing_char.map_or_else(|| title.to_owned(), |(end_offset, _)| format!("{}…", &title[..end_offset]))
}

/// Returns the plot's CSS, which follows the system's light or dark theme. The plot paints its own background, so it
/// stays legible on a page that uses the opposite theme.
fn style_sheet() -> String {
    let fill_rules = |is_dark| {
        COLOR_NAMES
            .map(|color_name| format!(".monscope-plot .{color_name}{{fill:{}}}", theme::colour(color_name, is_dark)))
            .concat()
    };
    format!(
        ".monscope-plot .title{{font-size:17px;font-weight:600}}\
         .monscope-plot .heading{{font-size:13px;font-weight:600}}\
         .monscope-plot .middle{{text-anchor:middle}}.monscope-plot .end{{text-anchor:end}}\n\
         {}\n@media (prefers-color-scheme:dark){{{}}}\n",
        fill_rules(false),
        fill_rules(true),
    )
}

impl Column {
    fn format_quantiles(&self, distribution: &Distribution, lang: Lang) -> String {
        let Some([_, median, p95, max]) = distribution.format_quantiles(self.format_value) else {
            return String::new();
        };
        Phrase::CliSweepSummary.with("median", median).with("high", p95).with("max", max).text(lang)
    }
}

struct Plot {
    svg_body: String,
    header_height: f32,
    lang: Lang,
}

impl Plot {
    fn row_top(&self, row_index: usize) -> f32 {
        self.header_height + ROW_HEIGHT * row_index as f32
    }

    /// Draws a column of histograms, which share both axes.
    fn draw_column(&mut self, column: &Column, tallies: &[Tally]) {
        let distributions = || tallies.iter().map(column.distribution_of);
        let axis = HistogramAxis::fitting(distributions(), column.max_bins);
        let bins = distributions().flat_map(|distribution| distribution.histogram(axis.bin_width));
        let max_count = bins.map(|bin| bin.count).max().unwrap_or(1);
        let value_to_x = |value: u64| column.left + column.width * value as f32 / axis.end() as f32;
        let bar_width = column.width / axis.bins as f32;
        // If each bar represents a single value, center the ticks under the bars instead of at their edges.
        let tick_offset = if axis.bin_width == 1 { bar_width / 2.0 } else { 0.0 };
        for (row_index, distribution) in distributions().enumerate() {
            let top = self.row_top(row_index) + 44.0;
            let axis_y = top + MAX_BAR_HEIGHT;
            self.write_text(
                "ink-2 end",
                (column.left + column.width, top - 8.0),
                &column.format_quantiles(distribution, self.lang),
            );
            for bin in distribution.histogram(axis.bin_width) {
                // Give each bar a minimum height, so that a single outlier is visible. Runs whose value is only a lower
                // bound are drawn as a hollow part of the bar.
                let lower_bound_count = distribution.count_cut_off_runs(bin.from..bin.from + axis.bin_width);
                let height = (MAX_BAR_HEIGHT * bin.count as f32 / max_count as f32).max(if lower_bound_count > 0 {
                    4.0
                } else {
                    2.0
                });
                self.draw_rect(
                    column.color_name,
                    [value_to_x(bin.from) + 0.5, axis_y - height, bar_width - 1.0, height],
                );
                if lower_bound_count > 0 {
                    let hollow_height = (height * lower_bound_count as f32 / bin.count as f32 - 2.0).max(1.0);
                    self.draw_rect(
                        "panel",
                        [value_to_x(bin.from) + 1.5, axis_y - height + 1.0, bar_width - 3.0, hollow_height],
                    );
                }
            }
            self.draw_rect("edge", [column.left - 1.0, top, 1.0, MAX_BAR_HEIGHT]);
            self.write_text("ink-2 end", (column.left - 6.0, top + 8.0), &max_count.to_string());
            self.write_text("ink end", (column.left - 6.0, axis_y - 28.0), self.lang.say(Phrase::CliSweepRunsAxis));
            self.write_text("ink-2 end", (column.left - 6.0, axis_y), "0");
            self.draw_rect("edge", [column.left - 1.0, axis_y, column.width + 1.0, 1.0]);
            for tick in axis.ticks(MAX_TICKS) {
                self.draw_rect("edge", [value_to_x(tick) + tick_offset - 1.0, axis_y, 1.0, 5.0]);
                self.write_text(
                    "ink-2 middle",
                    (value_to_x(tick) + tick_offset, axis_y + 17.0),
                    &(column.format_tick)(tick),
                );
            }
            self.write_text(
                "ink middle",
                (column.left + column.width / 2.0, axis_y + 34.0),
                self.lang.say(column.axis_label),
            );
        }
    }

    fn draw_rect(&mut self, class: &str, bounds: [f32; 4]) {
        let [x, y, width, height] = bounds.map(tenths);
        self.svg_body +=
            &format!("<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"/>\n");
    }

    fn write_text(&mut self, class: &str, (x, y): (f32, f32), text: &str) {
        self.svg_body +=
            &format!("<text class=\"{class}\" x=\"{}\" y=\"{}\">{}</text>\n", tenths(x), tenths(y), escape_xml(text));
    }
}
