//! Stories as scripts: a scenario, what to watch in it, and the transcript of what happened.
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
//! A story is played until the time behind `--`. Victories and exits are always in its transcript. The words
//! after the time add every arrival of a message (`join`), other kinds of events (`write`), and the first time that a
//! branch is taken; `f:` limits those behind it to one monitor. `UPDATE=1 cargo test --test core stories` writes the
//! transcripts again: review them as a diff.

use std::path::{Path, PathBuf};

use monscope_core::mon::{Branch, Kind, MonId, Monitor, State};
use monscope_core::player::{Met, Player};
use monscope_core::scenario::{self, Edition, Scenario};
use monscope_core::sim::{Event, EventId, EventKind};

/// So many victories in a row are told one by one.
const WINS_MAX: usize = 5;

pub struct Story {
    /// Its file and its title.
    pub name: String,
    /// Everything before the transcript.
    script: String,
    transcript: String,
}

/// The files with stories, in order.
pub fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/stories");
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
        let story = stories.last_mut().expect("a title before all else");
        let is_told = line.starts_with("   ");
        let part = if is_told { &mut story.transcript } else { &mut story.script };
        part.push_str(line);
        part.push('\n');
    }
    stories
}

/// What a story wants to have in its transcript.
struct Watch {
    mon: Option<MonId>,
    what: What,
    is_seen: bool,
}

#[derive(Clone, Copy)]
enum What {
    Branch(Branch),
    Message(Kind),
    Event(EventKind),
}

impl What {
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
    /// Which of these events it is about; of a branch the first one only.
    fn find(&mut self, player: &Player, events: &[Event]) -> Option<EventId> {
        let is_its = |event: &&Event| self.mon.is_none() || self.mon == event.mon;
        let mut events = events.iter().filter(is_its);
        let event = match self.what {
            What::Branch(_) if self.is_seen => None,
            What::Branch(branch) if player.world().has_taken(branch, self.mon) => {
                events.find(|event| event.kind.is_handled())
            }
            What::Branch(_) => None,
            What::Message(kind) => events.find(|event| event.kind == EventKind::Deliver && event.message == Some(kind)),
            What::Event(kind) => events.find(|event| event.kind == kind),
        };
        self.is_seen |= event.is_some();
        event.map(|event| event.id)
    }
}

impl Story {
    /// The scenario, and the words behind `--`.
    fn parts(&self) -> (Scenario, Vec<&str>) {
        let (scenario, words) = self.script.split_once("\n-- ").expect("a line with `--`");
        let (_, document) = scenario.split_once('\n').expect("a scenario");
        let scenario = scenario::read(document).unwrap_or_else(|e| panic!("{}: {e}", self.name));
        (scenario, words.split_whitespace().collect())
    }

    /// Plays it, and shows the events of each step. Whatever the transcript says, no property may be violated, no
    /// assertion of Ceph's fail, and what the scenario expects has to be met.
    pub fn play(&self, mut look: impl FnMut(&Player, &[Event])) -> Player {
        let (scenario, words) = self.parts();
        let probe = format!("monitors 1\nat {} boot", words[0]);
        let until = scenario::read(&probe).expect("a time behind `--`").script[0].at;
        let mut player = Player::new(scenario);
        while player.next_at().is_some_and(|at| at <= until) {
            let before = player.world().last_event();
            player.go_on();
            let events = player.known_between(before, player.world().last_event());
            let aborts = events.iter().find(|event| event.kind == EventKind::Abort);
            assert_eq!(aborts, None, "{}", self.name);
            look(&player, events);
        }
        player.advance_to(until);
        for (expect, met) in player.score().rows() {
            let line = player.scenario().expect_line(expect);
            assert_eq!(*met, Met::Yes, "{}: {line}", self.name);
        }
        assert_eq!(player.world().violations(), [], "{}", self.name);
        player
    }

