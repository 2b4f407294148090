//! Canvases, on which `www/workers/painter.js` paints display lists.

use js_sys::{Array, Float32Array};
use monscope_core::view::draw::canvas::Commands;
use monscope_core::view::draw::text_width::{SAMPLE, text_width};
use monscope_core::view::draw::{HUES, Palette};
use monscope_core::view::{Point, Shape};
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement, window};

use crate::page::browser::scripts;

#[wasm_bindgen]
extern "C" {
    /// `Painter` of `www/workers/painter.js`, or who has one on another thread.
    pub type Painter;

    #[wasm_bindgen(method)]
    fn dress(this: &Painter, colours: Array, font: &str);

    #[wasm_bindgen(method)]
    fn paint(this: &Painter, numbers: Float32Array, words: &str);

    /// The same at once; only with a painter that is at hand.
    #[wasm_bindgen(method)]
    fn draw(this: &Painter, numbers: Float32Array, words: &str);

    #[wasm_bindgen(method)]
    fn pulse(this: &Painter, x: f32, y: f32, radius: f32, colour: u32, length: u32);

    #[wasm_bindgen(method)]
    fn end(this: &Painter);
}

pub struct Canvas {
    painter: Painter,
    /// Pixels of the screen to each of the page.
    pub ratio: f32,
    /// How much the style sheet enlarges it.
    pub zoom: f32,
    pub size: (f32, f32),
}

impl Drop for Canvas {
    fn drop(&mut self) {
        self.painter.end();
    }
}

impl Canvas {
    /// `None`, if nobody can paint it.
    pub fn new(canvas: &HtmlCanvasElement) -> Option<Self> {
        Some(Self { painter: scripts::painter(canvas, false)?, ratio: 1.0, zoom: 1.0, size: (0.0, 0.0) })
    }

    pub fn dress(&self, theme: &Palette) {
        dress(&self.painter, theme);
    }

    /// Looks how fine the screen is. True: another one than before, and all is to be painted anew.
    pub fn follow_screen(&mut self) -> bool {
        let ratio = window().map_or(1.0, |window| window.device_pixel_ratio());
        // Never coarser than the page.
        let ratio = (ratio as f32 * self.zoom).clamp(1.0, 4.0);
        std::mem::replace(&mut self.ratio, ratio) != ratio
    }

    /// Paints everything between two places anew.
    pub fn paint(&self, shapes: &[Shape], (from, to): (f32, f32)) {
        let mut commands = Commands::new(self.size, self.ratio, (from, to));
        commands.add(shapes);
        let numbers = Float32Array::from(&commands.numbers[..]);
        self.painter.paint(numbers, &commands.words);
    }

    /// Starts an expanding ring with the next picture, to draw attention to a change.
    pub fn pulse(&self, (x, y): Point, radius: f32, hue: &str, duration_ms: u32) {
        let colour = HUES.iter().position(|known| *known == hue).unwrap_or_default();
        self.painter.pulse(x, y, radius, colour as u32, duration_ms);
    }
}

fn dress(painter: &Painter, theme: &Palette) {
    let colours = theme.colours.iter().map(JsValue::from);
    painter.dress(colours.collect(), &theme.font);
}

/// A picture on a canvas of its own, with so many pixels to each of the page. `None`: the browser has none.
pub fn painted(shapes: &[Shape], size: (f32, f32), theme: &Palette, fine: f32) -> Option<HtmlCanvasElement> {
    let canvas = new_canvas()?;
    let painter = scripts::painter(&canvas, true)?;
    dress(&painter, theme);
    let mut commands = Commands::new(size, fine, (0.0, size.0));
    commands.add(shapes);
    let numbers = Float32Array::from(&commands.numbers[..]);
    painter.draw(numbers, &commands.words);
    Some(canvas)
}

fn new_canvas() -> Option<HtmlCanvasElement> {
    let canvas = window()?.document()?.create_element("canvas").ok()?;
    canvas.dyn_into().ok()
}

/// The colours and the font that something in an element of the page has. `None`: the document refuses to say.
pub fn theme_of(element: &Element) -> Option<Palette> {
    let probe = element.owner_document()?.create_element("i").ok()?;
    let probe: HtmlElement = probe.dyn_into().ok()?;
    probe.set_hidden(true);
    element.append_child(&probe).ok()?;
    let style = window()?.get_computed_style(&probe).ok()??;
    // A known property of an element is there, and takes a value.
    let read = |name| style.get_property_value(name).unwrap_or_default();
    let colours = HUES.map(|hue| {
        let value = ["var(--", hue, ")"].concat();
        let _ = probe.style().set_property("color", &value);
        read("color")
    });
    let theme = Palette { colours: colours.to_vec(), font: read("font-family") };
    probe.remove();
    Some(theme)
}

/// How wide a font is against the table of the core, measured on a canvas that nobody sees.
pub fn text_scale(font: &str) -> f32 {
    let measure = || {
        let context = new_canvas()?.get_context("2d").ok()??;
        let context: CanvasRenderingContext2d = context.unchecked_into();
        context.set_font(&["12px ", font].concat());
        Some(context.measure_text(SAMPLE).ok()?.width() as f32)
    };
    let scale = measure().unwrap_or_default() / text_width(SAMPLE, 12.0, false, 1.0);
    // A font that isn't there yet, or a strange one, must not break the layout.
    if scale > 0.6 && scale < 1.4 { scale + 0.01 } else { 1.0 }
}
