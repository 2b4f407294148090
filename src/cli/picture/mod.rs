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
use args::Kind;
use render::Renderer;

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    args.unused_options().iter().for_each(output::warn);
    let file = args.output.as_deref().filter(|path| path.as_os_str() != "-");
    if let Some(file) = file {
        output::check_svg_path(file, &args.scenario)?;
    }
    let kind = args.kind();
    let scenario = if kind == Kind::Sample { Scenario::of(0) } else { input::load_scenario(&args.scenario, lang)? };
    let mut renderer = Renderer::new(&scenario, args, lang);
    let progress = Progress::start("Drawing", None);
    if let (Kind::Slides, Some(folder)) = (kind, &args.steps) {
        let slides = renderer.slides()?;
        drop(progress);
        write_slides(folder, &slides)?;
    } else {
        let svg = output::escape_lines(&renderer.picture()?) + "\n";
        drop(progress);
        match file {
            Some(file) => output::write_file(file, svg)?,
            None => output::print_raw(svg.as_bytes())?,
        }
    }
    renderer.warnings.iter().for_each(output::warn);
    Ok(ExitCode::SUCCESS)
}

/// Renders the preview that the site shows for a built-in scenario until the simulator has loaded.
pub(crate) fn preview(scenario: &Scenario, animated: bool) -> Result<String> {
    Renderer::new(scenario, &Args { for_page: animated, ..Args::default() }, Lang::En).picture()
}

fn write_slides(folder: &Path, slides: &[String]) -> Result<()> {
    fs::create_dir_all(folder).map_err(|error| Error::write(folder, error))?;
    let mut names = Vec::new();
    for (index, svg) in slides.iter().enumerate() {
        let path = folder.join(format!("{:02}.svg", index + 1));
        output::write_file(&path, svg)?;
        names.push(output::escape(&path.to_string_lossy()));
    }
    output::print_raw((names.join("\n") + "\n").as_bytes())
}
