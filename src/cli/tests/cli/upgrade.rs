//! Tests that `monscope embed` upgrades a folder without losing the user's changes.

use std::fs;
use std::path::PathBuf;

use monscope_core::lesson::pack_course;
use tempfile::TempDir;

use crate::{STORED_DIR, capture, monscope};

const RECORD: &str = ".monscope-record";
const COURSE_PACK: &str = "monscope-offline-course.js";
const LESSON: &str = "course/first/lesson.en.txt";

/// A folder that release 1 of the fixture wrote. Each file that differs between releases contains `release N`.
struct Folder {
    project: TempDir,
    path: PathBuf,
    args: &'static str,
}

impl Folder {
    fn new(args: &'static str) -> Self {
        let project = tempfile::tempdir().expect("a temporary folder");
        let output = capture(monscope(args).env("MONSCOPE_FIXTURE", "release 1").current_dir(&project));
        Self { path: project.path().join(output.stdout.trim()), project, args }
    }

    /// Runs the command of a release again, and returns its messages.
    fn upgrade(&self, release: u8) -> String {
        let mut command = monscope(self.args);
        let output = capture(command.env("MONSCOPE_FIXTURE", format!("release {release}")).current_dir(&self.project));
        assert_eq!(output.status, 0, "{}", output.stderr);
        output.stderr
    }

