//! Parses and builds lesson URLs. A course is a folder with an index, `lessons.txt`, and a `NAME/lesson.LANG.txt` for
//! each lesson.

/// The parts of a lesson's URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonPath {
    /// The course's folder: empty, or ending in `/`.
    pub course: String,
    pub name: String,
    pub language: String,
}

impl LessonPath {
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
