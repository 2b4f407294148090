//! What an hour of play takes, with all that the page keeps of it, and what a day takes: it has to be no more.
//!
//! ```text
//! cargo run --release --example memory
//! ```

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::{input, scenario};
use monscope_view::panels::log::{Filter, Log};
use monscope_view::timeline::facts_of;
use peak_alloc::PeakAlloc;

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

/// What goes on in a cluster, as the lines of a scenario.
const CLUSTERS: [(&str, &str); 5] = [
    ("at rest", "at 0s boot\n"),
    ("at rest, pinging each other", "edition modern\nstrategy connectivity\nat 0s boot\n"),
    ("a link broken for good, so that it elects again and again", "at 0s boot\nat 12s cut 0 - 1\n"),
    (
        "two cut off for good",
        "edition modern\nstrategy connectivity\nsession messenger\nat 0s boot\nat 12s partition 0 1 | 2 3 4\n",
    ),
    (
        "rank 0 dies and comes back every 20 s",
        "at 0s boot\nevery 20s from 20s to 86400s kill 0 then restart 0 after 8s\n",
    ),
];

/// A run ends its day here: with more than this it has shown that it stays flat.
const EVENTS_MOST: u32 = 12_000_000;

fn main() {
    println!("MB after an hour, most in a day; million events in that hour");
    for monitors in [5, 9, 31] {
        for (name, lines) in CLUSTERS {
            let text = format!("monitors {monitors}\nseed 1\nlatency 20ms..60ms\n{lines}");
            match input::read(&text) {
                Ok(scenario) => {
                    let (hour, events, day) = measure(scenario);
                    println!("{hour:5.1} {day:5.1} {events:5.2}  {monitors} monitors {name}");
                }
                Err(error) => println!("{name}: {error}"),
            }
        }
    }
}

/// Megabytes after an hour, million events by then, and the most megabytes in a day.
fn measure(scenario: scenario::Scenario) -> (f64, f64, f64) {
    let before = MEMORY.current_usage();
    let mb = |bytes: usize| bytes.saturating_sub(before) as f64 / 1e6;
    MEMORY.reset_peak_usage();
    let mut player = Player::new(scenario);
    let mut facts = facts_of(&player);
    let mut log = Log::new(Filter::default());
    let mut hour = (0.0, 0.0);
    for second in 0..24 * 3_600 {
        player.advance_to(Time::ZERO + Span::from_secs(second));
        facts.read(&player);
        log.read(player.known(), player.known_marks());
        if second == 3_600 {
            let events = f64::from(player.world().last_event()) / 1e6;
            hour = (mb(MEMORY.current_usage()), events);
        }
        if second > 3_600 && player.world().last_event() > EVENTS_MOST {
            break;
        }
    }
    (hour.0, hour.1, mb(MEMORY.peak_usage()))
}
