//! Runs the real setup scripts on mock machines. Nothing is downloaded or installed.
#![cfg(unix)]

mod machine;
mod python;
mod tools;

use machine::Machine;

/// What `make test-all` needs, apart from Rust and a browser.
const TEST_TOOLS: &str = "node npm python3 trunk wasm-bindgen wasm-bindgen-test-runner esbuild";
const SHELL_WARNING: &str = "warning: Chromium's headless shell is missing";

fn debian() -> Machine {
    Machine::linux("debian").with_tools("sudo")
}

fn ubuntu() -> Machine {
    Machine::linux("ubuntu").with_tools("sudo")
}

fn all_systems() -> [Machine; 4] {
    [Machine::macos(), ubuntu(), Machine::linux("fedora"), debian()]
}

/// Returns the packages that the last command asked apt for, and asserts that apt could not remove others.
fn requested_packages(machine: &Machine) -> String {
    let calls = machine.calls("apt-get");
    let installs = calls.iter().filter(|call| !call.ends_with(" update")).map(|call| {
        assert!(call.contains("--no-remove") && !call.contains("--fix-broken"), "{call}");
        call.split_once(" install ").expect("an installation").1
    });
    installs.collect::<Vec<_>>().join(" ")
}

#[test]
fn with_rustup_the_tests_need_nothing_and_the_page_needs_only_the_wasm_target() {
    for machine in all_systems().map(Machine::with_rustup) {
        assert_eq!(machine.run(".ci/setup test"), "");
        machine.run(".ci/setup run");
        assert_eq!(machine.calls("rustup"), ["target add wasm32-unknown-unknown"]);
        machine.assert_system_untouched();
        assert_eq!(machine.run(".ci/setup run"), "");
    }
}

#[test]
fn missing_rust_and_a_failure_of_rustup_are_reported() {
    for machine in all_systems() {
        machine.assert_fails(".ci/setup test", &["found: none", "https://rustup.rs"]);
        let machine = machine.with_rustup().with_env("RUSTUP_ERROR", "the disk is full");
        machine.assert_fails(".ci/setup run", &["the disk is full", "could not add the wasm32-unknown-unknown target"]);
        machine.assert_system_untouched();
    }
}

#[test]
fn an_old_toolchain_stops_setup_before_any_installation() {
    let machine = debian().with_rustup().with_env("RUST_VERSION", "1.99.0");
    for goal in ["test", "run", "test-all"] {
        machine.assert_fails(
            &format!(".ci/setup {goal}"),
            &["Rust 1.100 or later", "found: rustc 1.99.0", "rustup update"],
        );
        machine.assert_system_untouched();
    }
}

#[test]
fn missing_node_or_npm_stops_setup_before_any_installation() {
    let machine = debian().with_rustup();
    machine.assert_fails(".ci/setup build", &["Node.js 26.0 or later", "found: none", "https://nodejs.org"]);
    machine.assert_system_untouched();
    let machine = machine.with_tools("node");
    machine.assert_fails(".ci/setup build", &["npm is required"]);
    machine.assert_system_untouched();
}

#[test]
fn rust_without_rustup_can_run_the_tests() {
    let machine = Machine::linux("fedora").with_tools("rustc cargo");
    assert_eq!(machine.run(".ci/setup test"), "");
    machine.assert_fails(".ci/setup run", &["lacks the wasm32-unknown-unknown target", "https://rustup.rs"]);
}

#[test]
fn another_rust_that_hides_rustups_is_reported() {
    let machine = debian().with_rustup().with_tools("rustc cargo");
    machine.assert_fails("PATH=$HOME/usr/bin:$PATH .ci/setup run", &["usr/bin/rustc lacks", "first on the PATH"]);
    machine.assert_system_untouched();
}

#[test]
fn without_apt_all_missing_tools_are_named_before_any_download() {
    Machine::bare().with_rustup().assert_fails(".ci/setup test", &["a C compiler", "xcode-select --install"]);
    for machine in [Machine::macos(), Machine::linux("fedora")].map(Machine::with_rustup) {
        let machine = machine.with_tools("node npm");
        machine.assert_fails(".ci/setup test-all", &["Python 3.13", "Google Chrome", "ChromeDriver"]);
        assert!(machine.calls("rustup").is_empty());
    }
}

