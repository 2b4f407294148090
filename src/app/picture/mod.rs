//! Prints the picture of an instant as SVG, for pages and books that can't run the cluster itself; or a picture that
//! moves, or one for each step.
//!
//! Without `--at` it is an instant at which most messages of an election are on their way. `--whole` prints all that
//! the page saves, with legend and strip; `--strip` the strip of time alone, up to that instant. `made-up:states
//! --monitors 9` is no run but an instant made by hand, to try the layout with.

mod scenes;
mod theme;

use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::view::draw::film::{Colours, svg};
use monscope_core::view::draw::svg as still_svg;
use monscope_core::view::film;
use monscope_core::view::still::{Picture, Still, Window, picture, ring};
use monscope_core::view::wording::Lang;
use monscope_core::view::{gather, timeline};

use crate::document::{instant, open};
use crate::output;

/// What follows the program's name.
const USAGES: [&str; 3] = [
    "<scenario: built-in, file or -> [--at 12s] [--size 864x564] [--dark] [--whole | --strip]",
    "<scenario> --moving [--from 11s] [--to 26s] [--notes] [--width 680] [--theme auto|light|dark]",
    "<scenario> --steps FOLDER [--from 11s] [--to 26s] [--dark]",
];

fn usage(program: &str) -> String {
    USAGES.map(|usage| format!("usage: {program} {usage}")).join("\n")
}

/// By which theme a film is coloured; `Auto`: as its reader prefers.
enum Theme {
    Auto,
    Light,
    Dark,
}

impl Theme {
    fn named(name: &str) -> Result<Self, String> {
        match name {
            "auto" => Ok(Self::Auto),
            "light" => Ok(Self::Light),
            "dark" => Ok(Self::Dark),
            _ => Err(format!("--theme: auto, light or dark, not `{name}`")),
        }
    }
}

/// How wide fonts are, against the widest common one.
const TEXT: f32 = 0.9;

struct Wanted {
    scenario: String,
    at: Option<Time>,
    size: (u16, u16),
    dark: bool,
    whole: bool,
    strip: bool,
    monitors: u8,
    moving: bool,
    from: Option<Time>,
    to: Option<Time>,
    notes: bool,
    page: bool,
    /// The folder for one picture of each step.
    steps: Option<String>,
    theme: Theme,
    width: u16,
}

/// The exit status is 2 for a command or a document that can't be used, which is said on stderr.
pub(crate) fn main(program: &str, words: impl Iterator<Item = String>) -> ExitCode {
    match draw(program, words) {
        Ok(picture) => output::end(writeln!(output::stdout(), "{picture}"), ExitCode::SUCCESS),
        Err(why) => {
            output::warn(&why);
            ExitCode::from(2)
        }
    }
}

/// What a command prints that has these words.
pub(crate) fn draw(program: &str, words: impl Iterator<Item = String>) -> Result<String, String> {
    wanted(program, words).and_then(|wanted| print(&wanted))
}

fn wanted(program: &str, mut args: impl Iterator<Item = String>) -> Result<Wanted, String> {
    let mut wanted = Wanted {
        scenario: String::new(),
        at: None,
        size: (864, 564),
        dark: false,
        whole: false,
        strip: false,
        monitors: 5,
        moving: false,
        from: None,
        to: None,
        notes: false,
        page: false,
        steps: None,
        theme: Theme::Auto,
        width: 680,
    };
    while let Some(arg) = args.next() {
        let mut value = || args.next().ok_or_else(|| format!("{arg}: what?\n{}", usage(program)));
        match arg.as_str() {
            "--at" => wanted.at = Some(instant(&arg, &value()?)?),
            "--size" => wanted.size = size(&value()?)?,
            "--monitors" => {
                let number = value()?.parse().ok().filter(|n| (1..=31).contains(n));
                wanted.monitors = number.ok_or("--monitors: a number from 1 to 31")?;
            }
            "--dark" => (wanted.dark, wanted.theme) = (true, Theme::Dark),
            "--moving" => wanted.moving = true,
            "--steps" => wanted.steps = Some(value()?),
            "--from" => wanted.from = Some(instant(&arg, &value()?)?),
            "--to" => wanted.to = Some(instant(&arg, &value()?)?),
            "--notes" => wanted.notes = true,
            // For the page itself, which goes on where the film is.
            "--for-page" => (wanted.moving, wanted.page, wanted.width) = (true, true, 760),
            "--theme" => wanted.theme = Theme::named(&value()?)?,
            "--width" => {
                let width = value()?.parse().ok().filter(|width| (160..=4096).contains(width));
                wanted.width = width.ok_or("--width: pixels, from 160 to 4096")?;
            }
            "--whole" => wanted.whole = true,
            "--strip" => wanted.strip = true,
            _ if (arg.starts_with('-') && arg != "-") || !wanted.scenario.is_empty() => {
                return Err(format!("{arg}: not understood\n{}", usage(program)));
            }
            _ => wanted.scenario = arg,
        }
    }
    if wanted.scenario.is_empty() {
        return Err(usage(program));
    }
    Ok(wanted)
}

