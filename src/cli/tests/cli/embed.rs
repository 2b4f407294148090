//! Tests of `monscope embed`.

use std::fs;
use std::path::MAIN_SEPARATOR;

use crate::{capture, monscope, stdout_of};

#[test]
fn the_folder_has_the_version_in_its_name_and_a_preview_of_each_scenario() {
    let project = tempfile::tempdir().expect("a temporary folder");
    let output = capture(monscope("embed static").current_dir(&project));
    let folder = format!("static{MAIN_SEPARATOR}{}", stdout_of("--version").trim().replace(' ', "-"));
    assert_eq!((output.status, output.stdout.trim()), (0, folder.as_str()), "{}", output.stderr);

    let stills_dir = project.path().join(folder).join("stills");
    for name in stdout_of("list").lines().filter_map(|line| line.split_whitespace().next()) {
        for extension in ["svg", "txt"] {
            assert!(stills_dir.join(name).with_extension(extension).is_file(), "{name}.{extension}");
        }
    }
}

#[test]
fn sphinx_writes_the_extension_and_prints_conf_py_setup() {
    let project = tempfile::tempdir().expect("a temporary folder");
    fs::create_dir(project.path().join("docs")).expect("a writable folder");
    fs::write(project.path().join("docs/conf.py"), "").expect("a writable folder");

    let output = capture(monscope("embed --sphinx docs/_ext").current_dir(&project));
    let expected = format!("docs/_ext{MAIN_SEPARATOR}sphinx_monscope\n");
    assert_eq!((output.status, output.stdout), (0, expected), "{}", output.stderr);
    assert!(output.stderr.contains("\nsys.path.insert(0, os.path.abspath(\"_ext\"))\n"), "{}", output.stderr);
    assert!(output.stderr.contains("opened from disk"), "{}", output.stderr);
    for name in
        ["__init__.py", ".gitignore", "dist/index.html", "dist/monscope-offline-app.js", "dist/stills/leader-dies.svg"]
    {
        assert!(project.path().join("docs/_ext/sphinx_monscope").join(name).is_file(), "{name}");
    }
}

#[test]
fn a_figures_folder_is_a_small_package_without_the_application() {
    let project = tempfile::tempdir().expect("a temporary folder");
    let output = capture(monscope("embed --figures .").current_dir(&project));
    assert_eq!(output.status, 0, "{}", output.stderr);
    assert!(output.stderr.contains("<mon-figure ") && !output.stderr.contains("stills/"), "{}", output.stderr);

    let folder = project.path().join(output.stdout.trim());
    let read_file = |name: &str| fs::read_to_string(folder.join(name)).expect("the file was written");
    let entries = fs::read_dir(&folder).expect("the folder was written").flatten();
    assert!(entries.filter(|entry| entry.file_name() != ".monscope-record").count() <= 21);
    assert!(read_file("monscope-offline-figure.js").contains("\"monscope-blocks.js\":"));
    assert!(!folder.join("monscope-offline-app.js").exists());
    assert!(!folder.join("index.html").exists() && !folder.join("stills").exists());
    assert_eq!(read_file("site.js"), "export const hasPage = false;\n");
    assert_eq!(read_file("monscope-blocks.js"), "// figures");

    let manifest: serde_json::Value = serde_json::from_str(&read_file("package.json")).expect("valid JSON");
    assert!(manifest["exports"]["."].is_null());
    for target in manifest["exports"]["./figure"].as_object().expect("export conditions").values() {
        assert!(folder.join(target.as_str().expect("a path")).is_file(), "{target}");
    }
}

#[test]
fn figures_update_their_own_folder_but_do_not_overwrite_the_application() {
    let project = tempfile::tempdir().expect("a temporary folder");
    let run_embed = || capture(monscope("embed --figures --sphinx .").current_dir(&project));
    let dist_dir = project.path().join("sphinx_monscope/dist");
    assert_eq!((run_embed().status, run_embed().status), (0, 0));
    assert!(dist_dir.join("monscope-figure.js").is_file() && !dist_dir.join("package.json").exists());

    for name in ["monscope-element.js", "site.js"] {
        fs::write(dist_dir.join(name), "// application").expect("a writable folder");
    }
    let output = run_embed();
    assert_eq!(output.status, 2);
    assert!(output.stderr.contains("omit `--figures`"), "{}", output.stderr);
    assert_eq!(fs::read_to_string(dist_dir.join("site.js")).expect("the file is kept"), "// application");
}

#[test]
fn embed_needs_no_other_program_and_warns_only_about_an_unoptimized_build() {
    for (fixture, should_warn) in [("", false), ("unoptimized", true)] {
        let project = tempfile::tempdir().expect("a temporary folder");
        let mut command = monscope("embed --figures .");
        let output = capture(command.env("MONSCOPE_FIXTURE", fixture).env("PATH", "").current_dir(&project));
        assert_eq!(output.status, 0, "{}", output.stderr);
        assert_eq!(output.stderr.contains("built without `wasm-opt`"), should_warn, "{}", output.stderr);
        assert!(project.path().join(output.stdout.trim()).join("monscope-figure-app_bg.wasm").is_file());
    }
}
