//! `monscope picture`: SVG images, animations and slides.

mod args;
mod render;
pub mod scenes;
pub mod theme;

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;

use crate::error::{Error, Result};
use crate::progress::Progress;
use crate::{input, output};
pub(crate) use args::Args;
use args::PictureKind;
use render::Renderer;

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    for warning in args.unused_option_warnings() {
        output::warn(warning);
    }
    let output_path = args.output.as_deref().filter(|path| path.as_os_str() != "-");
    if let Some(output_path) = output_path {
        output::check_svg_path(output_path, &args.scenario)?;
    }

    let kind = args.kind();
    let mut scenario =
        if kind == PictureKind::LayoutSample { Scenario::of(0) } else { input::load_scenario(&args.scenario, lang)? };
    if let Some(seed) = args.seed {
        scenario.seed = seed;
    }

    let mut renderer = Renderer::new(&scenario, args, lang);
    let progress = Progress::start("Drawing", None);
    if let (PictureKind::Slides, Some(folder)) = (kind, &args.steps) {
        let slides = renderer.render_slides()?;
        drop(progress);
        write_slides(folder, &slides)?;
        renderer.warnings.extend(old_slides_warning(folder, &slides));
    } else {
        let svg = output::escape_lines(&renderer.render()?) + "\n";
        drop(progress);
        match output_path {
            Some(output_path) => output::write_file(output_path, svg)?,
            None => output::print_raw(svg.as_bytes())?,
        }
    }

    for warning in &renderer.warnings {
        output::warn(warning);
    }
    Ok(ExitCode::SUCCESS)
}

/// Renders the preview that the site shows for a built-in scenario until the simulator has loaded.
pub(crate) fn render_preview(scenario: &Scenario, is_animated: bool) -> Result<String> {
    Renderer::new(scenario, &Args { for_page: is_animated, ..Args::default() }, Lang::En).render()
}

fn write_slides(folder: &Path, slides: &[(String, String)]) -> Result<()> {
    fs::create_dir_all(folder).map_err(|error| Error::cannot_write(folder, error))?;
    let mut slide_paths = Vec::new();
    for (name, svg) in slides {
        let path = folder.join(name);
        output::write_file(&path, svg)?;
        slide_paths.push(output::escape(&path.to_string_lossy()));
    }
    output::print_raw((slide_paths.join("\n") + "\n").as_bytes())
}

/// Warns about other files in `folder` that are named like slides. They are not deleted, because they may be the
/// user's own.
fn old_slides_warning(folder: &Path, slides: &[(String, String)]) -> Option<String> {
    let names = fs::read_dir(folder).ok()?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let is_new = |name: &String| slides.iter().any(|(written_name, _)| written_name == name);
    let mut old_slides: Vec<(u32, String)> =
        names.filter(|name| !is_new(name)).filter_map(|name| Some((slide_number(&name)?, name))).collect();
    old_slides.sort();

    let (description, pronoun) = match &old_slides[..] {
        [] => return None,
        [(_, name)] => (format!("an older slide ({name})"), "it"),
        [(_, first), .., (_, last)] => (format!("{} older slides ({first} to {last})", old_slides.len()), "them"),
    };
    Some(format!("`{}` still contains {description}; delete {pronoun}, or use an empty folder", folder.display()))
}

fn slide_number(file_name: &str) -> Option<u32> {
    file_name.strip_suffix(".svg")?.parse().ok()
}
