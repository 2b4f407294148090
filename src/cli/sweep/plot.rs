//! The distributions of a sweep as an SVG file: one row of histograms for each variant.

use monscope_core::experiment::{Bin, Distribution, Tally, Variant};
use monscope_core::mon::Time;
use monscope_core::text::{Lang, Phrase, escape_xml};
use monscope_view::draw::svg::tenths;
use monscope_view::draw::text_width::text_width;
use monscope_view::panels::histogram::HistogramAxis;

use super::{SweepResults, format_rounded_seconds};
use crate::{phrase, theme, values};

const WIDTH: f32 = 840.0;
const MARGIN: f32 = 20.0;
const TITLE_BASELINE: f32 = 32.0;
const TITLE_FONT_SIZE: f32 = 17.0;
const LINE_HEIGHT: f32 = 20.0;
const ROW_HEIGHT: f32 = 156.0;
/// The distances from the top of a row to the baseline of its heading, and to the top of its histograms.
const HEADING_OFFSET: f32 = 16.0;
const HISTOGRAM_OFFSET: f32 = 44.0;
const MAX_BAR_HEIGHT: f32 = 66.0;
/// Keeps a single outlier visible.
const MIN_BAR_HEIGHT: f32 = 2.0;
/// Leaves room for a hollow part inside the bar.
const MIN_HOLLOW_BAR_HEIGHT: f32 = 4.0;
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
        axis_label: phrase::CliSweepBlockedAxis,
        format_tick: |millis| values::format_seconds(Time::from_ms(millis)),
        format_value: format_rounded_seconds,
        color_name: "fault",
        left: 84.0,
        width: 400.0,
        max_bins: 60,
    },
    Column {
        distribution_of: |tally| &tally.elections,
        axis_label: phrase::CliSweepElections,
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
        subtitles.push([phrase::SweepLowerBound, phrase::SweepHollowBars].map(|phrase| lang.text(phrase)).join(" "));
    }

    let baseline_of = |line_index: usize| TITLE_BASELINE + LINE_HEIGHT * line_index as f32;
    let mut plot = Plot { svg_body: String::new(), header_height: baseline_of(subtitles.len()) + 14.0, lang };
    let height = plot.row_top(results.tallies.len()) + 6.0;
    plot.draw_rect("panel", [0.0, 0.0, WIDTH, height]);
    plot.write_text("ink title", (MARGIN, TITLE_BASELINE), &shorten_title(results.title));
    for (index, subtitle) in subtitles.iter().enumerate() {
        plot.write_text("ink-2", (MARGIN, baseline_of(index + 1)), subtitle);
    }

    // The description repeats the plot's text for screen readers.
    let mut description = subtitles;
    for (row_index, (variant, tally)) in results.rows().enumerate() {
        let heading = format_heading(variant, tally, lang);
        plot.write_text("ink heading", (MARGIN, plot.row_top(row_index) + HEADING_OFFSET), &heading);
        description.push(heading);
        description.extend(COLUMNS.iter().map(|column| column.describe(tally, lang)));
    }
    for column in &COLUMNS {
        plot.draw_column(column, &results.tallies);
    }

    format_document(&plot, height, results.title, &description)
}

fn format_document(plot: &Plot, height: f32, title: &str, description: &[String]) -> String {
    let description: Vec<_> = description.iter().filter(|line| !line.is_empty()).map(|line| escape_xml(line)).collect();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"monscope-plot\" role=\"img\" xml:lang=\"{}\" \
         width=\"{WIDTH}\" height=\"{height}\" viewBox=\"0 0 {WIDTH} {height}\" font-family=\"{}\" font-size=\"12\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<style>\n{}</style>\n{}</svg>\n",
        plot.lang.tag(),
        escape_xml(&theme::palette(false).font),
        escape_xml(title),
        description.join("\n"),
        style_sheet(),
        plot.svg_body,
    )
}

fn format_heading(variant: &Variant, tally: &Tally, lang: Lang) -> String {
    let mut parts = Vec::new();
    let label = variant.label();
    if !label.is_empty() {
        parts.push(label);
    }
    if tally.unrecovered() > 0 {
        parts.push(phrase::CliSweepUnrecoveredRuns.with("n", u64::from(tally.unrecovered())).text(lang));
    }
    parts.join(" · ")
}

fn shorten_title(title: &str) -> String {
    let is_bold = true;
    let mut remaining_width = WIDTH - 3.0 * MARGIN;
    for (offset, c) in title.char_indices() {
        remaining_width -= text_width(&c.to_string(), TITLE_FONT_SIZE, is_bold, 1.0);
        if remaining_width < 0.0 {
            return format!("{}…", &title[..offset]);
        }
    }
    title.to_owned()
}

