//! Canvases, on which `www/workers/painter.js` paints display lists.

use js_sys::{Array, Float32Array};
use monscope_view::draw::canvas::Commands;
use monscope_view::draw::text_width::{SAMPLE, text_width};
use monscope_view::draw::{HUES, Palette, Shape};
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement, window};

use crate::browser::scripts;

#[wasm_bindgen]
extern "C" {
    /// The `Painter` of `www/workers/painter.js`, or a proxy for one in a worker.
    pub type Painter;

    /// Sets the palette and the font.
    #[wasm_bindgen(method)]
    fn dress(this: &Painter, colors: Array, font: &str);

    #[wasm_bindgen(method)]
    fn paint(this: &Painter, numbers: Float32Array, text: &str);

    /// Like `paint`, but synchronous. Available only for a painter on the main thread.
    #[wasm_bindgen(method)]
    fn draw(this: &Painter, numbers: Float32Array, text: &str);

    #[wasm_bindgen(method)]
    fn end(this: &Painter);
}

pub(crate) struct Canvas {
    painter: Painter,
    /// Device pixels per CSS pixel.
    pub pixel_ratio: f32,
    /// The element's CSS zoom.
    pub zoom: f32,
    pub size: (f32, f32),
}

impl Drop for Canvas {
    fn drop(&mut self) {
        self.painter.end();
    }
}

impl Canvas {
    /// Returns `None` if no painter can be created for the canvas.
    pub(crate) fn new(canvas: &HtmlCanvasElement) -> Option<Self> {
        let painter = scripts::create_painter(canvas, false)?;
        Some(Self { painter, pixel_ratio: 1.0, zoom: 1.0, size: (0.0, 0.0) })
    }

    pub(crate) fn set_palette(&self, palette: &Palette) {
        set_palette(&self.painter, palette);
    }

    /// Updates the pixel ratio. Returns whether it changed, which requires a full repaint.
    pub(crate) fn update_pixel_ratio(&mut self) -> bool {
        let device_ratio = window().map_or(1.0, |window| window.device_pixel_ratio());
        let pixel_ratio = (device_ratio as f32 * self.zoom).clamp(1.0, 4.0);
        let has_changed = pixel_ratio != self.pixel_ratio;
        self.pixel_ratio = pixel_ratio;
        has_changed
    }

    /// Repaints the area between the x coordinates `from` and `to`.
    pub(crate) fn paint(&self, shapes: &[Shape], (from, to): (f32, f32)) {
        let mut commands = Commands::new(self.size, self.pixel_ratio, (from, to));
        commands.add(shapes);
        let numbers = Float32Array::from(&commands.numbers[..]);
        self.painter.paint(numbers, &commands.strings);
    }
}

fn set_palette(painter: &Painter, palette: &Palette) {
    let colors = palette.colors.iter().map(JsValue::from);
    painter.dress(colors.collect(), &palette.font);
}

/// Paints `shapes` on a new, detached canvas. Returns `None` if the browser cannot create one.
pub(crate) fn rasterize(
    shapes: &[Shape],
    size: (f32, f32),
    palette: &Palette,
    pixel_ratio: f32,
) -> Option<HtmlCanvasElement> {
    let canvas = new_canvas()?;
    let painter = scripts::create_painter(&canvas, true)?;
    set_palette(&painter, palette);

    let (width, _) = size;
    let mut commands = Commands::new(size, pixel_ratio, (0.0, width));
    commands.add(shapes);
    let numbers = Float32Array::from(&commands.numbers[..]);
    painter.draw(numbers, &commands.strings);
    Some(canvas)
}

fn new_canvas() -> Option<HtmlCanvasElement> {
    let canvas = window()?.document()?.create_element("canvas").ok()?;
    canvas.dyn_into().ok()
}

/// Reads the colors and the font that apply inside `element`. Returns `None` on a DOM error.
pub(crate) fn read_palette(element: &Element) -> Option<Palette> {
    // The browser resolves a color variable when an element uses it, so each one is applied to a hidden element.
    let probe_element = element.owner_document()?.create_element("i").ok()?;
    let probe_element: HtmlElement = probe_element.dyn_into().ok()?;
    probe_element.set_hidden(true);
    // Under forced colors, the browser would otherwise report the system's text color for every hue.
    probe_element.style().set_property("forced-color-adjust", "none").ok()?;
    element.append_child(&probe_element).ok()?;

    let style = window()?.get_computed_style(&probe_element).ok()??;
    // Reading or setting a standard property cannot fail.
    let read_property = |name| style.get_property_value(name).unwrap_or_default();
    let colors = HUES.map(|color_name| {
        let value = ["var(--", color_name, ")"].concat();
        let _ = probe_element.style().set_property("color", &value);
        read_property("color")
    });
    let palette = Palette { colors: colors.to_vec(), font: read_property("font-family") };

    probe_element.remove();
    Some(palette)
}

/// Returns the ratio of a sample text's measured width in `font` to the width that the layout code estimates.
pub(crate) fn measure_text_scale(font: &str) -> f32 {
    let scale = measure_sample(font).unwrap_or_default() / text_width(SAMPLE, 12.0, false, 1.0);
    // Ignore implausible results, so that an unusual or unloaded font cannot break the layout.
    if scale > 0.6 && scale < 1.4 { scale + 0.01 } else { 1.0 }
}

/// Returns the width of the sample text in `font`, at a size of 12 pixels.
fn measure_sample(font: &str) -> Option<f32> {
    let context = new_canvas()?.get_context("2d").ok()??;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    context.set_font(&["12px ", font].concat());
    Some(context.measure_text(SAMPLE).ok()?.width() as f32)
}
