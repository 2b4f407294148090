//! Exports a whole run as an animation or as slides.

use std::io::{Cursor, Write};

use js_sys::{Float32Array, Uint8Array};
use monscope_core::mon::Time;
use monscope_core::scenario::{self, Scenario};
use monscope_core::text::Lang;
use monscope_view::draw::Palette;
use monscope_view::draw::animation::svg;
use monscope_view::draw::canvas::Commands;
use monscope_view::export::animation::slides::SlideDeck;
use monscope_view::export::animation::{AnimationOptions, busiest, omitted_fault_time, record_animation, whole_story};
use monscope_view::phrase;
use wasm_bindgen_futures::JsFuture;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::Host;
use crate::protocol::{Drawing, Response};

/// The width of an animation in pixels, which suits a column of text.
const ANIMATION_WIDTH_PX: f32 = 760.0;

/// Slide pixels per layout unit, which gives 1920 × 1080.
const SLIDE_SCALE: f32 = 2.4;

/// Parses the scenario, and chooses the part of its run to draw.
fn prepare_export(
    drawing: &Drawing,
    period: fn(&Scenario) -> (Time, Time),
    lang: Lang,
) -> Result<(Scenario, AnimationOptions), String> {
    let scenario = scenario::parse(&drawing.scenario).map_err(|error| error.text(lang))?;
    let (from, to) = period(&scenario);
    let export_options = AnimationOptions {
        from,
        to,
        notes: !scenario.notes.is_empty(),
        uses_page_speed: false,
        width: ANIMATION_WIDTH_PX,
        height: None,
        text_scale: drawing.text_scale,
        static_time: busiest(&scenario).clamp(from, to),
        lang,
    };
    Ok((scenario, export_options))
}

/// Renders an animated SVG, with colors for light and dark pages.
pub(crate) fn render_animation(
    drawing: &Drawing,
    light_colors: Vec<String>,
    dark_colors: Vec<String>,
    host: &Host,
    lang: Lang,
) -> Result<Vec<u8>, String> {
    let (scenario, export_options) = prepare_export(drawing, whole_story, lang)?;
    if let Some(fault_time) = omitted_fault_time(&scenario, export_options.from) {
        let format_time = |time: Time| lang.span_left(time.since(Time::ZERO));
        let warning = phrase::ExportStartOmitted
            .with("from", format_time(export_options.from))
            .with("at", format_time(fault_time));
        host.report_progress(&Response::Failed(warning.text(lang)));
    }

    let light_palette = Palette { colors: light_colors, font: drawing.font.clone() };
    let dark_palette = Palette { colors: dark_colors, font: drawing.font.clone() };
    let animation = record_animation(&scenario, &export_options);
    Ok(svg(&animation, &light_palette, Some(&dark_palette)).into_bytes())
}

/// Renders a ZIP file with one PNG for each step of the run.
pub(crate) async fn render_slide_archive(
    drawing: &Drawing,
    colors: &[String],
    file_stem: &str,
    host: &Host,
    lang: Lang,
) -> Result<Vec<u8>, String> {
    let (scenario, export_options) = prepare_export(drawing, SlideDeck::default_period, lang)?;
    let deck = SlideDeck::new(&scenario, &export_options);
    if let Some(warning) = &deck.warning {
        host.report_progress(&Response::Failed(warning.text(lang)));
    }

    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    // PNG files are already compressed.
    let zip_options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (number, slide) in deck.numbered() {
        let (width, _) = slide.size;
        let repainted_x_range = (0.0, width);
        let mut commands = Commands::new(slide.size, SLIDE_SCALE, repainted_x_range);
        commands.add(&slide.shapes);
        let promise =
            host.paint(Float32Array::from(&commands.numbers[..]), &commands.strings, colors.to_vec(), &drawing.font);
        let png = JsFuture::from(promise).await.map_err(|error| format!("{error:?}"))?;

        archive.start_file(format!("{file_stem}-{number}.png"), zip_options).map_err(|error| error.to_string())?;
        archive.write_all(&Uint8Array::new(&png).to_vec()).map_err(|error| error.to_string())?;
    }
    Ok(archive.finish().map_err(|error| error.to_string())?.into_inner())
}