    /// Its script, and the transcript of its run.
    pub fn told(&self) -> String {
        let mut watches = self.watches();
        let mut lines = Vec::new();
        let mut wins = 0;
        let player = self.play(|player, events| {
            let found: Vec<_> =
                watches.iter_mut().filter_map(|watch| Some((watch.find(player, events)?, watch.what))).collect();
            for event in events {
                let mut ids = String::new();
                for (_, what) in found.iter().filter(|(id, _)| *id == event.id) {
                    if let What::Branch(branch) = what {
                        ids = format!("{ids} {}", branch.id());
                    }
                }
                let is_end = matches!(event.kind, EventKind::Victory | EventKind::Exit);
                if !is_end && !found.iter().any(|(id, _)| *id == event.id) {
                    continue;
                }
                wins = if event.kind == EventKind::Victory { wins + 1 } else { 0 };
                let line = format!("{:<9} {} {ids}", event.at.to_string(), what(player, event));
                // Of elections without end the latest one says enough.
                if wins > WINS_MAX {
                    lines.pop();
                }
                if wins == WINS_MAX + 1 {
                    lines.push("…".to_owned());
                }
                lines.push(line);
            }
        });
        for watch in watches.iter().filter(|watch| !watch.is_seen) {
            let who = watch.mon.map_or("", |mon| name(&player, mon));
            lines.push(format!("never     {} {who}", watch.what.name()));
        }
        lines.push(format!("{:<9} {}", player.now().to_string(), end(&player)));
        let lines = lines.iter().map(|line| format!("   {}\n", line.trim_end()));
        format!("{}\n{}", self.script.trim_end(), lines.collect::<String>())
    }

    fn watches(&self) -> Vec<Watch> {
        let (scenario, words) = self.parts();
        let mut mon = None;
        let mut watches = Vec::new();
        for word in &words[1..] {
            if let Some(name) = word.strip_suffix(':') {
                let place = scenario.monitors.iter().position(|mon| mon.name == name);
                let place = place.unwrap_or_else(|| panic!("{}: who is `{name}`?", self.name));
                mon = Some(MonId(place as u8));
                continue;
            }
            let what = What::read(word);
            let what = what.unwrap_or_else(|| panic!("{}: what is `{word}`?", self.name));
            watches.push(Watch { mon, what, is_seen: false });
        }
        watches
    }
}

fn name(player: &Player, mon: MonId) -> &str {
    &player.scenario().monitors[mon.index()].name
}

/// An event in a few words: `b victory from a`.
fn what(player: &Player, event: &Event) -> String {
    let who = event.mon.map_or("", |mon| name(player, mon));
    let message = event.message.map_or("", Kind::name);
    let peer = event.peer.map_or("", |peer| name(player, peer));
    let what = match event.kind {
        EventKind::Deliver => format!("{message} from {peer}"),
        EventKind::Send | EventKind::Drop => format!("{} {message} to {peer}", event.kind.name()),
        EventKind::Timer => format!("{} timer", event.timer.map_or("", |timer| timer.name())),
        EventKind::Victory => format!("wins epoch {}", event.epoch),
        kind => kind.name().to_owned(),
    };
    format!("{who} {what}")
}

/// How a run ends: `a leads b c; d down; monmap 2; version 6 (d 1)`.
fn end(player: &Player) -> String {
    let world = player.world();
    let names = |holds: &dyn Fn(&Monitor) -> bool| {
        let all = world.monitors().iter().filter(|m| holds(m));
        let names: Vec<_> = all.map(|m| name(player, m.id)).collect();
        names.join(" ")
    };
    let each = |value: &dyn Fn(&Monitor) -> u64| {
        let highest = world.monitors().iter().map(value).max().unwrap_or_default();
        let lower = world.monitors().iter().filter(|m| value(m) != highest);
        let lower: Vec<_> = lower.map(|m| format!("{} {}", name(player, m.id), value(m))).collect();
        match lower.join(", ") {
            lower if lower.is_empty() => highest.to_string(),
            lower => format!("{highest} ({lower})"),
        }
    };
    let mut parts = Vec::new();
    let mut add = |what: &str, value: String| {
        if !value.is_empty() {
            parts.push(format!("{what}{value}"));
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
        let outside = names(&|m| m.state == state && !quorum.contains(&m.id));
        add(&format!("{}: ", state.name()), outside);
    }
    add("never joined: ", names(&|m| !m.store.joined));
    add("with unanswered commands: ", names(&|m| !m.routed.is_empty() || !m.under_way.is_empty()));
    add("monmap ", each(&|m| u64::from(m.monmap.epoch)));
    let first = each(&|m| m.store.paxos.first_committed);
    let last = each(&|m| m.store.paxos.last_committed);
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
