//! The site's generated files: the previews, and an image and the text of each built-in scenario.

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{panic, thread};

use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::text::Lang;
use monscope_view::export::animation::preview::{self, Screen};

use crate::error::Result;
use crate::picture::FONT_SCALE;
use crate::progress::Progress;
use crate::{output, picture};

/// A file that is generated from a built-in scenario.
#[derive(Clone, Copy)]
pub(super) enum Preview {
    Animation(&'static Entry, Lang),
    FirstScreen(Screen, Lang),
    Image(&'static Entry),
    Text(&'static Entry),
}

impl Preview {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let mut previews = Vec::new();
        for &lang in Lang::ALL {
            previews.extend(GALLERY.iter().map(|entry| Self::Animation(entry, lang)));
            previews.extend([Screen::Wide, Screen::Narrow].map(|screen| Self::FirstScreen(screen, lang)));
        }
        previews.extend(GALLERY.iter().map(Self::Image));
        previews.extend(GALLERY.iter().map(Self::Text));
        previews.into_iter()
    }

    pub(crate) fn path(self) -> String {
        match self {
            Self::Animation(entry, lang) => animation_path(entry.slug, lang),
            Self::FirstScreen(Screen::Wide, lang) => animation_path("first-screen", lang),
            Self::FirstScreen(Screen::Narrow, lang) => animation_path("first-screen-narrow", lang),
            Self::Image(entry) => format!("stills/{}.svg", entry.slug),
            Self::Text(entry) => format!("stills/{}.txt", entry.slug),
        }
    }

    pub(crate) fn render(self) -> Result<String> {
        match self {
            Self::Animation(entry, lang) => Ok(preview::of_scenario(&entry.scenario(), FONT_SCALE, lang)),
            Self::FirstScreen(screen, lang) => Ok(preview::of_first_screen(screen, FONT_SCALE, lang)),
            Self::Image(entry) => picture::render_default_image(&entry.scenario()),
            Self::Text(entry) => Ok(entry.text.to_owned()),
        }
    }
}

/// Must match `animationUrl` in `www/element/preview-animation.js`.
fn animation_path(name: &str, lang: Lang) -> String {
    format!("films/{name}.{}.svg", lang.code())
}

/// Writes every preview into a site that is being built.
pub(crate) fn write_all(folder: &Path) -> Result<()> {
    for (name, contents) in render(&Preview::all().collect::<Vec<_>>())? {
        output::write_file(&folder.join(name), contents)?;
    }
    Ok(())
}

/// Renders `previews` on all cores. Returns their paths and contents, sorted by path.
///
/// Rendering times vary widely, so the threads take work from a shared queue instead of splitting it in advance.
pub(super) fn render(previews: &[Preview]) -> Result<Vec<(String, String)>> {
    let progress = Progress::start("Drawing previews", Some(previews.len() as u64));
    let next_index = AtomicUsize::new(0);
    let drain_queue = || -> Result<Vec<_>> {
        let mut files = Vec::new();
        loop {
            let index = next_index.fetch_add(1, Ordering::Relaxed);
            let Some(preview) = previews.get(index) else { return Ok(files) };
            files.push((preview.path(), preview.render()?));
            progress.advance_to(index as u64);
        }
    };

    thread::scope(|scope| {
        let core_count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..core_count).map(|_| scope.spawn(drain_queue)).collect();
        let mut files = Vec::new();
        for worker in workers {
            match worker.join() {
                Ok(result) => files.extend(result?),
                Err(payload) => panic::resume_unwind(payload),
            }
        }
        files.sort();
        Ok(files)
    })
}
