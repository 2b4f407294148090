//! Packs a folder's files, with the user's changes, into the scripts that a page on disk reads.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs;

use monscope_core::lesson::{LessonPath, lesson_names, pack_course};
use monscope_core::text::Lang;
use monscope_diagnosis::files::document_text;
use monscope_site::Pack;
use monscope_view::share::file_errors;

use super::update::Update;
use crate::error::{Error, Result};
use crate::output;

/// A site as it will be after an update.
pub(super) struct UpdatedSite<'a> {
    pub(super) update: &'a Update<'a>,
    /// The site's folder within the updated one: empty, or ending in `/`.
    pub(super) prefix: &'a str,
    /// The files of this release, relative to the site's folder.
    pub(super) release_files: &'a [(&'a str, Cow<'a, [u8]>)],
}

impl UpdatedSite<'_> {
    pub(super) fn render_pack(&self, pack: Pack) -> Result<String> {
        let mut files = Vec::new();
        for (name, contents) in self.release_files {
            // The loader could not resolve the imports that the user has added to a script.
            let own_contents = if name.ends_with(".js") { None } else { self.read(name)? };
            files.push((name, own_contents.unwrap_or(Cow::Borrowed(contents))));
        }
        pack.render(&files).map_err(|error| Error::new(error.to_string()))
    }

    /// Packs the course, and warns about the files that Learn will miss, and the errors in edited lessons.
    pub(super) fn render_course(&self) -> Result<String> {
        let course = LessonPath::in_site("", "");
        let index = self.read(&course.index_url())?.unwrap_or_default();
        let listed_lessons = lesson_names(String::from_utf8_lossy(&index).trim_start_matches('\u{feff}'));

        // A lesson that is not listed still opens by its URL.
        let mut lessons = self.lesson_folders(&course.course);
        lessons.extend(listed_lessons.iter().cloned());
        let lesson_urls = lessons.iter().flat_map(|name| translation_urls(name));

        let mut files = Vec::new();
        for url in [course.index_url(), course.topics_url()].into_iter().chain(lesson_urls) {
            if let Some(contents) = self.read(&url)? {
                files.push((url, contents));
            }
        }

        for url in listed_lessons.iter().flat_map(|name| translation_urls(name)) {
            if !files.iter().any(|(packed_url, _)| *packed_url == url) {
                output::warn(format!("`{url}` is missing, but `{}` lists its lesson", course.index_url()));
                output::help("add the file or remove the lesson from the list, then run this command again");
            }
        }
        for (url, contents) in &files {
            self.warn_about_errors(url, contents);
        }
        Ok(pack_course(&files))
    }

    fn warn_about_errors(&self, url: &str, contents: &[u8]) {
        let is_built_in = self.release_files.iter().any(|(name, built_in)| *name == url && **built_in == *contents);
        if is_built_in || LessonPath::parse(url).is_none() {
            return;
        }
        for error in file_errors(&document_text(contents)) {
            output::warn(format!("{url}: {error}"));
        }
    }

    /// Returns the names of this release's lessons, and of everything else in the course's folder.
    fn lesson_folders(&self, course_folder: &str) -> BTreeSet<String> {
        let built_in_paths = self.release_files.iter().filter_map(|(name, _)| LessonPath::parse(name));
        let entries = fs::read_dir(self.update.path(self.prefix).join(course_folder)).into_iter().flatten().flatten();
        let entry_names = entries.filter_map(|entry| entry.file_name().into_string().ok());
        built_in_paths.map(|path| path.name).chain(entry_names).collect()
    }

    fn read(&self, name: &str) -> Result<Option<Cow<'_, [u8]>>> {
        self.update.read(&[self.prefix, name].concat())
    }
}

fn translation_urls(lesson_name: &str) -> impl Iterator<Item = String> {
    Lang::ALL.iter().map(|lang| LessonPath::in_site(lesson_name, lang.code()).url())
}
