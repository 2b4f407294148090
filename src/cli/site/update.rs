//! Updates a folder from `monscope embed` without losing the user's changes.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use monscope_core::lesson::lesson_names;
use monscope_site::Pack;

use crate::error::{Error, Result};
use crate::output;
use crate::own_files::{self, Checksum, Existing, RECORD_FILE, Record};

/// A backup folder's name is this and a number.
pub(crate) const BACKUP_PREFIX: &str = "monscope-backup-";
const COURSE_LISTS: [&str; 2] = ["lessons.txt", "topics.txt"];
/// The number of files that a message names, besides those of the course.
const MAX_NAMED_FILES: usize = 5;

/// A file of this release.
pub(super) struct NewFile {
    /// Relative to the folder, with `/` as the separator.
    pub(super) name: String,
    pub(super) contents: Cow<'static, [u8]>,
    /// Whether the file works only with others of the same build, as a script does with its wasm.
    pub(super) is_program: bool,
}

impl NewFile {
    fn checksum(&self) -> Checksum {
        Checksum::of(&self.contents)
    }

    fn is_in_course(&self) -> bool {
        self.name.split('/').any(|part| part == "course")
    }

    fn is_compiled(&self) -> bool {
        let file_name = self.name.rsplit('/').next().unwrap_or_default();
        file_name.ends_with(".wasm") || Pack::from_file_name(file_name).is_some()
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    /// The file is already up to date.
    Skip,
    Write,
    Keep,
    BackUpAndWrite,
    BackUpAndKeep,
}

impl Action {
    fn backs_up(self) -> bool {
        matches!(self, Self::BackUpAndWrite | Self::BackUpAndKeep)
    }

    fn writes(self) -> bool {
        matches!(self, Self::Write | Self::BackUpAndWrite)
    }

    fn keeps(self) -> bool {
        matches!(self, Self::Keep | Self::BackUpAndKeep)
    }
}

struct Step<'a> {
    file: &'a NewFile,
    action: Action,
    old_checksum: Option<Checksum>,
}

/// Writes `files` to `folder`, and reports the user's files that it kept or backed up. Removes nothing.
pub(super) fn write(folder: &Path, files: &[NewFile]) -> Result<()> {
    let planner = Planner { folder, files, record: Record::read(folder) };
    let steps = files.iter().map(|file| planner.plan(file)).collect::<Result<Vec<_>>>()?;
    let has_record = planner.record.is_some();
    remove_stale_files(folder, &steps);
    back_up(folder, &steps, has_record)?;

    // Record both versions first, so that the next run recognizes either if this one is interrupted.
    let mut record = planner.record.unwrap_or_default();
    for step in steps.iter().filter(|step| !step.action.keeps()) {
        record.add(&step.file.name, step.file.checksum());
        if let Some(checksum) = step.old_checksum {
            record.add(&step.file.name, checksum);
        }
    }
    record.write(folder)?;

    for Step { file, action, .. } in &steps {
        if action.writes() {
            own_files::replace(&folder.join(&file.name), &file.contents)?;
        }
        if !action.keeps() {
            record.set(&file.name, file.checksum());
        }
    }
    record.write(folder)?;

    if let Some(names) = list_names(&steps, Action::keeps) {
        output::note(format!("kept your version of {names}"));
        output::help("to get this release's version of a file, delete yours and run this command again");
    }
    Ok(())
}

struct Planner<'a> {
    folder: &'a Path,
    files: &'a [NewFile],
    record: Option<Record>,
}

