//! Tests of `monscope picture`.

use std::{fs, io};

use monscope_core::text::Lang;

use crate::{capture, monscope, run, run_with_stdin, stdout_of};

#[test]
fn every_option_changes_the_result_or_gets_a_warning() -> io::Result<()> {
    let options = "--at 9s,--size 500x400,--width 500,--theme dark,--dark,--notes,--whole,--strip,--from 2s,--to 2s";
    for mode_args in ["", " --whole", " --strip", " --moving", " --steps slides"] {
        let draw = |option: &str| -> io::Result<_> {
            let folder = tempfile::tempdir()?;
            let scenario = "monitors 3\nnote 1s \"One\"\nat 3s kill 0\nnote 3s \"Two\"";
            fs::write(folder.path().join("in.txt"), scenario)?;
            let output = capture(monscope(&format!("picture in.txt{mode_args} {option}")).current_dir(&folder));
            assert_eq!(output.status, 0, "{mode_args} {option}: {}", output.stderr);
            Ok(((output.stdout, fs::read(folder.path().join("slides/01.svg")).ok()), output.stderr))
        };
        let (baseline, warnings) = draw("")?;
        assert_eq!(warnings, "");
        // Skip options that the mode already enables. For example, slides always show notes.
        let is_implied =
            |option: &str| mode_args.trim() == option || (mode_args, option) == (" --steps slides", "--notes");
        for option in options.split(',').filter(|option| !is_implied(option)) {
            let (result, warnings) = draw(option)?;
            let name = option.split(' ').next().unwrap_or_default();
            assert_eq!(
                result == baseline,
                warnings.contains(&format!("`{name}` has no effect")),
                "{mode_args} {option}"
            );
        }
    }
    Ok(())
}

#[test]
fn a_sequence_diagram_has_the_requested_period_and_width() {
    let svg = stdout_of("picture leader-dies --sequence --from 19.39s --to 20s --width 360");
    assert!(svg.contains(r#"width="360""#) && svg.contains(">ack 5</text>"));
    assert!(!svg.contains("propose 5") && !svg.contains("victory"));
    let warnings = run("picture leader-dies --sequence --at 1s --size 500x400 --notes").stderr;
    for option in ["--at", "--size", "--notes"] {
        assert!(warnings.contains(&format!("`{option}` has no effect with `--sequence`")), "{warnings}");
    }
}

#[test]
fn images_and_animations_have_the_requested_size() {
    for mode_args in ["", "--notes", "--moving", "--moving --notes"] {
        let svg = stdout_of(&format!("picture cold-start --size 600x500 {mode_args}"));
        assert!(svg.contains(r#"viewBox="0 0 600 500""#), "{mode_args}");
    }
}

#[test]
fn only_an_animation_moves_and_it_has_only_the_notes_of_its_period() {
    let scenario = "monitors 3\nat 12s kill 0\nnote 12s \"Bang.\"\nnote 30s \"Recovered.\"";
    let draw = |options| run_with_stdin(&format!("picture - {options}"), scenario).stdout;
    let (image, animation) = (draw("--at 12s --notes"), draw("--moving --from 11500ms --to 26s --notes"));
    for svg in [&image, &animation] {
        assert!(svg.contains("Bang.") && !svg.contains("Recovered.") && !svg.contains("<script"), "{svg}");
    }
    assert!(animation.contains("<animate") && !image.contains("<animate"));
    assert!(animation.contains("prefers-color-scheme"), "an animation follows the reader's theme");
}

#[test]
fn the_last_theme_wins() {
    assert_eq!(run("picture cold-start --dark --theme light"), run("picture cold-start"));
    assert_eq!(run("picture cold-start --theme light --dark"), run("picture cold-start --theme dark"));
}

#[test]
fn output_goes_to_the_named_file() -> io::Result<()> {
    let file = tempfile::NamedTempFile::new()?;
    assert_eq!(capture(monscope("picture cold-start -o").arg(file.path())).stdout, "");
    assert_eq!(fs::read_to_string(file)?, stdout_of("picture cold-start -o -"));
    Ok(())
}

#[cfg(unix)]
#[test]
fn the_input_is_not_overwritten_under_another_name() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let scenario_path = folder.path().join("in.txt");
    fs::write(&scenario_path, "monitors 3")?;
    fs::hard_link(&scenario_path, folder.path().join("link.svg"))?;
    for args in ["picture in.txt -o link.svg", "picture - -o in.txt", "sweep - --runs 1 --plot in.txt"] {
        let output = capture(monscope(args).current_dir(&folder).stdin(fs::File::open(&scenario_path)?));
        assert!(output.status == 2 && output.stderr.contains("it is the input file"), "{args}: {}", output.stderr);
    }
    assert_eq!(fs::read_to_string(scenario_path)?, "monitors 3");
    Ok(())
}

#[test]
fn previews_are_written_without_the_page() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    assert_eq!(capture(monscope("finish-site").arg(folder.path()).env("MONSCOPE_FIXTURE", "no-page")).status, 0);
    let count_files = |name| fs::read_dir(folder.path().join(name)).map(Iterator::count);
    let scenario_count = stdout_of("list").lines().count();
    // The first screen has two sizes.
    assert_eq!(count_files("films")?, (scenario_count + 2) * Lang::ALL.len());
    assert_eq!(count_files("stills")?, 2 * scenario_count);
    let image = fs::read_to_string(folder.path().join("stills/cold-start.svg"))?;
    assert_eq!(image + "\n", stdout_of("picture cold-start"));
    assert!(fs::read_to_string(folder.path().join("films/first-screen.zh.svg"))?.contains("选举"));
    Ok(())
}

#[test]
fn characters_that_xml_forbids_are_never_written() -> io::Result<()> {
    let is_forbidden = |c: char| matches!(c, '\u{fffe}' | '\u{ffff}') || c < ' ' && !"\t\n\r".contains(c);
    let forbidden_text: String = ('\0'..='\u{ffff}').filter(|c| is_forbidden(*c)).flat_map(|c| ['x', c]).collect();
    let scenario = serde_json::json!({
        "monscope": 1, "title": forbidden_text, "monitors": 3, "notes": [{ "at_ms": 1000, "text": forbidden_text }],
    });
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join("in.json"), scenario.to_string())?;
    for mode_args in ["--notes", "--whole", "--strip", "--moving --notes", "--steps slides"] {
        let output = capture(monscope(&format!("picture in.json {mode_args}")).current_dir(&folder));
        let svg = fs::read_to_string(folder.path().join("slides/01.svg")).unwrap_or(output.stdout);
        assert!(svg.starts_with("<svg") && !svg.contains(is_forbidden), "{mode_args}: {}", output.stderr);
    }
    Ok(())
}

#[test]
fn slides_are_limited_within_the_period_and_nothing_is_omitted_silently() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    // Simultaneous actions share a slide, and the last action follows a long quiet period.
    let actions = "every 1s from 10s to 119s restart a\n".repeat(2);
    fs::write(folder.path().join("in.txt"), format!("monitors 1\n{actions}at 9000s kill a"))?;
    let draw = |args: &str| capture(monscope(&format!("picture in.txt --steps {args}")).current_dir(&folder));

    let first = draw("slides");
    assert!(first.status == 0 && first.stdout.lines().count() == 100 && first.stdout.lines().is_sorted());
    assert!(first.stderr.contains("first 100 slides") && first.stderr.contains("110s`"), "{}", first.stderr);
    assert_eq!(draw("slides --to 109s").stderr, "");

    fs::write(folder.path().join("slides/logo.svg"), "")?;
    let rest = draw("slides --from 110s");
    assert_eq!(rest.stdout.lines().count(), 11);
    assert_eq!(rest.stderr, "");
    assert!(folder.path().join("slides/01.svg").exists() && folder.path().join("slides/logo.svg").exists());
    assert_eq!(fs::read_dir(folder.path().join("slides"))?.count(), 12);
    Ok(())
}

