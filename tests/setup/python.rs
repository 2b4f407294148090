//! Which Python setup uses for Sphinx.

use std::fs;

use crate::machine::Machine;
use crate::{TEST_TOOLS, debian};

const BROWSER_TOOLS: &str = "chromium chromedriver chromium-headless-shell";
const OLD_PYTHON_ERROR: [&str; 3] = ["Python 3.13 or later", "found: Python 3.12.9", "or install micromamba"];

/// Creates a machine on which `.ci/setup test-all` has to install only the Python packages.
fn without_sphinx() -> Machine {
    debian().with_rustup().with_tools(TEST_TOOLS).with_tools(BROWSER_TOOLS)
}

fn with_old_python() -> Machine {
    without_sphinx().with_env("PYTHON_VERSION", "3.12.9")
}

#[track_caller]
fn assert_sphinx_uses(machine: &Machine, python: &str) {
    let link = machine.run(". .ci/env && printf %s \"$SPHINX_PYTHON\"");
    assert_eq!(fs::read_link(link).expect("a virtual environment"), machine.path(python));
}

#[test]
fn a_recent_python_is_used_even_with_micromamba() {
    let machine = without_sphinx().with_tools("micromamba");
    machine.run(".ci/setup test-all");
    assert!(machine.calls("micromamba").is_empty());
    assert_sphinx_uses(&machine, "usr/bin/python3");
}

#[test]
fn micromamba_downloads_python_once_if_the_installed_one_is_too_old() {
    let machine = with_old_python().with_tools("micromamba");
    machine.run(".ci/setup test-all");
    machine.assert_system_untouched();
    assert_sphinx_uses(&machine, ".cache/monscope/tools/python-3.13/bin/python3");
    assert_eq!(machine.run(".ci/setup test-all"), "");

    let output = machine.run(". .ci/env && rm \"$SPHINX_PYTHON\" && .ci/setup test-all");
    assert!(output.contains("installing Sphinx"), "{output}");
    assert!(machine.calls("micromamba").is_empty());
}

#[test]
fn a_failed_download_of_python_stops_setup() {
    let machine = with_old_python().with_tools("micromamba");
    machine.assert_fails("CONDA_ERROR=Timeout .ci/setup test-all", &["Timeout", "cannot download Python 3.13"]);
    machine.run(".ci/setup test-all");
}

#[test]
fn an_old_python_without_micromamba_stops_only_the_goals_that_need_it() {
    let machine = with_old_python();
    machine.assert_fails(".ci/setup test-all", &OLD_PYTHON_ERROR);
    assert!(machine.calls("rustup").is_empty());
    machine.run(".ci/setup dist");
}

#[test]
fn an_old_python_from_apt_is_reported() {
    let machine = with_old_python();
    fs::remove_file(machine.path("usr/bin/python3")).expect("a link");
    machine.assert_fails(".ci/setup test-all", &OLD_PYTHON_ERROR);
}
