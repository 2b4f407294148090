//! Context menus: the actions available for a monitor, a link, a message or a group of monitors.
//!
//! Unavailable actions are listed too, with the reason.

mod place;

pub use place::beside_link;

use super::draw::glyph::Glyph;
use super::inspect::fields::name;
use super::inspect::flight;
use super::stage::label::state_line;
use super::stage::scene_of_player::mon_scene;
use super::verdict::{loss_words, range_words};
use super::wording::{Lang, Line, Phrase, Role};
use crate::mon::{ClockOffset, MonId, Monitor, Span};
use crate::player::Player;
use crate::scenario::{Action, Address, Deed, HealLink, How, Session, Share, Starts, Strategy};

const DELAYS: [Span; 3] = [Span::from_ms(100), Span::from_secs(1), Span::from_secs(10)];

/// Latency presets: a local network, a national link, an intercontinental link, and a degraded network.
const LATENCIES: [(Span, Span); 4] = [
    (Span::from_ms(1), Span::from_ms(5)),
    (Span::from_ms(20), Span::from_ms(60)),
    (Span::from_ms(100), Span::from_ms(200)),
    (Span::from_secs(1), Span::from_secs(2)),
];

const LOSSES: [Share; 4] = [Share::NONE, Share(10_000), Share(100_000), Share(500_000)];

/// Clock offset presets. 8 s is longer than a lease, and a jump of that size triggers the lease timeout.
const CLOCKS: [ClockOffset; 3] = [ClockOffset::from_ms(-8_000), ClockOffset::ZERO, ClockOffset::from_ms(8_000)];

const COMMITS: [u32; 3] = [1, 100, 1_000];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Menu {
    pub name: String,
    pub icon: Option<Glyph>,
    pub title: Line,
    pub about: String,
    pub branches: String,
    pub groups: Vec<Group>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The group's heading, such as `Delay by`. Empty if the items need none.
    pub title: &'static str,
    pub choice: bool,
    pub items: Vec<Item>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub words: String,
    pub does: Does,
    pub in_force: bool,
    /// The reason why the item is disabled. Empty if it is enabled.
    pub refused: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Does {
    Act(Action),
    /// Opens the menu for the link between two monitors.
    Link(MonId, MonId),
    /// Shows what would happen if these monitors failed.
    WhatIf(Vec<MonId>),
}

impl Item {
    fn new(words: impl Into<String>, does: Does) -> Self {
        Self { words: words.into(), does, in_force: false, refused: String::new() }
    }

    /// Disables the item with `reason`, unless `reason` is empty or the item is already disabled.
    fn unless(mut self, refused: &str) -> Self {
        if self.refused.is_empty() {
            self.refused.push_str(refused);
        }
        self
    }
}

fn plain(items: Vec<Item>) -> Group {
    Group { items, ..Group::default() }
}

struct Look<'a> {
    player: &'a Player,
    lang: Lang,
}

pub fn monitor(player: &Player, id: MonId, lang: Lang) -> Option<Menu> {
    let look = Look { player, lang };
    let m = player.world().monitors().get(id.index())?;
    let with_values = |phrase: Phrase| phrase.with("mon", name(player, id));
    let mut title = with_values(Phrase::MenuMonTitle).line(lang);
    title.append(&state_line(&mon_scene(player, m), lang));
    let groups = [look.process(m), look.quorum(m), look.commits(m), look.clocks(m), look.links(id)];
    Some(Menu {
        name: with_values(Phrase::MenuMonitor).text(lang),
        title,
        groups: groups.into_iter().chain(look.what_if(&[id])).collect(),
        ..Menu::default()
    })
}

pub fn link(player: &Player, a: MonId, b: MonId, lang: Lang) -> Menu {
    let look = Look { player, lang };
    let (a, b) = (a.min(b), a.max(b));
    let with_ends = |phrase| look.with_ends(phrase, Some(a), Some(b));
    let mut title = Line::default();
    title.push(Role::Strong, &with_ends(Phrase::PageLink));
    let groups = [look.cuts(a, b), look.latencies(a, b), look.losses(a, b)];
    Menu {
        name: with_ends(Phrase::MenuLink),
        title,
        groups: groups.into_iter().chain(look.what_if(&[a, b])).collect(),
        ..Menu::default()
    }
}