impl Planner<'_> {
    fn plan<'a>(&self, file: &'a NewFile) -> Result<Step<'a>> {
        let old_contents = match Existing::at(&self.folder.join(&file.name))? {
            Existing::Nothing => return Ok(Step { file, action: Action::Write, old_checksum: None }),
            Existing::Other => return Ok(Step { file, action: self.action_for_edited(file), old_checksum: None }),
            Existing::File(contents) => contents,
        };

        let old_checksum = Checksum::of(&old_contents);
        let action = if old_contents == *file.contents {
            Action::Skip
        } else if old_checksum == file.checksum() || self.is_recorded(file, old_checksum) {
            Action::Write
        } else if self.record.is_some() || self.is_in_linked_folder(file) {
            self.action_for_edited(file)
        } else {
            self.action_without_record(file, &old_contents)
        };
        Ok(Step { file, action, old_checksum: Some(old_checksum) })
    }

    fn action_for_edited(&self, file: &NewFile) -> Action {
        // A program file that was made from another build would break the site.
        let is_outdated = !self.is_recorded(file, file.checksum());
        if file.is_program && is_outdated { Action::BackUpAndWrite } else { Action::Keep }
    }

    /// Chooses the action for a file that may be either an edit or the file of an earlier release.
    fn action_without_record(&self, file: &NewFile, old_contents: &[u8]) -> Action {
        if file.is_compiled() {
            return Action::Write;
        }
        // Every release has written the same `.gitignore`.
        if file.name == ".gitignore" {
            return Action::Keep;
        }
        if self.lists_added_lesson(file, old_contents) { Action::BackUpAndKeep } else { Action::BackUpAndWrite }
    }

    fn is_recorded(&self, file: &NewFile, checksum: Checksum) -> bool {
        self.record.as_ref().is_some_and(|record| record.contains(&file.name, checksum))
    }

    fn is_in_linked_folder(&self, file: &NewFile) -> bool {
        file.name.match_indices('/').any(|(end, _)| self.folder.join(&file.name[..end]).is_symlink())
    }

    /// Returns whether `old_contents` is a list of the course that names a lesson which the user has added.
    fn lists_added_lesson(&self, file: &NewFile, old_contents: &[u8]) -> bool {
        let Some(course) = COURSE_LISTS.iter().find_map(|list| file.name.strip_suffix(list)) else { return false };
        let Ok(index) = fs::read(self.folder.join(course).join(COURSE_LISTS[0])) else { return false };

        let text = String::from_utf8_lossy(old_contents);
        lesson_names(&String::from_utf8_lossy(&index)).iter().any(|lesson| {
            let lesson_folder = format!("{course}{lesson}/");
            let is_built_in = self.files.iter().any(|other| other.name.starts_with(&lesson_folder));
            !is_built_in && self.folder.join(lesson_folder).is_dir() && text.contains(lesson)
        })
    }
}

fn remove_stale_files(folder: &Path, steps: &[Step<'_>]) {
    let subfolders = steps.iter().map(|step| step.file.name.rsplit_once('/').unwrap_or_default().0);
    for subfolder in BTreeSet::from_iter(subfolders) {
        own_files::remove_stale_files(&folder.join(subfolder));
    }
}

fn back_up(folder: &Path, steps: &[Step<'_>], has_record: bool) -> Result<()> {
    let Some(listed_names) = list_names(steps, Action::backs_up) else { return Ok(()) };
    let backup_folder = unused_backup_folder(folder);
    for Step { file, .. } in steps.iter().filter(|step| step.action.backs_up()) {
        let path = folder.join(&file.name);
        let backup_path = backup_folder.join(&file.name);
        let to_error = |error| Error::cannot_write(&backup_path, error);

        output::create_parent_folders(&backup_path).map_err(to_error)?;
        if path.is_file() && !path.is_symlink() {
            fs::copy(&path, &backup_path).map_err(to_error)?;
        } else {
            fs::rename(&path, &backup_path).map_err(to_error)?;
        }
    }

    let backup_label = backup_folder.display();
    if has_record {
        output::note(format!("this release needs its own version of {listed_names}"));
        output::note(format!("kept a copy of your version in `{backup_label}`"));
    } else {
        output::note(format!("the folder has no valid `{RECORD_FILE}`, so monscope cannot tell what you have edited"));
        output::note(format!("kept a copy of each file that differs in `{backup_label}`: {listed_names}"));
    }
    output::help("repeat any changes that you still need, then delete the backup folder");
    Ok(())
}

fn unused_backup_folder(folder: &Path) -> PathBuf {
    let mut candidates = (1_u64..).map(|number| folder.join(format!("{BACKUP_PREFIX}{number}")));
    candidates.find(|path| path.symlink_metadata().is_err()).expect("an unused number")
}

/// Lists the files with a matching action for a message, or returns `None` if there are none.
fn list_names(steps: &[Step<'_>], matches: fn(Action) -> bool) -> Option<String> {
    let files = steps.iter().filter(|step| matches(step.action)).map(|step| step.file);
    let (course_files, other_files): (Vec<_>, Vec<_>) = files.partition(|file| file.is_in_course());

    let named_files = course_files.iter().chain(other_files.iter().take(MAX_NAMED_FILES));
    let mut names: Vec<String> = named_files.map(|file| format!("`{}`", file.name)).collect();
    if other_files.len() > MAX_NAMED_FILES {
        names.push(format!("and {} more", other_files.len() - MAX_NAMED_FILES));
    }
    if names.is_empty() { None } else { Some(names.join(", ")) }
}