#[test]
fn the_seed_option_replaces_the_seed_of_the_scenario() -> io::Result<()> {
    let file = tempfile::NamedTempFile::new()?;
    let draw = |seed: u8, options: &str| {
        fs::write(&file, format!("monitors 3\nseed {seed}"))?;
        io::Result::Ok(capture(monscope(&format!("picture --sequence {options}")).arg(file.path())).stdout)
    };
    assert_eq!(draw(1, "--seed 7")?, draw(7, "")?);
    assert_ne!(draw(1, "")?, draw(7, "")?);
    Ok(())
}

#[test]
fn every_kind_of_image_says_that_a_rule_is_off() -> io::Result<()> {
    for mode_args in ["", " --whole", " --strip", " --moving"] {
        let folder = tempfile::tempdir()?;
        fs::write(folder.path().join("in.txt"), "monitors 3\nrule voter_grace off\nat 3s kill 0")?;
        let output = capture(monscope(&format!("picture in.txt{mode_args}")).current_dir(&folder));
        assert!(output.stdout.contains("Not Ceph"), "{mode_args}: {}", output.stderr);
    }
    Ok(())
}

#[test]
fn an_animation_that_omits_the_first_fault_says_so() {
    let many_actions = "at 20s commit 1\n".repeat(100);
    for (lines, is_omitted) in [("", false), ("at 2d kill a", true), (&many_actions, true)] {
        let scenario = format!("monitors 3\nat 10s kill a\nat 1000s restart a\n{lines}");
        let output = run_with_stdin("picture - --moving", &scenario);
        assert_eq!(output.status, 0, "{}", output.stderr);
        assert_eq!(output.stderr.contains("omits the first fault, at 10 s"), is_omitted, "{}", output.stderr);
    }
}

#[test]
fn the_warning_about_a_limit_has_the_time_at_which_the_run_stopped() {
    let scenario = "monitors 3\nlatency 0ms\nat 0s filter a - c victory\nat 400s heal";
    let output = run_with_stdin("picture - --moving --from 399s --to 401s", scenario);
    assert!(output.stderr.contains("stopped at 0.2"), "{}", output.stderr);
}
