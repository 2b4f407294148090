//! `monscope picture`: SVG images, animations and slides.

mod args;
mod render;
mod slides;
pub mod theme;

use std::process::ExitCode;

use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;

use crate::error::Result;
use crate::progress::Progress;
use crate::{input, output};
pub(crate) use args::Args;
use args::PictureKind;
pub(crate) use render::FONT_SCALE;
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
    let load = if args.checked { input::load_scenario } else { input::load_for_export };
    let mut scenario = load(&args.scenario, lang)?;
    if let Some(seed) = args.seed {
        scenario.seed = seed;
    }

    let mut renderer = Renderer::new(&scenario, args, lang);
    let progress = Progress::start("Drawing", None);
    if let (PictureKind::Slides, Some(folder)) = (kind, &args.steps) {
        let slides = renderer.render_slides()?;
        drop(progress);
        slides::write(folder, &slides)?;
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

/// Renders the image that `monscope picture` draws without options.
pub(crate) fn render_default_image(scenario: &Scenario) -> Result<String> {
    Renderer::new(scenario, &Args::default(), Lang::En).render()
}