#[test]
fn macos_uses_chrome_from_applications_and_needs_a_newer_python() {
    let chrome = "Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
    let machine = Machine::macos().with_rustup().with_tools(TEST_TOOLS).with_tools("chromedriver").with_program(chrome);
    machine.assert_fails("PYTHON_VERSION=3.9.6 .ci/setup test-all", &["Python 3.13 or later", "found: Python 3.9.6"]);
    machine.run(".ci/setup test-all");
    assert!(machine.run(". .ci/env && printf %s \"$CHROMIUM\"").ends_with(chrome));
}

#[test]
fn a_missing_headless_shell_is_only_a_warning() {
    for machine in [ubuntu(), Machine::linux("debian")] {
        let machine = machine.with_rustup().with_tools(TEST_TOOLS).with_tools("google-chrome chromedriver");
        assert!(machine.run(".ci/setup test-all").contains(SHELL_WARNING));
        machine.assert_system_untouched();
        assert_eq!(machine.with_tools("chromium-headless-shell").run(".ci/setup test-all"), "");
    }
}

#[test]
fn an_unavailable_headless_shell_is_requested_only_once() {
    let machine = ubuntu().with_rustup().with_tools(TEST_TOOLS);
    let output = machine.run("UNAVAILABLE_PACKAGE=chromium-headless-shell .ci/setup test-all");
    assert!(output.contains("Unable to locate package chromium-headless-shell"), "{output}");
    assert_eq!(requested_packages(&machine), "chromium chromium-driver chromium-headless-shell");
    assert!(machine.run(".ci/setup test-all").contains(SHELL_WARNING));
    machine.assert_system_untouched();
}

#[test]
fn without_sudo_setup_prints_the_command_for_root() {
    let machine = Machine::linux("debian").with_rustup().with_tools(TEST_TOOLS);
    machine.assert_fails(".ci/setup test-all", &["as root: apt-get install chromium chromium-driver"]);
}

#[test]
fn a_half_configured_package_is_never_repaired() {
    let machine = debian().with_rustup().with_env("DPKG_PROBLEM", "cups is only half configured");
    machine.run(".ci/setup run");
    machine.assert_system_untouched();
    let machine = machine.with_tools(TEST_TOOLS);
    machine.assert_fails(".ci/setup test-all", &["dpkg --audit", "apt-get install chromium"]);
    machine.assert_system_untouched();
}

#[test]
fn ci_checks_the_node_version_first_and_then_runs_all_cases() {
    let tools = "make mdbook shellcheck chromium chromedriver";
    let machine = Machine::macos().with_rustup().with_tools(TEST_TOOLS).with_tools(tools);
    for version in ["18.20.4", "25.9.0"] {
        machine.assert_fails(&format!("NODE_VERSION={version} .ci/run"), &["Node.js 26.0 or later", version]);
        assert_eq!((machine.calls("make").len(), machine.calls("rustup").len()), (1, 0));
    }
    let output = machine.run("NODE_VERSION=26.0.0 .ci/run");
    assert!(output.contains("testing 100 percent") && output.contains("make test-page-smoke\n"), "{output}");
    assert!(machine.calls("make")[1].contains(" lint-sources") && !output.contains("To resume"), "{output}");
}

#[test]
fn ci_stops_at_a_failed_step_and_resumes_there() {
    let machine = Machine::macos().with_tools("make");
    machine.assert_fails("FAILING_TARGET=test-page .ci/run integrations", &["To resume, run: .ci/run page\n"]);
    assert_eq!(machine.calls("make").len(), 2);
    machine.run(".ci/run page");
    let calls = machine.calls("make");
    assert!(
        calls.len() == 2 && calls[0].ends_with(" test-page") && calls[0].contains("--assume-old=dist"),
        "{calls:?}"
    );
    machine.assert_fails(".ci/run pgae", &["no step 'pgae'", "page-smoke"]);
    assert!(machine.calls("make").is_empty());
}
