//! The files of a course: an index, `lessons.txt`, a `NAME/lesson.LANG.txt` for each lesson, and optional `topics.txt`.

use base64::prelude::{BASE64_STANDARD, Engine};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// The characters that would end a string or an inline script. All that are not ASCII are percent-encoded too, because
/// a browser reads a script in the encoding of its page.
const ESCAPED_IN_PACK: &AsciiSet = &CONTROLS.add(b'"').add(b'<').add(b'\\');

/// The parts of a lesson's URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonPath {
    /// The course's folder: empty, or ending in `/`.
    pub course: String,
    pub name: String,
    pub language: String,
}

impl LessonPath {
    /// A lesson of the site's own course, relative to the site's folder.
    pub fn in_site(name: &str, language: &str) -> Self {
        Self { course: "course/".to_owned(), name: name.to_owned(), language: language.to_owned() }
    }

    /// Parses `COURSE/NAME/lesson.LANG.txt`. Returns `None` for any other URL.
    pub fn parse(url: &str) -> Option<Self> {
        let (folder, file) = url.rsplit_once('/')?;
        let language = file.strip_circumfix("lesson.", ".txt")?;
        let name_start = folder.rfind('/').map_or(0, |slash_offset| slash_offset + 1);
        let (course, name) = folder.split_at(name_start);

        // The folder must have a name of its own, unlike in `./lesson.en.txt` or `https://host/lesson.en.txt`.
        let is_lesson = !name.is_empty() && !name.starts_with('.') && !course.ends_with("//");
        is_lesson.then(|| Self { course: course.to_owned(), name: name.to_owned(), language: language.to_owned() })
    }

    pub fn url(&self) -> String {
        format!("{}{}/lesson.{}.txt", self.course, self.name, self.language)
    }

    /// The URL of the course's list of lessons.
    pub fn index_url(&self) -> String {
        format!("{}lessons.txt", self.course)
    }

    /// The URL of the course's topics and summaries.
    pub fn topics_url(&self) -> String {
        format!("{}topics.txt", self.course)
    }

    /// Another lesson of the same course, in the same language.
    pub fn sibling(&self, name: &str) -> Self {
        Self { name: name.to_owned(), ..self.clone() }
    }

    /// Returns the key under which the lesson's progress is stored: `COURSE/NAME`.
    ///
    /// The key omits the language and the versioned parent folders, so that progress survives a change of either.
    pub(super) fn progress_key(&self) -> String {
        let course = self.course.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        format!("{course}/{}", self.name)
    }
}

/// Returns the lesson names in a course's `lessons.txt`, which has one per line.
pub fn lesson_names(index_text: &str) -> Vec<String> {
    index_text.lines().map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

/// Returns the script that gives a course to `www/element/monscope-offline.js`, in a folder on disk or in an exported
/// web page. `files` has each file's URL, relative to the site's folder, and its contents.
pub fn pack_course(files: &[(String, impl AsRef<[u8]>)]) -> String {
    let mut script = String::from("monscopeOffline.packs.course={");
    for (url, contents) in files {
        let url = utf8_percent_encode(url, ESCAPED_IN_PACK);
        script.push_str(&format!("\"{url}\":\"{}\",", BASE64_STANDARD.encode(contents)));
    }
    script + "};\n"
}
