//! Pictures of a whole run.

use std::io::{Cursor, Write};

use js_sys::{Float32Array, Uint8Array};
use monscope_core::scenario::{self, Scenario};
use monscope_core::view::draw::Palette;
use monscope_core::view::draw::canvas::Commands;
use monscope_core::view::draw::film::{Colours, svg};
use monscope_core::view::film::{Shot, busiest, film, slides, whole_story};
use monscope_core::view::still::Picture;
use monscope_core::view::wording::Lang;
use wasm_bindgen::prelude::*;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::language;

/// The width of a film, as on a page of text, in pixels.
const WIDTH: f32 = 760.0;

/// So many pixels of a slide for one of its layout: 1920 × 1080 in all.
const FINE: f32 = 2.4;

/// All that is worth seeing of a run, drawn in a font that is so wide.
fn read(document: &str, text: f32, lang: Lang) -> Result<(Scenario, Shot), JsError> {
    let scenario = scenario::read(document).map_err(|error| JsError::new(&error.text(lang)))?;
    let (from, to) = whole_story(&scenario);
    let shot = Shot {
        from,
        to,
        notes: !scenario.notes.is_empty(),
        as_on_page: false,
        width: WIDTH,
        height: None,
        text,
        still: busiest(&scenario).clamp(from, to),
        lang,
    };
    Ok((scenario, shot))
}

/// The run as a picture that moves, in colours for a light page and for a dark one.
#[wasm_bindgen]
pub fn moving(
    document: &str,
    text: f32,
    font: String,
    light: Vec<String>,
    dark: Vec<String>,
    tag: &str,
) -> Result<String, JsError> {
    let (scenario, shot) = read(document, text, language(tag))?;
    let light = Palette { colours: light, font: font.clone() };
    let dark = Palette { colours: dark, font };
    Ok(svg(&film(&scenario, &shot), Colours::Own(&light, Some(&dark))))
}

/// What `www/workers/painter.js` paints.
#[wasm_bindgen]
pub struct Slide(Commands);

#[wasm_bindgen]
impl Slide {
    #[wasm_bindgen(getter)]
    pub fn numbers(&self) -> Float32Array {
        Float32Array::from(&self.0.numbers[..])
    }

    #[wasm_bindgen(getter)]
    pub fn words(&self) -> String {
        self.0.words.clone()
    }
}

/// One picture for each step of the run.
#[wasm_bindgen]
pub fn steps(document: &str, text: f32, tag: &str) -> Result<Vec<Slide>, JsError> {
    let (scenario, shot) = read(document, text, language(tag))?;
    let drawn = |picture: Picture| {
        let mut commands = Commands::new(picture.size, FINE, (0.0, picture.size.0));
        commands.add(&picture.shapes);
        Slide(commands)
    };
    Ok(slides(&scenario, &shot).into_iter().map(drawn).collect())
}

/// One file of several that are compressed already.
#[wasm_bindgen]
pub fn archive(names: Vec<String>, files: Vec<Uint8Array>) -> Result<Vec<u8>, JsError> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, file) in names.into_iter().zip(files) {
        archive.start_file(name, stored)?;
        archive.write_all(&file.to_vec())?;
    }
    Ok(archive.finish()?.into_inner())
}