/// Returns the menu for the message sent by event `id`, or `None` if the message is no longer in flight.
pub fn message(player: &Player, id: u32, lang: Lang) -> Option<Menu> {
    let told = flight::told(player, id, lang)?;
    Some(Menu {
        name: Phrase::MenuMessage.with("message", told.what.text()).text(lang),
        icon: Some(told.icon),
        title: told.what,
        about: told.lands,
        branches: told.branches,
        groups: Look { player, lang }.deeds(id)?,
    })
}

pub fn several(player: &Player, mons: &[MonId], lang: Lang) -> Menu {
    let look = Look { player, lang };
    let full = |id: &MonId| Phrase::Mon.with("mon", name(player, *id)).text(lang);
    let names = lang.list(&mons.iter().map(full).collect::<Vec<_>>());
    let mut title = Line::default();
    title.push(Role::Strong, &names);
    let run = |id: &MonId| player.world().process(*id).up;
    let stopped = |id: &MonId| player.world().process(*id).paused_by.is_some();
    let idle = if mons.iter().any(run) { "" } else { lang.say(Phrase::RefusedNoneRuns) };
    let all = || mons.to_vec();
    let cut = cut_off(player, mons);
    let everybody = cut.is_none().then(|| lang.say(Phrase::RefusedEverybody));
    let cut = cut.unwrap_or(Action::Partition { groups: Vec::new(), how: How::Drop });
    let pause = if mons.iter().filter(|id| run(id)).all(stopped) && idle.is_empty() {
        look.act(Action::Resume(all()))
    } else {
        look.act(Action::Pause(all())).unless(idle)
    };
    let acts = plain(vec![
        look.act(cut).unless(everybody.unwrap_or_default()),
        look.act(Action::Kill(all())).unless(idle),
        look.act(Action::Restart(all())),
        pause,
    ]);
    Menu {
        name: Phrase::MenuSeveral.with("mons", &names).text(lang),
        title,
        groups: std::iter::once(acts).chain(look.what_if(mons)).collect(),
        ..Menu::default()
    }
}

/// Returns an action that partitions `side` from the other monitors, subdividing any existing partition. Returns `None`
/// if `side` includes every monitor or the result would be a single group.
pub fn cut_off(player: &Player, side: &[MonId]) -> Option<Action> {
    let world = player.world();
    let all: Vec<MonId> = world.monitors().iter().map(|m| m.id).collect();
    let mut groups = Vec::new();
    let before = match world.partition() {
        [] => std::slice::from_ref(&all),
        groups => groups,
    };
    for group in before {
        let (inside, outside): (Vec<_>, Vec<_>) = group.iter().partition(|id| side.contains(id));
        groups.extend([inside, outside].into_iter().filter(|part| !part.is_empty()));
    }
    let parts = side.len() < all.len() && groups.len() > 1;
    parts.then_some(Action::Partition { groups, how: How::Drop })
}