/// Returns the plot's CSS, which follows the system's light or dark theme. The plot paints its own background, so it
/// stays legible on a page that uses the opposite theme.
fn style_sheet() -> String {
    let fill_rules = |is_dark| {
        COLOR_NAMES
            .map(|color_name| format!(".monscope-plot .{color_name}{{fill:{}}}", theme::color(color_name, is_dark)))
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
    fn describe(&self, tally: &Tally, lang: Lang) -> String {
        let quantiles = self.format_quantiles((self.distribution_of)(tally), lang);
        format!("{}: {quantiles}", lang.text(self.axis_label))
    }

    fn format_quantiles(&self, distribution: &Distribution, lang: Lang) -> String {
        let Some([_, median, p95, max]) = distribution.format_quantiles(self.format_value) else {
            return String::new();
        };
        phrase::CliSweepSummary.with("median", median).with("high", p95).with("max", max).text(lang)
    }
}

/// The axes that all histograms of a column share.
struct Axes<'a> {
    column: &'a Column,
    values: HistogramAxis,
    /// The number of runs in the column's tallest bar.
    max_count: u32,
}

impl Axes<'_> {
    fn x_of(&self, value: u64) -> f32 {
        self.column.left + self.column.width * value as f32 / self.values.end() as f32
    }

    fn bar_width(&self) -> f32 {
        self.column.width / self.values.bins as f32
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
        let values = HistogramAxis::fitting(distributions(), column.max_bins);
        let bins = distributions().flat_map(|distribution| distribution.histogram(values.bin_width));
        let max_count = bins.map(|bin| bin.count).max().unwrap_or(1);
        let axes = Axes { column, values, max_count };

        for (row_index, distribution) in distributions().enumerate() {
            let top = self.row_top(row_index) + HISTOGRAM_OFFSET;
            let bottom = top + MAX_BAR_HEIGHT;

            let quantiles = column.format_quantiles(distribution, self.lang);
            self.write_text("ink-2 end", (column.left + column.width, top - 8.0), &quantiles);
            for bin in distribution.histogram(axes.values.bin_width) {
                self.draw_bar(&axes, distribution, &bin, bottom);
            }
            self.draw_count_axis(&axes, top, bottom);
            self.draw_value_axis(&axes, bottom);
        }
    }

    /// Runs whose value is only a lower bound are drawn as a hollow part at the top of the bar.
    fn draw_bar(&mut self, axes: &Axes<'_>, distribution: &Distribution, bin: &Bin, bottom: f32) {
        let lower_bound_count = distribution.count_cut_off_runs(bin.from..bin.from + axes.values.bin_width);
        let min_height = if lower_bound_count > 0 { MIN_HOLLOW_BAR_HEIGHT } else { MIN_BAR_HEIGHT };
        let height = (MAX_BAR_HEIGHT * bin.count as f32 / axes.max_count as f32).max(min_height);
        let left = axes.x_of(bin.from);
        let top = bottom - height;

        // Leave a gap of one pixel between bars.
        self.draw_rect(axes.column.color_name, [left + 0.5, top, axes.bar_width() - 1.0, height]);
        if lower_bound_count > 0 {
            // Paint the background over the bar, except for an outline of one pixel.
            let hollow_height = (height * lower_bound_count as f32 / bin.count as f32 - 2.0).max(1.0);
            self.draw_rect("panel", [left + 1.5, top + 1.0, axes.bar_width() - 3.0, hollow_height]);
        }
    }

    fn draw_count_axis(&mut self, axes: &Axes<'_>, top: f32, bottom: f32) {
        self.draw_rect("edge", [axes.column.left - 1.0, top, 1.0, MAX_BAR_HEIGHT]);

        let label_right = axes.column.left - 6.0;
        self.write_text("ink-2 end", (label_right, top + 8.0), &axes.max_count.to_string());
        self.write_text("ink end", (label_right, bottom - 28.0), self.lang.text(phrase::CliSweepRunsAxis));
        self.write_text("ink-2 end", (label_right, bottom), "0");
    }

    fn draw_value_axis(&mut self, axes: &Axes<'_>, y: f32) {
        let column = axes.column;
        self.draw_rect("edge", [column.left - 1.0, y, column.width + 1.0, 1.0]);

        // If each bar represents a single value, center the ticks under the bars instead of at their edges.
        let tick_offset = if axes.values.bin_width == 1 { axes.bar_width() / 2.0 } else { 0.0 };
        for tick in axes.values.ticks(MAX_TICKS) {
            let x = axes.x_of(tick) + tick_offset;
            self.draw_rect("edge", [x - 1.0, y, 1.0, 5.0]);
            self.write_text("ink-2 middle", (x, y + 17.0), &(column.format_tick)(tick));
        }

        let center = column.left + column.width / 2.0;
        self.write_text("ink middle", (center, y + 34.0), self.lang.text(column.axis_label));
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
