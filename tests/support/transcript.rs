//! Snapshot tests. A story is a scenario, a list of things to watch, and the expected transcript.
//!
//! ```text
//! == A monitor joins by itself
//! monitors 3
//! at 10s boot f
//! -- 30s join f: REPLY-2
//!    10.004 f probe_reply from b  REPLY-2
//!    …
//! ```
//!
//! A story runs until the time after `--`. Its transcript always lists victories and exits. The words after the time
//! add every delivery of a message (`join`), other kinds of events (`write`), or the first time that a branch is taken.
//! `f:` limits the words that follow it to one monitor. To regenerate the transcripts, run `UPDATE=1 cargo test --test
//! core stories` and review the diff.

use std::path::{Path, PathBuf};

use monscope_core::input;
use monscope_core::mon::{Branch, Edition, Kind, MonId, Monitor, State};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Event, EventId, EventKind};

/// Beyond this many consecutive victories, a transcript lists only the last one.
const MAX_LISTED_WINS: usize = 5;

pub struct Story {
    /// `<file stem>: <title>`
    pub(crate) name: String,
    /// Everything before the transcript.
    script: String,
    transcript: String,
}

/// The story files, sorted by name.
pub fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../stories");
    let entries = std::fs::read_dir(folder).expect("the folder with the stories");
    let paths = entries.map(|entry| entry.expect("an entry").path());
    let mut files: Vec<_> = paths.filter(|path| path.extension().is_some_and(|extension| extension == "txt")).collect();
    files.sort();
    files
}

pub fn read(file: &Path) -> Vec<Story> {
    let text = std::fs::read_to_string(file).expect("a file with stories");
    let mut stories: Vec<Story> = Vec::new();
    for line in text.lines() {
        if let Some(title) = line.strip_prefix("== ") {
            let file = file.file_stem().unwrap_or_default().to_string_lossy();
            stories.push(Story { name: format!("{file}: {title}"), script: String::new(), transcript: String::new() });
        }
        let story = stories.last_mut().expect("the file starts with a title");
        let is_transcript = line.starts_with("   ");
        let part = if is_transcript { &mut story.transcript } else { &mut story.script };
        part.push_str(line);
        part.push('\n');
    }
    stories
}

/// A request to include matching events in the transcript.
struct Watch {
    mon: Option<MonId>,
    target: Target,
    has_matched: bool,
}

#[derive(Clone, Copy)]
enum Target {
    Branch(Branch),
    Message(Kind),
    Event(EventKind),
}

impl Target {
    fn read(word: &str) -> Option<Self> {
        let message = || Kind::ALL.into_iter().find(|kind| kind.name() == word);
        let kinds = [EventKind::Boot, EventKind::Write, EventKind::Drop];
        let event = || kinds.into_iter().find(|kind| kind.name() == word);
        Branch::from_id(word)
            .map(Self::Branch)
            .or_else(|| message().map(Self::Message))
            .or_else(|| event().map(Self::Event))
    }

    fn name(self) -> &'static str {
        match self {
            Self::Branch(branch) => branch.id(),
            Self::Message(kind) => kind.name(),
            Self::Event(kind) => kind.name(),
        }
    }
}

impl Watch {
    /// Finds the first matching event. A branch matches only once per run.
    fn find(&mut self, player: &Player, events: &[Event]) -> Option<EventId> {
        let matches_monitor = |event: &&Event| self.mon.is_none() || self.mon == event.mon;
        let mut events = events.iter().filter(matches_monitor);
        let event = match self.target {
            Target::Branch(_) if self.has_matched => None,
            Target::Branch(branch) if player.world().has_taken(branch, self.mon) => {
                events.find(|event| event.kind.is_handled())
            }
            Target::Branch(_) => None,
            Target::Message(kind) => {
                events.find(|event| event.kind == EventKind::Deliver && event.message == Some(kind))
            }
            Target::Event(kind) => events.find(|event| event.kind == kind),
        };
        self.has_matched |= event.is_some();
        event.map(|event| event.id)
    }
}

impl Story {
    /// The scenario, and the words after `--`.
    fn parts(&self) -> (Scenario, Vec<&str>) {
        let (scenario, words) = self.script.split_once("\n-- ").expect("a line with `--`");
        let (_, document) = scenario.split_once('\n').expect("a scenario");
        let scenario = input::read(document).unwrap_or_else(|e| panic!("{}: {e}", self.name));
        (scenario, words.split_whitespace().collect())
    }

    /// Runs the story and passes each step's events to `on_step`. Panics on a property violation, a failed Ceph
    /// assertion or an unmet expectation, so that regenerating the transcript cannot hide them.
    pub fn play(&self, mut on_step: impl FnMut(&Player, &[Event])) -> Player {
        let (scenario, words) = self.parts();
        let time_document = format!("monitors 1\nat {} boot", words[0]);
        let until = input::read(&time_document).expect("a time after `--`").script[0].at;
        let mut player = Player::new(scenario);
        while player.next_at().is_some_and(|at| at <= until) {
            let before = player.world().last_event();
            player.process_next();
            let events = player.known_between(before, player.world().last_event());
            let abort = events.iter().find(|event| event.kind == EventKind::Abort);
            assert_eq!(abort, None, "{}", self.name);
            on_step(&player, events);
        }
        player.advance_to(until);
        for (expect, met) in player.expectations().rows() {
            let line = player.scenario().expect_line(expect);
            assert_eq!(*met, ExpectationStatus::Passed, "{}: {line}", self.name);
        }
        // The invariants hold only with every rule on.
        if player.scenario().rules_off.is_empty() {
            assert_eq!(player.world().violations(), [], "{}", self.name);
        }
        player
    }