fn size(text: &str) -> Result<(u16, u16), String> {
    let sides = text.split_once('x').and_then(|(width, height)| Some((width.parse().ok()?, height.parse().ok()?)));
    sides
        .filter(|(width, height)| (160..=4096).contains(width) && (120..=4096).contains(height))
        .ok_or_else(|| format!("--size: expected pixels like `864x564`, found `{text}`"))
}

fn print(wanted: &Wanted) -> Result<String, String> {
    let still = Still {
        width: wanted.size.0.into(),
        height: wanted.size.1.into(),
        text: TEXT,
        window: Window::default(),
        calm: false,
        lang: Lang::En,
    };
    if wanted.moving {
        return moving(wanted);
    }
    if let Some(folder) = &wanted.steps {
        return steps(wanted, folder);
    }
    let picture = if let Some(kind) = wanted.scenario.strip_prefix("made-up:") {
        ring(&scenes::scene(kind, wanted.monitors), &still)
    } else {
        let scenario = open(&wanted.scenario)?;
        let at = wanted.at.unwrap_or_else(|| film::busiest(&scenario));
        let mut player = Player::new(scenario);
        player.advance_to(at);
        if wanted.whole {
            picture(&player, &still)
        } else if wanted.strip {
            strip(&player, &still)
        } else {
            ring(&gather(&player), &still)
        }
    };
    let Picture { size, title, shapes } = picture;
    Ok(still_svg::file(&shapes, size, &title, &theme::palette(wanted.dark)))
}

/// The stretch that is wanted, or the whole story.
fn shot(wanted: &Wanted, scenario: &Scenario) -> Result<film::Shot, String> {
    let (from, to) = film::whole_story(scenario);
    let (from, to) = (wanted.from.unwrap_or(from), wanted.to.unwrap_or(to));
    if to <= from {
        return Err(format!("--to: {} s is not after {} s", to.0 as f64 / 1e6, from.0 as f64 / 1e6));
    }
    let still = wanted.at.unwrap_or_else(|| film::busiest(scenario)).clamp(from, to);
    Ok(film::Shot {
        from,
        to,
        notes: wanted.notes,
        as_on_page: wanted.page,
        width: wanted.width.into(),
        height: None,
        text: TEXT,
        still,
        lang: Lang::En,
    })
}

/// One picture for each step, in files of their own. Gives their names.
fn steps(wanted: &Wanted, folder: &str) -> Result<String, String> {
    let scenario = open(&wanted.scenario)?;
    let shot = shot(wanted, &scenario)?;
    let folder = Path::new(folder);
    std::fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let write = |(picture, nth): (Picture, u32)| {
        let file = folder.join(format!("{nth:02}.svg"));
        let text = still_svg::file(&picture.shapes, picture.size, &picture.title, &theme::palette(wanted.dark));
        std::fs::write(&file, text).map_err(|error| format!("{}: {error}", file.display()))?;
        Ok(file.display().to_string())
    };
    let names: Result<Vec<_>, String> = film::slides(&scenario, &shot).into_iter().zip(1..).map(write).collect();
    names.map(|names| names.join("\n"))
}

/// The film of a stretch of a run.
fn moving(wanted: &Wanted) -> Result<String, String> {
    let scenario = open(&wanted.scenario)?;
    let film = film::film(&scenario, &shot(wanted, &scenario)?);
    let (light, dark) = (theme::palette(false), theme::palette(true));
    let colours = match wanted.theme {
        _ if wanted.page => Colours::OfPage,
        Theme::Auto => Colours::Own(&light, Some(&dark)),
        Theme::Light => Colours::Own(&light, None),
        Theme::Dark => Colours::Own(&dark, None),
    };
    Ok(svg(&film, colours))
}

/// The strip of time, with some of what came after the instant.
fn strip(player: &Player, still: &Still) -> Picture {
    let mut facts = timeline::facts_of(player);
    facts.read(player);
    let room = timeline::Room {
        width: still.width - timeline::picture::GUTTER,
        height: still.height,
        text: still.text,
        bare: false,
    };
    let end = player.now() + Span::from_secs(1);
    let zoom = timeline::Scale::fitting(facts.folding(), true, room.width - 8.0, end);
    let scale = timeline::Scale::new(facts.folding(), true, zoom, player.now());
    let strip = timeline::Strip::new(player, &facts, scale, 0, room, still.lang);
    let size = (still.width, still.height);
    Picture::new(size, String::new(), strip.shapes("bg"))
}
