//! Stories, lessons and the course.

use super::Phrase;

phrases! {
    LessonAll = "All lessons",
}