    /// Runs the story, and returns its script followed by the new transcript.
    pub fn render(&self) -> String {
        let mut watches = self.watches();
        let mut lines = Vec::new();
        let mut wins = 0;
        let player = self.play(|player, events| {
            let found: Vec<_> =
                watches.iter_mut().filter_map(|watch| Some((watch.find(player, events)?, watch.target))).collect();
            for event in events {
                let mut ids = String::new();
                for (_, target) in found.iter().filter(|(id, _)| *id == event.id) {
                    if let Target::Branch(branch) = target {
                        ids = format!("{ids} {}", branch.id());
                    }
                }
                let is_always_listed = matches!(event.kind, EventKind::Victory | EventKind::Exit);
                if !is_always_listed && !found.iter().any(|(id, _)| *id == event.id) {
                    continue;
                }
                wins = if event.kind == EventKind::Victory { wins + 1 } else { 0 };
                let line = format!("{:<9} {} {ids}", event.at.to_string(), describe_event(player, event));
                // Keeps election storms short.
                if wins > MAX_LISTED_WINS {
                    lines.pop();
                }
                if wins == MAX_LISTED_WINS + 1 {
                    lines.push("…".to_owned());
                }
                lines.push(line);
            }
        });
        for watch in watches.iter().filter(|watch| !watch.has_matched) {
            let mon_name = watch.mon.map_or("", |mon| name(&player, mon));
            lines.push(format!("never     {} {mon_name}", watch.target.name()));
        }
        lines.push(format!("{:<9} {}", player.now().to_string(), describe_final_state(&player)));
        let lines = lines.iter().map(|line| format!("   {}\n", line.trim_end()));
        format!("{}\n{}", self.script.trim_end(), lines.collect::<String>())
    }

    fn watches(&self) -> Vec<Watch> {
        let (scenario, words) = self.parts();
        let mut mon = None;
        let mut watches = Vec::new();
        for word in &words[1..] {
            if let Some(name) = word.strip_suffix(':') {
                let index = scenario.monitors.iter().position(|mon| mon.name == name);
                let index = index.unwrap_or_else(|| panic!("{}: unknown monitor `{name}`", self.name));
                mon = Some(MonId(index as u8));
                continue;
            }
            let target = Target::read(word);
            let target = target.unwrap_or_else(|| panic!("{}: unknown target `{word}`", self.name));
            watches.push(Watch { mon, target, has_matched: false });
        }
        watches
    }
}

fn name(player: &Player, mon: MonId) -> &str {
    &player.scenario().monitors[mon.index()].name
}

/// For example, `b victory from a`.
fn describe_event(player: &Player, event: &Event) -> String {
    let mon_name = event.mon.map_or("", |mon| name(player, mon));
    let message = event.message.map_or("", Kind::name);
    let peer = event.peer.map_or("", |peer| name(player, peer));
    let description = match event.kind {
        EventKind::Deliver => format!("{message} from {peer}"),
        EventKind::Send | EventKind::Drop => format!("{} {message} to {peer}", event.kind.name()),
        EventKind::Timer => format!("{} timer", event.timer.map_or("", |timer| timer.name())),
        EventKind::Victory => format!("wins epoch {}", event.epoch),
        kind => kind.name().to_owned(),
    };
    format!("{mon_name} {description}")
}

/// For example, `a leads b c; down: d; monmap 2; versions 1 to 6 (d 1)`.
fn describe_final_state(player: &Player) -> String {
    let world = player.world();
    let names = |predicate: &dyn Fn(&Monitor) -> bool| {
        let all = world.monitors().iter().filter(|m| predicate(m));
        let names: Vec<_> = all.map(|m| name(player, m.id)).collect();
        names.join(" ")
    };
    let summarize = |value: &dyn Fn(&Monitor) -> u64| {
        let highest = world.monitors().iter().map(value).max().unwrap_or_default();
        let lower = world.monitors().iter().filter(|m| value(m) != highest);
        let lower: Vec<_> = lower.map(|m| format!("{} {}", name(player, m.id), value(m))).collect();
        match lower.join(", ") {
            lower if lower.is_empty() => highest.to_string(),
            lower => format!("{highest} ({lower})"),
        }
    };
    let mut parts = Vec::new();
    let mut add = |label: &str, value: String| {
        if !value.is_empty() {
            parts.push(format!("{label}{value}"));
        }
    };
    let mut quorum = Vec::new();
    if let Some(leader) = world.leader() {
        let m = world.monitor(leader);
        let owner = |rank| world.owner(m.monmap.addr(rank)?);
        quorum = m.quorum.iter().filter_map(owner).collect();
        let peons = quorum.iter().filter(|mon| **mon != leader);
        let peons: Vec<_> = peons.map(|mon| name(player, *mon)).collect();
        let peons = if peons.is_empty() { "alone".to_owned() } else { peons.join(" ") };
        add(name(player, leader), format!(" leads {peons}"));
    }
    for state in State::ALL {
        let out_of_quorum = names(&|m| m.state == state && !quorum.contains(&m.id));
        add(&format!("{}: ", state.name()), out_of_quorum);
    }
    add("never joined: ", names(&|m| !m.store.joined));
    add("with unanswered commands: ", names(&|m| !m.routed.is_empty() || !m.pending_requests.is_empty()));
    add("monmap ", summarize(&|m| u64::from(m.monmap.epoch)));
    let first = summarize(&|m| m.store.paxos.first_committed);
    let last = summarize(&|m| m.store.paxos.last_committed);
    add("versions ", format!("{first} to {last}"));
    if player.scenario().edition == Edition::Modern
        && let Some(map) = world.newest_map()
    {
        add("", map.rules.strategy.name().to_owned());
        let is_marked = |m: &Monitor| map.rules.marked_down.contains(m.name);
        add("marked down: ", names(&is_marked));
    }
    parts.join("; ")
}
