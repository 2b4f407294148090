//! Fetches the course that Learn lists, for an exported web page.

use futures::future::join_all;
use monscope_core::lesson::{LessonPath, pack_course};
use monscope_core::text::{Lang, LocalizedText};
use monscope_view::share::file_errors;

use super::file;
use crate::browser::{FetchError, fetch_latest, scripts};
use crate::{course, phrase};

pub(super) struct Course {
    /// The lessons as Learn lists them.
    listed_paths: Vec<LessonPath>,
    topics_text: String,
    /// Each listed lesson, in each of its languages.
    files: Vec<LessonFile>,
    /// The URLs of the translations that do not exist.
    missing_urls: Vec<String>,
}

struct LessonFile {
    path: LessonPath,
    text: String,
}

impl Course {
    /// The error names the first file that could not be loaded. Only a translation may be missing.
    pub(super) async fn fetch(open_lesson: Option<&LessonPath>, lang: Lang) -> Result<Self, String> {
        let listed_paths = course::fetch_listed_paths(open_lesson, lang).await?;
        let topics_text = course::fetch_topics(&listed_paths).await?;

        let mut paths = Vec::new();
        for listed_path in &listed_paths {
            paths.push(listed_path.clone());
            for other in Lang::ALL.iter().filter(|other| other.code() != listed_path.language) {
                paths.push(LessonPath { language: other.code().to_owned(), ..listed_path.clone() });
            }
        }
        let results = join_all(paths.iter().map(|path| fetch_lesson_text(path.url(), lang))).await;

        let mut files = Vec::new();
        let mut missing_urls = Vec::new();
        for (path, result) in paths.into_iter().zip(results) {
            match result {
                Ok(text) => files.push(LessonFile { path, text }),
                Err(error) if error.is_missing && !listed_paths.contains(&path) => missing_urls.push(path.url()),
                Err(error) => return Err(error.message),
            }
        }
        Ok(Self { listed_paths, topics_text, files, missing_urls })
    }

    /// Returns the URL that a lesson has in the exported page, or `None` if it is not part of the course.
    pub(super) fn exported_url(&self, lesson: &LessonPath) -> Option<String> {
        self.listed_paths.contains(lesson).then(|| url_in_export(lesson))
    }

    /// Returns a sentence for each error in the selected lessons.
    pub(super) async fn errors(&self, is_selected: impl Fn(&LessonPath) -> bool, lang: Lang) -> Vec<LocalizedText> {
        let mut errors = Vec::new();
        for LessonFile { path, text } in self.files.iter().filter(|file| is_selected(&file.path)) {
            for error in file_errors(text) {
                errors.push(phrase::DocAt.with("place", path.url()).with("what", error.text(lang)));
            }
            // Each lesson is simulated, so let the page respond in between.
            file::sleep(0).await;
        }
        errors
    }

    /// Returns a sentence that names the missing translations, if there are any.
    pub(super) fn omission(&self) -> Option<LocalizedText> {
        if self.missing_urls.is_empty() {
            return None;
        }
        Some(phrase::ExportWebPageUntranslated.with("files", self.missing_urls.join(", ")))
    }

    pub(super) fn to_script(&self) -> String {
        let index_text: String = self.listed_paths.iter().flat_map(|path| [&path.name, "\n"]).collect();
        let course = LessonPath::in_site("", "");

        let mut files = vec![(course.index_url(), &index_text), (course.topics_url(), &self.topics_text)];
        files.extend(self.files.iter().map(|file| (url_in_export(&file.path), &file.text)));
        pack_course(&files)
    }
}

/// Any course becomes the exported page's own.
fn url_in_export(lesson: &LessonPath) -> String {
    LessonPath::in_site(&lesson.name, &lesson.language).url()
}

async fn fetch_lesson_text(url: String, lang: Lang) -> Result<String, FetchError> {
    // The element's script decodes scenarios, but accepts a cached copy, which may lack the author's latest edit.
    fetch_latest(&url).await?;
    scripts::fetch_scenario(&url, lang).await.map_err(|message| FetchError { message, is_missing: false })
}