    /// Runs an upgrade that fails after `index.html`, at a folder that it cannot create. Returns its messages.
    #[cfg(unix)]
    fn fail_to_upgrade(&self) -> String {
        let obstacle = self.path.join("course/second");
        std::os::unix::fs::symlink("nowhere", &obstacle).expect("a writable folder");
        let output = capture(monscope(self.args).env("MONSCOPE_FIXTURE", "release 2").current_dir(&self.project));
        assert_eq!(output.status, 2, "{}", output.stderr);
        fs::remove_file(obstacle).expect("a removable link");
        output.stderr
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    fn write(&self, name: &str, contents: &str) {
        let path = self.path.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
        fs::write(path, contents).expect("a writable file");
    }

    fn remove(&self, name: &str) {
        fs::remove_file(self.path.join(name)).expect("a removable file");
    }

    fn has(&self, name: &str) -> bool {
        self.path.join(name).exists()
    }

    fn add_lesson(&self) {
        self.write("course/own/lesson.en.txt", "title Own");
        self.write("course/lessons.txt", "first\nown\n");
    }
}

fn read_stored(name: &str) -> String {
    fs::read_to_string(format!("{STORED_DIR}/embed-record-1/{name}")).expect("a stored file")
}

#[test]
fn an_edited_course_stays_and_unchanged_files_are_upgraded() {
    let folder = Folder::new("embed .");
    folder.add_lesson();
    folder.write(LESSON, "edited");
    folder.write("course/second/lesson.en.txt", "at a name of release 2");
    folder.remove("course/first/lesson.zh.txt");

    for release in [1, 2, 2, 3] {
        let messages = folder.upgrade(release);
        assert!(messages.contains("kept your version of") && messages.contains(LESSON), "{messages}");
        assert_eq!(folder.read(LESSON), "edited");
        assert_eq!(folder.read("course/lessons.txt"), "first\nown\n");
        assert_eq!(folder.read("course/second/lesson.en.txt"), "at a name of release 2");
        for name in ["course/topics.txt", "course/first/lesson.zh.txt", "index.html"] {
            assert_eq!(folder.read(name), format!("release {release}\n"), "{name}");
        }
    }
    assert!(!folder.has("monscope-backup-1"));
}

#[test]
fn the_packed_course_is_the_one_in_the_folder() {
    for (args, prefix) in [("embed .", ""), ("embed --sphinx .", "dist/")] {
        let folder = Folder::new(args);
        let write = |name: &str, contents| folder.write(&format!("{prefix}{name}"), contents);
        write("course/lessons.txt", "\u{feff}week/第一课\r\nsecond\r\n");
        write("course/week/第一课/lesson.en.txt", "monitors 1");
        write("course/week/第一课/lesson.zh.txt", "monitors 2 # 添加");
        write("course/unlisted/lesson.en.txt", "monitors 3\nat 9s resume a");
        write("course/answers.txt", "no lesson");
        write(LESSON, "monitors 5");

        for release in [2, 2] {
            let messages = folder.upgrade(release);
            let warnings = Vec::from_iter(messages.lines().filter(|line| line.starts_with("warning")));
            assert!(
                matches!(warnings[..], [missing, error] if missing.contains("`course/second/lesson.zh.txt` is missing")
                    && error.contains("course/unlisted/lesson.en.txt: line 2, column 1: The action")),
                "{messages}"
            );

            let expected_files = [
                ("course/lessons.txt", "\u{feff}week/第一课\r\nsecond\r\n"),
                ("course/topics.txt", "release 2\n"),
                (LESSON, "monitors 5"),
                ("course/first/lesson.zh.txt", "release 2\n"),
                ("course/second/lesson.en.txt", "release 2\n"),
                ("course/unlisted/lesson.en.txt", "monitors 3\nat 9s resume a"),
                ("course/week/第一课/lesson.en.txt", "monitors 1"),
                ("course/week/第一课/lesson.zh.txt", "monitors 2 # 添加"),
            ];
            let script = folder.read(&format!("{prefix}{COURSE_PACK}"));
            assert_eq!(script, pack_course(&expected_files.map(|(url, text)| (url.to_owned(), text))));
            assert!(script.is_ascii());
        }
        assert!(!folder.has("monscope-backup-1"));
    }
}

#[test]
fn a_kept_edit_is_packed_for_pages_on_disk() {
    let folder = Folder::new("embed .");
    let read_packs = || ["monscope-offline-app.js", "monscope-offline-figure.js"].map(|name| folder.read(name));
    let original_packs = read_packs();

    folder.write("words.zh.txt", "edited");
    folder.upgrade(1);
    assert!(read_packs().iter().all(|pack| !original_packs.contains(pack)));

    folder.remove("words.zh.txt");
    folder.upgrade(1);
    assert_eq!(read_packs(), original_packs);
    assert!(!folder.has("monscope-backup-1"));
}

#[test]
fn an_edited_program_file_stays_until_a_release_changes_it_and_is_then_backed_up() {
    for (args, name) in [
        ("embed .", "index.html"),
        ("embed --figures .", "words.zh.txt"),
        ("embed --sphinx .", "__init__.py"),
        ("embed --sphinx --figures .", "dist/loader.js"),
    ] {
        let folder = Folder::new(args);
        folder.write("monscope-backup-1", "in the way");
        folder.write(name, "edited");
        assert!(folder.upgrade(1).contains(name));
        assert_eq!(folder.read(name), "edited");

        let messages = folder.upgrade(2);
        assert!(messages.contains(name) && messages.contains("monscope-backup-2"), "{messages}");
        assert_eq!(folder.read(name), "release 2\n");
        assert_eq!(folder.read(&format!("monscope-backup-2/{name}")), "edited");
        assert_eq!(folder.read("monscope-backup-1"), "in the way");
        assert!(!folder.upgrade(3).contains("kept"));
    }
}

#[test]
fn sphinx_keeps_an_edited_course_and_gitignore() {
    let folder = Folder::new("embed --sphinx .");
    folder.write(".gitignore", "edited");
    folder.write("dist/course/topics.txt", "edited");
    folder.upgrade(2);
    assert_eq!([folder.read(".gitignore"), folder.read("dist/course/topics.txt")], ["edited"; 2]);

    folder.remove(RECORD);
    folder.upgrade(3);
    assert_eq!([folder.read(".gitignore"), folder.read("monscope-backup-1/dist/course/topics.txt")], ["edited"; 2]);
}

#[test]
fn without_a_valid_record_each_file_that_differs_is_copied_and_an_added_lesson_stays_listed() {
    for record in [None, Some(""), Some("monscope record v1\n<<<<<<< HEAD\n"), Some("monscope record v2\n")] {
        let folder = Folder::new("embed .");
        match record {
            Some(text) => folder.write(RECORD, text),
            None => folder.remove(RECORD),
        }
        folder.add_lesson();
        folder.write(LESSON, "edited");
        folder.write("index.html", "edited");

        let messages = folder.upgrade(2);
        assert!(messages.contains("kept a copy") && messages.contains(LESSON), "{messages}");
        for name in [LESSON, "index.html"] {
            assert_eq!(folder.read(name), "release 2\n");
            assert_eq!(folder.read(&format!("monscope-backup-1/{name}")), "edited");
        }
        assert!(!folder.has("monscope-backup-1/page.wasm") && !folder.has("monscope-backup-1/package.json"));

        folder.upgrade(3);
        assert_eq!([folder.read(LESSON), folder.read("course/lessons.txt")], ["release 3\n", "first\nown\n"]);
        assert!(!folder.has("monscope-backup-2"));
    }
}

#[cfg(unix)]
#[test]
fn after_a_failed_upgrade_an_edit_is_backed_up_again() {
    for has_record in [true, false] {
        let folder = Folder::new("embed .");
        if !has_record {
            folder.remove(RECORD);
        }
        folder.write("index.html", "edited");
        let messages = folder.fail_to_upgrade();
        assert!(messages.contains("monscope-backup-1") && !messages.contains("delete"), "{messages}");

        // The command could also have failed before it replaced this file.
        fs::rename(folder.path.join("monscope-backup-1/index.html"), folder.path.join("index.html")).expect("a backup");
        fs::remove_dir_all(folder.path.join("monscope-backup-1")).expect("a removable folder");

        let messages = folder.upgrade(2);
        assert!(messages.contains("index.html") && messages.contains("delete the backup folder"), "{messages}");
        assert_eq!([folder.read("index.html"), folder.read("monscope-backup-1/index.html")], ["release 2\n", "edited"]);
    }
}

#[cfg(unix)]
#[test]
fn a_program_file_that_is_edited_after_a_failed_upgrade_is_not_taken_for_the_new_release() {
    let folder = Folder::new("embed .");
    folder.fail_to_upgrade();
    folder.write("loader.js", "release 1, edited");

    folder.upgrade(2);
    assert_eq!(folder.read("loader.js"), "release 2\n");
    assert_eq!(folder.read("monscope-backup-1/loader.js"), "release 1, edited");
}

#[test]
fn line_endings_from_git_are_not_an_edit() {
    let folder = Folder::new("embed .");
    for name in [RECORD, LESSON, "index.html"] {
        folder.write(name, &folder.read(name).replace('\n', "\r\n"));
    }
    assert!(!folder.upgrade(2).contains("kept"));
    assert_eq!(folder.read(LESSON), "release 2\n");
}

#[test]
fn the_record_of_a_release_distinguishes_its_files_from_edited_ones() {
    let folder = Folder::new("embed .");
    fs::remove_dir_all(&folder.path).expect("a removable folder");
    folder.write(RECORD, &read_stored("bd42ae52-complete.txt"));
    folder.write("course/lessons.txt", &read_stored("bd42ae52-lessons.txt"));
    folder.write("course/topics.txt", "edited");

    folder.upgrade(2);
    assert_eq!([folder.read("course/lessons.txt"), folder.read("course/topics.txt")], ["first\nsecond\n", "edited"]);
    assert!(!folder.has("monscope-backup-1"));
}

/// The stored record is that of an upgrade from release 1 to 2 that was interrupted.
#[test]
fn either_version_of_an_interrupted_upgrade_is_replaced() {
    let folder = Folder::new("embed .");
    folder.write(RECORD, &read_stored("bd42ae52-interrupted.txt"));
    folder.write("course/topics.txt", "release 2\n");
    // These scripts bundle the fixture's files, whose lists have changed since the record was stored.
    for name in ["monscope-offline-figure.js", "monscope-offline-app.js", COURSE_PACK] {
        folder.remove(name);
    }

    assert!(!folder.upgrade(3).contains("kept"));
    assert_eq!([folder.read(LESSON), folder.read("course/topics.txt")], ["release 3\n"; 2]);
}

#[cfg(unix)]
#[test]
fn the_target_of_a_link_is_never_changed() -> std::io::Result<()> {
    use std::os::unix::fs::symlink;

    let folder = Folder::new("embed .");
    let outside = folder.project.path();
    fs::write(outside.join("own.html"), "own")?;
    folder.remove("index.html");
    symlink(outside.join("own.html"), folder.path.join("index.html"))?;
    folder.write(LESSON, "edited");
    fs::rename(folder.path.join("course"), outside.join("course"))?;
    symlink(outside.join("course"), folder.path.join("course"))?;
    folder.remove(RECORD);

    folder.upgrade(2);
    assert_eq!(fs::read_to_string(outside.join("own.html"))?, "own");
    assert_eq!([folder.read("index.html"), folder.read("monscope-backup-1/index.html")], ["release 2\n", "own"]);
    assert_eq!(folder.read(LESSON), "edited");
    Ok(())
}

#[test]
fn temporary_files_are_removed_unless_a_running_command_has_locked_them() -> std::io::Result<()> {
    let folder = Folder::new("embed .");
    let stale_names = [".monscope-1.tmp", "films/.monscope-23375.tmp", "course/first/.monscope-2.tmp"];
    let other_names = ["films/.monscope-3.tmp", ".monscope-notes.tmp"];
    for name in stale_names.iter().chain(&other_names) {
        folder.write(name, "half");
    }
    let locked_file = fs::File::open(folder.path.join(other_names[0]))?;
    locked_file.lock()?;

    folder.upgrade(1);
    assert_eq!(stale_names.map(|name| folder.has(name)), [false; 3]);
    assert_eq!(other_names.map(|name| folder.has(name)), [true; 2]);
    Ok(())
}

#[test]
fn check_skips_a_backup() {
    let folder = Folder::new("embed --figures .");
    folder.write("../page.html", "<p>No figures");
    folder.write("monscope-backup-1/primer.html", "<mon-figure scenario=\"unknown\"></mon-figure>");
    let output = capture(monscope("check .").current_dir(&folder.project));
    assert_eq!(output.status, 0, "{}", output.stdout);
}