impl Look<'_> {
    /// Returns the What if item for the failure of one or two monitors.
    fn what_if(&self, mons: &[MonId]) -> Option<Group> {
        let scenario = self.player.scenario();
        let is_there = |id: &MonId| {
            let spec = scenario.monitors.get(id.index());
            spec.is_some_and(|spec| spec.seat && spec.starts == Starts::Up)
        };
        // A monitor that is down from the start cannot fail.
        let there = mons.iter().all(is_there);
        let phrase = match mons.len() {
            1 if there => Phrase::MenuWhatIf,
            2 if there => Phrase::MenuWhatIfBoth,
            _ => return None,
        };
        let asks = Item::new(self.say(phrase), Does::WhatIf(mons.to_vec()));
        Some(plain(vec![asks]))
    }

    fn say(&self, phrase: Phrase) -> &'static str {
        self.lang.say(phrase)
    }

    fn with_ends(&self, phrase: Phrase, mon: Option<MonId>, peer: Option<MonId>) -> String {
        let name = |mon: Option<MonId>| mon.map_or("", |mon| name(self.player, mon));
        phrase.with("mon", name(mon)).with("peer", name(peer)).text(self.lang)
    }

    /// Creates an item for an action, with the action's standard label.
    fn act(&self, action: Action) -> Item {
        let [.., words] = action.told();
        let (mon, peer) = action.about();
        let words = self.with_ends(words, mon, peer);
        Item::new(words, Does::Act(action))
    }

    /// Creates a group that offers one action with several values, titled with the action's name.
    fn measures(&self, choice: bool, measures: Vec<(String, Action)>) -> Group {
        let title = measures.first().map(|(_, action)| action.told()[2]);
        let item = |(words, action)| Item::new(words, Does::Act(action));
        Group {
            title: title.map_or("", |title| self.say(title)),
            choice,
            items: measures.into_iter().map(item).collect(),
        }
    }

    fn choice<T: Copy + PartialEq>(&self, now: T, usual: &[T], measure: impl Fn(T) -> (String, Action)) -> Group {
        let other = (!usual.contains(&now)).then_some(now);
        let all: Vec<T> = other.into_iter().chain(usual.iter().copied()).collect();
        let mut group = self.measures(true, all.iter().map(|one| measure(*one)).collect());
        for (item, one) in group.items.iter_mut().zip(all) {
            item.in_force = one == now;
        }
        group
    }

    /// Returns the reason why a monitor cannot accept commands, or an empty string if it can.
    fn deaf(&self, m: &Monitor) -> String {
        let process = self.player.world().process(m.id);
        let phrase = match (process.up, process.paused_by) {
            (false, _) => Phrase::RefusedDown,
            (true, Some(_)) => Phrase::RefusedPaused,
            (true, None) => return String::new(),
        };
        self.with_ends(phrase, Some(m.id), None)
    }


    fn process(&self, m: &Monitor) -> Group {
        let process = self.player.world().process(m.id);
        let one = || vec![m.id];
        let dead = if process.up { String::new() } else { self.deaf(m) };
        let pause = match process.paused_by {
            Some(_) => Action::Resume(one()),
            None => Action::Pause(one()),
        };
        plain(vec![
            self.act(Action::Kill(one())).unless(&dead),
            self.act(Action::Restart(one())),
            self.act(pause).unless(&dead),
            self.act(Action::Wipe(one())),
        ])
    }

    fn quorum(&self, m: &Monitor) -> Group {
        let part = if m.elector.participating() { Action::QuorumExit(m.id) } else { Action::QuorumEnter(m.id) };
        let map = self.player.world().newest_map();
        let disallowed = map.is_some_and(|map| map.rules.disallowed.contains(m.name));
        let lead = if disallowed { Action::Allow(m.id) } else { Action::Disallow(m.id) };
        // Mirrors the checks in `Monitor::changed_map`.
        let last = map.is_some_and(|map| map.rules.disallowed.len() + 1 >= map.len());
        let refused = if !self.player.scenario().edition.has_rules() {
            self.say(Phrase::RefusedNoRules)
        } else if map.is_some_and(|map| map.rules.strategy == Strategy::Classic) {
            self.say(Phrase::RefusedClassic)
        } else if !map.is_some_and(|map| map.has_name(m.name)) {
            self.say(Phrase::RefusedNoSeat)
        } else if last && !disallowed {
            self.say(Phrase::RefusedLast)
        } else {
            ""
        };
        plain(vec![self.act(part).unless(&self.deaf(m)), self.act(lead).unless(refused)])
    }

    fn commits(&self, m: &Monitor) -> Group {
        let mon = Some(m.id);
        let commit = |count: u32| (count.to_string(), Action::Commit { count, mon });
        let mut group = self.measures(false, COMMITS.map(commit).into());
        let deaf = self.deaf(m);
        group.items = group.items.into_iter().map(|item| item.unless(&deaf)).collect();
        group
    }

    fn clocks(&self, m: &Monitor) -> Group {
        self.choice(m.clock, &CLOCKS, |offset| {
            (self.lang.signed_clock_offset(offset), Action::Clock { mon: m.id, offset })
        })
    }

    /// Lists a monitor's links, so that they can be selected by keyboard or touch.
    fn links(&self, id: MonId) -> Group {
        let monitors = self.player.world().monitors();
        let others = monitors.iter().map(|m| m.id).filter(|other| *other != id);
        let to = |other: MonId| Item::new(name(self.player, other), Does::Link(id, other));
        Group { title: self.say(Phrase::MenuLinkTo), choice: false, items: others.map(to).collect() }
    }


    fn cuts(&self, a: MonId, b: MonId) -> Group {
        let wire = self.player.world().wire();
        let is_cut = |from, to| wire.link(from, to).cut_by.is_some();
        let cut = |from, to, both| {
            let how = How::Drop;
            self.act(Action::Cut { from, to, both, how })
        };
        let ways = [(a, b), (b, a)].into_iter();
        let whole = ways.filter(|(from, to)| !is_cut(*from, *to));
        let mut items: Vec<Item> = whole.map(|(from, to)| cut(from, to, false)).collect();
        let is_whole = items.len() == 2;
        if is_whole {
            items.push(cut(a, b, true));
        }
        let is_filtered = |from, to| wire.link(from, to).filter.is_some();
        if !is_whole || is_filtered(a, b) || is_filtered(b, a) {
            let link = HealLink { from: a, to: b, both: true };
            items.push(self.act(Action::Heal(Some(link))));
        }
        plain(items)
    }

    fn latencies(&self, a: MonId, b: MonId) -> Group {
        let now = self.player.world().wire().latency_of(a, b);
        let link = Some((a, b));
        self.choice(now, &LATENCIES, |range| (range_words(range, self.lang), Action::Latency { link, range }))
    }

    fn losses(&self, a: MonId, b: MonId) -> Group {
        let wire = self.player.world().wire();
        let link = Some((a, b));
        let mut group = self.choice(wire.link(a, b).loss, &LOSSES, |share| {
            (loss_words(share, self.lang), Action::Loss { link, share })
        });
        if !wire.session().may_lose() {
            let nothing = Does::Act(Action::Loss { link, share: Share::NONE });
            for item in group.items.iter_mut().filter(|item| item.does != nothing) {
                item.refused = self.say(Phrase::RefusedLossless).to_owned();
            }
        }
        group
    }


    fn deeds(&self, id: u32) -> Option<Vec<Group>> {
        let flight = flight::find(self.player, id)?;
        let message = Address {
            kind: flight.message.body.kind(),
            from: flight.message.from,
            to: flight.to,
            ordinal: flight.ordinal,
        };
        let deed = |deed| Action::Message { message, deed };
        let wire = self.player.world().wire();
        // Sessions preserve order, so delivering this message also delivers the earlier ones on its link.
        let before = wire.flights().filter(|other| {
            let same = (other.message.from, other.to) == (message.from, message.to);
            same && other.sent_by < flight.sent_by && !flight::has_arrived(self.player, other)
        });
        let before = before.count() as u64;
        let mut deliver = self.act(deed(Deed::Deliver));
        if wire.session() != Session::Lossy && before > 0 {
            deliver.words = Phrase::MenuDeliverWith.with("n", before).text(self.lang);
        }
        let delay = |span: Span| (self.lang.span_fine(span), deed(Deed::Delay(span)));
        let at_once = [self.act(deed(Deed::Drop)), self.act(deed(Deed::Duplicate)), deliver];
        let mut groups = vec![plain(at_once.into()), self.measures(false, DELAYS.map(delay).into())];
        if flight::has_arrived(self.player, flight) {
            for item in groups.iter_mut().flat_map(|group| &mut group.items) {
                item.refused = self.say(Phrase::RefusedArrived).to_owned();
            }
        }
        Some(groups)
    }
}
