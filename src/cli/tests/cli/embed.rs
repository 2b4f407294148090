//! `monscope embed`.

use std::fs;

use crate::{capture, monscope};

#[test]
fn the_sphinx_extension_is_written_with_the_site_and_the_lines_for_conf_py() {
    let project = tempfile::tempdir().expect("a temporary folder");
    fs::create_dir(project.path().join("docs")).expect("it is writable");
    fs::write(project.path().join("docs/conf.py"), "").expect("it is writable");

    let output = capture(monscope("embed --sphinx docs/_ext").current_dir(&project));
    assert_eq!((output.status, output.stdout.as_str()), (0, "docs/_ext/sphinx_monscope\n"), "{}", output.stderr);
    assert!(output.stderr.contains("\nsys.path.insert(0, os.path.abspath(\"_ext\"))\n"), "{}", output.stderr);
    assert!(output.stderr.contains("need a web server"), "{}", output.stderr);
    for name in ["__init__.py", ".gitignore", "dist/index.html", "dist/stills/leader-dies.svg"] {
        assert!(project.path().join("docs/_ext/sphinx_monscope").join(name).is_file(), "{name}");
    }
}
