//! Writes a deck of slides in place of an earlier one, and leaves all other files alone.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use monscope_core::text::escape_xml;
use monscope_view::draw::Palette;

use super::theme;
use crate::error::{Error, Result};
use crate::own_files::{Checksum, Existing};
use crate::{output, own_files};

/// The attribute of the root element that has the checksum of a slide's file name and markup.
const CHECKSUM_ATTRIBUTE: &str = "data-monscope-slide";

/// The elements and attributes below the root of a slide that has no checksum.
const EARLIER_ELEMENTS: &str = "circle g path rect text tspan";
const EARLIER_ATTRIBUTES: &str = "cx cy d fill font-size font-weight height opacity paint-order r rx stroke \
    stroke-dasharray stroke-linecap stroke-linejoin stroke-width text-anchor transform width x y";

/// Writes each slide under its file name, and prints the paths.
pub(super) fn write(folder: &Path, slides: &[(String, String)]) -> Result<()> {
    fs::create_dir_all(folder).map_err(|error| Error::cannot_write(folder, error))?;
    let mut other_names = numbered_files(folder)?;
    let old_count = other_names.len();
    for (name, _) in slides {
        other_names.remove(name);
        let path = folder.join(name);
        if path.symlink_metadata().is_ok() && !is_unchanged_slide(folder, name, old_count) {
            return Err(Error::cannot_write(&path, "the file has been edited, or is not a slide from monscope")
                .help("no slides were written; move the file, or use another folder"));
        }
    }

    own_files::remove_stale_files(folder);
    for (name, svg) in slides {
        own_files::replace(&folder.join(name), add_checksum(name, svg).as_bytes())?;
    }
    for name in other_names {
        let path = folder.join(&name);
        if is_unchanged_slide(folder, &name, old_count) {
            fs::remove_file(&path).map_err(|error| Error::cannot_write(&path, error))?;
        } else {
            output::note(format!("kept your file `{}`, which is not one of the new slides", path.display()));
        }
    }

    let paths: Vec<_> = slides.iter().map(|(name, _)| output::escape(&folder.join(name).to_string_lossy())).collect();
    output::print_raw((paths.join("\n") + "\n").as_bytes())
}

/// Lists the files that are named like slides.
fn numbered_files(folder: &Path) -> Result<BTreeSet<String>> {
    let entries = fs::read_dir(folder).map_err(|error| Error::cannot_read(folder, error))?;
    let names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
    Ok(names.filter(|name| name.strip_suffix(".svg").is_some_and(is_slide_number)).collect())
}

fn is_slide_number(text: &str) -> bool {
    text.len() >= 2 && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// The checksum includes the name, because a slide that the user has renamed or copied is the user's.
fn add_checksum(name: &str, svg: &str) -> String {
    let checksum = Checksum::of([name, svg].concat().as_bytes());
    svg.replacen('>', &format!(" {CHECKSUM_ATTRIBUTE}=\"v1:{checksum}\">"), 1)
}

/// `file_count` is the number of files in the folder that are named like slides.
fn is_unchanged_slide(folder: &Path, name: &str, file_count: usize) -> bool {
    let Ok(Existing::File(contents)) = Existing::at(&folder.join(name)) else { return false };
    let Ok(svg) = String::from_utf8(contents) else { return false };
    let Some((root, body)) = svg.split_once('>') else { return false };

    match root.split_once(&format!(" {CHECKSUM_ATTRIBUTE}=")) {
        Some((plain_root, _)) => add_checksum(name, &format!("{plain_root}>{body}")) == svg,
        None => {
            // A number beyond the end of the deck means that the user has renamed or copied the slide.
            let is_in_deck = name.trim_end_matches(".svg").parse().is_ok_and(|number: usize| number <= file_count);
            is_in_deck && [false, true].into_iter().any(|is_dark| is_earlier_slide(root, body, is_dark))
        }
    }
}

/// Recognizes a slide of a release that wrote no checksum, by its exact frame, vocabulary and colors. Drawing programs
/// change those, and most text editors add a final line break.
fn is_earlier_slide(root: &str, body: &str, is_dark: bool) -> bool {
    let palette = theme::palette(is_dark);
    // Many monitors or a long note make a slide taller.
    let Some(height) = root.split('"').nth(5) else { return false };
    let size = format!(r#"width="800" height="{height}""#);
    let font = escape_xml(&palette.font);
    let expected_root =
        format!(r#"<svg xmlns="http://www.w3.org/2000/svg" {size} viewBox="0 0 800 {height}" font-family="{font}""#);
    let background = format!(r#"<rect fill="{}" x="0" y="0" {size}/>"#, theme::color("bg", is_dark));

    let after_title = match body.strip_prefix("<title>") {
        Some(rest) => rest.split_once("</title>").unwrap_or_default().1,
        None => body,
    };
    let Some(shapes) = after_title.strip_circumfix(&background, "</svg>") else {
        return false;
    };
    root == expected_root && shapes.starts_with('<') && shapes[1..].split('<').all(|tag| is_earlier_tag(tag, &palette))
}

/// `markup` is a tag without its `<`, and the text that follows it.
fn is_earlier_tag(markup: &str, palette: &Palette) -> bool {
    let Some((tag, text)) = markup.split_once('>') else { return false };
    let (element, mut attributes) = tag.trim_end_matches('/').split_once(' ').unwrap_or((tag, ""));
    let can_have_text = matches!(element, "text" | "tspan" | "/tspan");
    if !is_listed(EARLIER_ELEMENTS, element.trim_start_matches('/')) || (!can_have_text && !text.is_empty()) {
        return false;
    }

    while let Some((name, rest)) = attributes.split_once("=\"") {
        let Some((value, rest)) = rest.split_once('"') else { return false };
        let is_color = matches!(name, "fill" | "stroke") && value != "none";
        if !is_listed(EARLIER_ATTRIBUTES, name) || (is_color && !palette.colors.iter().any(|color| color == value)) {
            return false;
        }
        attributes = rest.strip_prefix(' ').unwrap_or(rest);
    }
    attributes.is_empty()
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
