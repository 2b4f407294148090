//! Tests that `monscope picture --steps` replaces only its own slides.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use crate::{Output, STORED_DIR, capture, monscope};

fn draw(folder: &Path, slide_count: usize) -> io::Result<Output> {
    let scenario = tempfile::NamedTempFile::new()?;
    let notes: String = (1..=slide_count).map(|number| format!("note {number}s \"Step {number}\"\n")).collect();
    fs::write(&scenario, format!("monitors 3\n{notes}"))?;
    Ok(capture(monscope("picture --steps").arg(folder).arg(scenario.path())))
}

fn read_all(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        files.insert(entry.file_name().to_string_lossy().into_owned(), fs::read_to_string(entry.path())?);
    }
    Ok(files)
}

fn stored_slides(format: &str) -> io::Result<Vec<String>> {
    let files = read_all(&Path::new(STORED_DIR).join(format))?;
    Ok(files.into_iter().filter(|(name, _)| name.ends_with(".svg")).map(|(_, svg)| svg).collect())
}

/// Asserts that `contents` blocks a deck as `02.svg`, and survives it as `09.svg`.
fn assert_is_kept(contents: &str) -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    draw(folder.path(), 3)?;
    fs::write(folder.path().join("02.svg"), contents)?;
    let before = read_all(folder.path())?;
    let output = draw(folder.path(), 2)?;
    assert!(output.status == 2 && output.stderr.contains("02.svg"), "{contents}");
    assert_eq!(read_all(folder.path())?, before);

    fs::rename(folder.path().join("02.svg"), folder.path().join("09.svg"))?;
    let output = draw(folder.path(), 2)?;
    assert!(output.status == 0 && output.stderr.contains("09.svg"), "{}", output.stderr);
    assert_eq!(read_all(folder.path())?["09.svg"], contents);
    Ok(())
}

#[test]
fn a_deck_replaces_the_slides_of_any_release() -> io::Result<()> {
    for svg in stored_slides("slide-0")? {
        let folder = tempfile::tempdir()?;
        for name in ["01.svg", "03.svg", "001.svg", "favorite.svg"] {
            fs::write(folder.path().join(name), &svg)?;
        }
        assert_eq!(draw(folder.path(), 2)?.stderr, "");
        assert_eq!(Vec::from_iter(read_all(folder.path())?.keys()), ["01.svg", "02.svg", "favorite.svg"]);
    }

    for svg in stored_slides("slide-1")? {
        let folder = tempfile::tempdir()?;
        fs::write(folder.path().join("01.svg"), svg)?;
        for slide_count in [5, 2] {
            assert_eq!(draw(folder.path(), slide_count)?.stderr, "");
            assert_eq!(read_all(folder.path())?.len(), slide_count);
        }
    }
    Ok(())
}

#[test]
fn an_edited_or_renamed_slide_and_any_other_file_are_kept() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    draw(folder.path(), 2)?;
    let slides = read_all(folder.path())?;
    assert_is_kept(&slides["02.svg"].replace("Step 2", "My step"))?;
    assert_is_kept(&slides["01.svg"])?;
    assert_is_kept("")?;
    assert_is_kept(r#"<svg xmlns="http://www.w3.org/2000/svg" width="800" height="450" viewBox="0 0 800 450"></svg>"#)?;
    assert_is_kept(&crate::stdout_of("picture leader-dies --size 800x450 --notes"))
}

#[test]
fn a_copy_of_an_earlier_slide_beyond_the_deck_is_kept() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    for name in ["01.svg", "02.svg", "2024.svg"] {
        fs::write(folder.path().join(name), &stored_slides("slide-0")?[0])?;
    }
    assert!(draw(folder.path(), 1)?.stderr.contains("2024.svg"));
    assert_eq!(Vec::from_iter(read_all(folder.path())?.keys()), ["01.svg", "2024.svg"]);
    Ok(())
}

#[test]
fn an_earlier_slide_with_other_markup_is_kept() -> io::Result<()> {
    let svg = &stored_slides("slide-0")?[0];
    for (from, to) in [
        ("</svg>", "</svg>\n"),
        ("</svg>", "<image href=\"logo.png\"/></svg>"),
        ("</svg>", "<text fill=\"red\" x=\"1\" y=\"1\">Look</text></svg>"),
        ("<svg ", "<svg xmlns:inkscape=\"http://www.inkscape.org/namespaces/inkscape\" "),
        ("<circle ", "<circle id=\"circle1\" "),
        ("<circle ", "\n<circle "),
    ] {
        assert_is_kept(&svg.replacen(from, to, 1))?;
    }
    Ok(())
}

#[cfg(unix)]
#[test]
fn a_link_is_not_a_slide() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    draw(&folder.path().join("deck"), 1)?;
    std::os::unix::fs::symlink("deck/01.svg", folder.path().join("01.svg"))?;
    assert_eq!(draw(folder.path(), 1)?.status, 2);
    Ok(())
}

#[test]
fn temporary_files_are_removed_unless_a_running_command_has_locked_them() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join(".monscope-1.tmp"), "half")?;
    let locked_file = fs::File::create(folder.path().join(".monscope-2.tmp"))?;
    locked_file.lock()?;

    assert_eq!(draw(folder.path(), 2)?.status, 0);
    drop(locked_file);
    assert_eq!(Vec::from_iter(read_all(folder.path())?.keys()), [".monscope-2.tmp", "01.svg", "02.svg"]);
    Ok(())
}
