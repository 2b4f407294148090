//! Updates a folder from `monscope embed` without losing the user's changes.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use monscope_core::lesson::lesson_names;
use monscope_site::is_pack;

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
        file_name.ends_with(".wasm") || is_pack(file_name)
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

struct Step {
    file: NewFile,
    action: Action,
}

/// The planned changes to a folder. Nothing is written before [`Self::apply`].
pub(super) struct Update<'a> {
    folder: &'a Path,
    record: Option<Record>,
    steps: Vec<Step>,
}

impl<'a> Update<'a> {
    pub(super) fn new(folder: &'a Path) -> Self {
        Self { folder, record: Record::read(folder), steps: Vec::new() }
    }

    /// Decides what to do with each file.
    pub(super) fn add(&mut self, files: Vec<NewFile>) -> Result<()> {
        let planner = Planner { folder: self.folder, files: &files, record: self.record.as_ref() };
        let actions = files.iter().map(|file| planner.plan(file)).collect::<Result<Vec<_>>>()?;
        self.steps.extend(files.into_iter().zip(actions).map(|(file, action)| Step { file, action }));
        Ok(())
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Returns the contents that a file will have after the update, or `None` if it will not exist.
    pub(super) fn read(&self, name: &str) -> Result<Option<Cow<'_, [u8]>>> {
        if let Some(step) = self.steps.iter().find(|step| step.file.name == name)
            && !step.action.keeps()
        {
            return Ok(Some(Cow::Borrowed(&step.file.contents)));
        }

        let path = self.path(name);
        if !path.is_file() {
            return Ok(None);
        }
        let contents = fs::read(&path).map_err(|error| Error::cannot_read(&path, error))?;
        Ok(Some(contents.into()))
    }

    /// Writes the files, and reports the user's files that it kept or backed up. Removes none of the user's files.
    pub(super) fn apply(self) -> Result<()> {
        let Self { folder, record, steps } = self;
        remove_stale_files(folder, &steps);
        let backup_folder = back_up(folder, &steps, record.is_some())?;

        write_files(folder, &steps, record).map_err(|error| match &backup_folder {
            Some(path) => {
                error.help(format!("keep `{}`, which may have the only copy of your changes", path.display()))
            }
            None => error,
        })?;

        if backup_folder.is_some() {
            output::help("repeat any changes that you still need, then delete the backup folder");
        }
        if let Some(names) = list_names(&steps, Action::keeps) {
            output::note(format!("kept your version of {names}"));
            output::help("to get this release's version of a file, delete yours and run this command again");
        }
        Ok(())
    }
}

fn write_files(folder: &Path, steps: &[Step], mut record: Option<Record>) -> Result<()> {
    // Add the new versions first, so that the next run recognizes either version if this one is interrupted. The record
    // of an edited file stays as it is, and so does a missing record, so that the next run makes a backup again.
    if let Some(record) = &mut record {
        for Step { file, action } in steps {
            if matches!(action, Action::Skip | Action::Write) {
                record.add(&file.name, file.checksum());
            }
        }
        record.write(folder)?;
    }

    let mut record = record.unwrap_or_default();
    for Step { file, action } in steps {
        if action.writes() {
            own_files::replace(&folder.join(&file.name), &file.contents)?;
        }
        if !action.keeps() {
            record.set(&file.name, file.checksum());
        }
    }
    record.write(folder)
}

struct Planner<'a> {
    folder: &'a Path,
    files: &'a [NewFile],
    record: Option<&'a Record>,
}

impl Planner<'_> {
    fn plan(&self, file: &NewFile) -> Result<Action> {
        let old_contents = match Existing::at(&self.folder.join(&file.name))? {
            Existing::Nothing => return Ok(Action::Write),
            Existing::Other => return Ok(self.action_for_edited(file)),
            Existing::File(contents) => contents,
        };

        let old_checksum = Checksum::of(&old_contents);
        Ok(if old_contents == *file.contents {
            Action::Skip
        } else if old_checksum == file.checksum() || self.is_recorded(file, old_checksum) {
            Action::Write
        } else if self.record.is_some() || self.is_in_linked_folder(file) {
            self.action_for_edited(file)
        } else {
            self.action_without_record(file, &old_contents)
        })
    }

    fn action_for_edited(&self, file: &NewFile) -> Action {
        // A program file that was made from another build would break the site.
        let is_from_this_build = self.record.is_some_and(|record| record.has_only(&file.name, file.checksum()));
        if file.is_program && !is_from_this_build { Action::BackUpAndWrite } else { Action::Keep }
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
        self.record.is_some_and(|record| record.contains(&file.name, checksum))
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

fn remove_stale_files(folder: &Path, steps: &[Step]) {
    let subfolders = steps.iter().map(|step| step.file.name.rsplit_once('/').unwrap_or_default().0);
    for subfolder in BTreeSet::from_iter(subfolders) {
        own_files::remove_stale_files(&folder.join(subfolder));
    }
}

/// Returns the backup folder, if one was needed.
fn back_up(folder: &Path, steps: &[Step], has_record: bool) -> Result<Option<PathBuf>> {
    let Some(listed_names) = list_names(steps, Action::backs_up) else { return Ok(None) };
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
    Ok(Some(backup_folder))
}

fn unused_backup_folder(folder: &Path) -> PathBuf {
    let mut candidates = (1_u64..).map(|number| folder.join(format!("{BACKUP_PREFIX}{number}")));
    candidates.find(|path| path.symlink_metadata().is_err()).expect("an unused number")
}

/// Lists the files with a matching action for a message, or returns `None` if there are none.
fn list_names(steps: &[Step], matches: fn(Action) -> bool) -> Option<String> {
    let files = steps.iter().filter(|step| matches(step.action)).map(|step| &step.file);
    let (course_files, other_files): (Vec<_>, Vec<_>) = files.partition(|file| file.is_in_course());

    let named_files = course_files.iter().chain(other_files.iter().take(MAX_NAMED_FILES));
    let mut names: Vec<String> = named_files.map(|file| format!("`{}`", file.name)).collect();
    if other_files.len() > MAX_NAMED_FILES {
        names.push(format!("and {} more", other_files.len() - MAX_NAMED_FILES));
    }
    if names.is_empty() { None } else { Some(names.join(", ")) }
}
