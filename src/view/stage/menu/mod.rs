//! Context menus: the actions available for a monitor, a link, a message or a group of monitors.
//!
//! Unavailable actions are listed too, with the reason.

mod placement;

pub use placement::beside_link;

use monscope_core::mon::{ClockOffset, MonId, Monitor, Span, Strategy};
use monscope_core::player::Player;
use monscope_core::scenario::action_phrases;
use monscope_core::sim::{Action, Flight, HealLink, How, MessageOp, MessageRef, Session, Share, Starts};
use monscope_core::text::{Lang, Line, LocalizedText, Phrase, Role};

use super::label::state_line;
use super::scene_of_player::mon_scene;
use crate::draw::glyph::Glyph;
use crate::panels::inspect::flight;
use crate::phrase;
use crate::wording::action_text::{format_latency_range, format_loss};
use crate::wording::names::name;
use crate::wording::signed_clock_offset;

const DELAY_PRESETS: [Span; 3] = [Span::from_ms(100), Span::from_secs(1), Span::from_secs(10)];

/// Latency presets: a local network, a national link, an intercontinental link, and a degraded network.
const LATENCY_PRESETS: [(Span, Span); 4] = [
    (Span::from_ms(1), Span::from_ms(5)),
    (Span::from_ms(20), Span::from_ms(60)),
    (Span::from_ms(100), Span::from_ms(200)),
    (Span::from_secs(1), Span::from_secs(2)),
];

/// Message loss presets: 0%, 1%, 10% and 50%.
const LOSS_PRESETS: [Share; 4] = [Share::NONE, Share(10_000), Share(100_000), Share(500_000)];

/// Clock offset presets. 8 s exceeds the lease duration, so a clock jump of that size triggers the lease timeout.
const CLOCK_OFFSET_PRESETS: [ClockOffset; 3] =
    [ClockOffset::from_ms(-8_000), ClockOffset::ZERO, ClockOffset::from_ms(8_000)];

const COMMIT_COUNT_PRESETS: [u32; 3] = [1, 100, 1_000];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Menu {
    pub name: String,
    pub icon: Option<Glyph>,
    pub title: Line,
    /// In a message's menu, the description of the message's arrival.
    pub description: String,
    branches: String,
    pub groups: Vec<Group>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The group's heading, such as `Delay by`. Empty if the items need none.
    pub title: &'static str,
    /// Whether the items are mutually exclusive, like radio buttons.
    pub choice: bool,
    pub items: Vec<Item>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub label: String,
    pub effect: ItemEffect,
    /// Whether this item is the current value of its radio group.
    pub is_checked: bool,
    /// The reason why the item is disabled, or `None` if it is enabled.
    pub refused: Option<LocalizedText>,
}

/// The effect of selecting a menu item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ItemEffect {
    Act(Action),
    /// Opens the menu for the link between two monitors.
    Link(MonId, MonId),
    /// Shows what would happen if these monitors failed.
    WhatIf(Vec<MonId>),
}

impl Item {
    fn new(label: impl Into<String>, effect: ItemEffect) -> Self {
        Self { label: label.into(), effect, is_checked: false, refused: None }
    }

    /// Disables the item if there is a `reason`.
    fn with_disabled_reason(self, reason: Option<LocalizedText>) -> Self {
        Self { refused: reason, ..self }
    }
}

fn untitled_group(items: Vec<Item>) -> Group {
    Group { items, ..Group::default() }
}

fn menu_phrase(action: &Action) -> Phrase {
    let [_past_tense, _command, menu_label] = action_phrases(action);
    menu_label
}

struct MenuBuilder<'a> {
    player: &'a Player,
    lang: Lang,
}

/// Returns a monitor's context menu, or `None` if the monitor does not exist.
pub fn monitor(player: &Player, id: MonId, lang: Lang) -> Option<Menu> {
    let builder = MenuBuilder { player, lang };
    let monitor = player.world().monitors().get(id.index())?;
    let with_mon_name = |phrase: Phrase| phrase.with("mon", name(player, id));
    let mut title = with_mon_name(phrase::MenuMonTitle).line(lang);
    title.append(&state_line(&mon_scene(player, monitor), lang));

    let groups = [
        builder.process_control_group(monitor),
        builder.quorum_group(monitor),
        builder.commit_group(monitor),
        builder.clock_group(monitor),
        builder.link_group(id),
    ];
    Some(Menu {
        name: with_mon_name(phrase::MenuMonitor).text(lang),
        title,
        groups: groups.into_iter().chain(builder.heal_group(id)).chain(builder.what_if_group(&[id])).collect(),
        ..Menu::default()
    })
}

/// Returns the context menu for the link between two monitors.
pub fn link(player: &Player, a: MonId, b: MonId, lang: Lang) -> Menu {
    let builder = MenuBuilder { player, lang };
    let (a, b) = (a.min(b), a.max(b));
    let format_with_names = |phrase| builder.format_with_names(phrase, Some(a), Some(b));
    let mut title = Line::default();
    title.push(Role::Strong, &format_with_names(phrase::PageLink));
    let groups = [builder.cut_group(a, b), builder.latency_group(a, b), builder.loss_group(a, b)];
    Menu {
        name: format_with_names(phrase::MenuLink),
        title,
        groups: groups.into_iter().chain(builder.what_if_group(&[a, b])).collect(),
        ..Menu::default()
    }
}

/// Returns the menu for the message sent by event `id`, or `None` if the message is no longer in flight.
pub fn message(player: &Player, id: u32, lang: Lang) -> Option<Menu> {
    let details = flight::details(player, id, lang)?;
    Some(Menu {
        name: phrase::MenuMessage.with("message", details.description.text()).text(lang),
        icon: Some(details.icon),
        title: details.description,
        description: details.arrival,
        branches: details.branches,
        groups: MenuBuilder { player, lang }.message_groups(id)?,
    })
}

/// Returns the context menu for a selection of several monitors.
pub fn selection_menu(player: &Player, mons: &[MonId], lang: Lang) -> Menu {
    let builder = MenuBuilder { player, lang };
    let full_name_of = |id: &MonId| phrase::Mon.with("mon", name(player, *id)).text(lang);
    let names = lang.list(&mons.iter().map(full_name_of).collect::<Vec<_>>());
    let mut title = Line::default();
    title.push(Role::Strong, &names);

    Menu {
        name: phrase::MenuSeveral.with("mons", &names).text(lang),
        title,
        groups: std::iter::once(builder.selection_group(mons)).chain(builder.what_if_group(mons)).collect(),
        ..Menu::default()
    }
}

/// Returns an action that partitions `side` from the other monitors, subdividing any existing partition. Returns `None`
/// if `side` includes every monitor or the result would be a single group.
pub fn cut_off(player: &Player, side: &[MonId]) -> Option<Action> {
    let world = player.world();
    // A saved run cannot name a monitor that none of its actions adds.
    let all_mons = world.monitors().iter().map(|monitor| monitor.id).filter(|id| !player.is_never_added(*id));
    let all_mons = Vec::from_iter(all_mons);
    let current_groups = match world.partition() {
        [] => std::slice::from_ref(&all_mons),
        groups => groups,
    };

    let mut groups = Vec::new();
    for group in current_groups {
        let (selected_mons, other_mons): (Vec<_>, Vec<_>) = group.iter().partition(|id| side.contains(id));
        groups.extend([selected_mons, other_mons].into_iter().filter(|part| !part.is_empty()));
    }

    let is_split = side.len() < all_mons.len() && groups.len() > 1;
    is_split.then_some(Action::Partition { groups, how: How::Drop })
}

impl MenuBuilder<'_> {
    /// Returns a group with the "What if" item, which explores the failure of `mons`. Only one or two monitors are
    /// supported.
    fn what_if_group(&self, mons: &[MonId]) -> Option<Group> {
        let scenario = self.player.scenario();
        let starts_as_running_member = |id: &MonId| {
            let spec = scenario.monitors.get(id.index());
            spec.is_some_and(|spec| spec.is_member && spec.starts == Starts::Up)
        };
        // Offer the item only for members that start out running, because no others can fail.
        if !mons.iter().all(starts_as_running_member) {
            return None;
        }

        let phrase = match mons.len() {
            1 => phrase::MenuWhatIf,
            2 => phrase::MenuWhatIfBoth,
            _ => return None,
        };
        let item = Item::new(self.translate(phrase), ItemEffect::WhatIf(mons.to_vec()));
        Some(untitled_group(vec![item]))
    }

    /// Returns the items that act on all of the selected monitors.
    fn selection_group(&self, mons: &[MonId]) -> Group {
        let cut_off_item = match cut_off(self.player, mons) {
            Some(action) => self.action_item(action),
            None => self
                .action_item(Action::Partition { groups: Vec::new(), how: How::Drop })
                .with_disabled_reason(Some(phrase::RefusedEverybody.into())),
        };

        let processes = mons.iter().map(|id| self.player.world().process(*id));
        let mut running = processes.filter(|process| process.up);
        let is_any_running = running.clone().next().is_some();
        let down_reason = if is_any_running { None } else { Some(phrase::RefusedNoneRuns.into()) };
        let are_all_paused = is_any_running && running.all(|process| process.paused_by.is_some());

        let targets = || mons.to_vec();
        let pause_or_resume = if are_all_paused { Action::Resume(targets()) } else { Action::Pause(targets()) };
        untitled_group(vec![
            cut_off_item,
            self.action_item(Action::Kill(targets())).with_disabled_reason(down_reason.clone()),
            self.action_item(Action::Restart(targets())),
            self.action_item(pause_or_resume).with_disabled_reason(down_reason),
        ])
    }

    fn translate(&self, phrase: Phrase) -> &'static str {
        self.lang.text(phrase)
    }

    fn format_with_names(&self, phrase: Phrase, mon: Option<MonId>, peer: Option<MonId>) -> String {
        let name_of = |mon: Option<MonId>| mon.map_or("", |mon| name(self.player, mon));
        phrase.with("mon", name_of(mon)).with("peer", name_of(peer)).text(self.lang)
    }

    /// Creates an item for an action, with the action's standard label.
    fn action_item(&self, action: Action) -> Item {
        let (mon, peer) = action.targets();
        let label = self.format_with_names(menu_phrase(&action), mon, peer);
        Item::new(label, ItemEffect::Act(action))
    }

    /// Creates a group that offers one action with several values, titled with the action's name.
    fn preset_group(&self, presets: Vec<(String, Action)>) -> Group {
        let title = presets.first().map_or("", |(_, action)| self.translate(menu_phrase(action)));
        let new_item = |(label, action)| Item::new(label, ItemEffect::Act(action));
        Group { title, choice: false, items: presets.into_iter().map(new_item).collect() }
    }

    /// Creates a radio group of `presets` with `current_value` selected, adding that value if it is not a preset.
    fn radio_group<T: Copy + PartialEq>(
        &self,
        current_value: T,
        presets: &[T],
        label_and_action: impl Fn(T) -> (String, Action),
    ) -> Group {
        let custom_value = (!presets.contains(&current_value)).then_some(current_value);
        let values: Vec<T> = custom_value.into_iter().chain(presets.iter().copied()).collect();

        let mut group = self.preset_group(values.iter().map(|value| label_and_action(*value)).collect());
        group.choice = true;
        for (item, value) in group.items.iter_mut().zip(values) {
            item.is_checked = value == current_value;
        }
        group
    }

    /// Returns the reason why a monitor cannot accept commands, or `None` if it can.
    fn command_disabled_reason(&self, monitor: &Monitor) -> Option<LocalizedText> {
        let process = self.player.world().process(monitor.id);
        let phrase = match (process.up, process.paused_by) {
            (false, _) => phrase::RefusedDown,
            (true, Some(_)) => phrase::RefusedPaused,
            (true, None) => return None,
        };
        Some(phrase.with("mon", name(self.player, monitor.id)))
    }

    fn process_control_group(&self, monitor: &Monitor) -> Group {
        let process = self.player.world().process(monitor.id);
        let target = || vec![monitor.id];
        let down_reason = if process.up { None } else { self.command_disabled_reason(monitor) };
        let pause_or_resume = match process.paused_by {
            Some(_) => Action::Resume(target()),
            None => Action::Pause(target()),
        };
        untitled_group(vec![
            self.action_item(Action::Kill(target())).with_disabled_reason(down_reason.clone()),
            self.action_item(Action::Restart(target())),
            self.action_item(pause_or_resume).with_disabled_reason(down_reason),
            self.action_item(Action::Wipe(target())),
        ])
    }

    fn quorum_group(&self, monitor: &Monitor) -> Group {
        let quorum_action = if monitor.elector.participating() {
            Action::QuorumExit(monitor.id)
        } else {
            Action::QuorumEnter(monitor.id)
        };

        let monmap = self.player.world().newest_map();
        let is_disallowed = monmap.is_some_and(|monmap| monmap.rules.disallowed.contains(monitor.name));
        let eligibility_action = if is_disallowed { Action::Allow(monitor.id) } else { Action::Disallow(monitor.id) };
        let eligibility_disabled_reason = self.eligibility_refusal(monitor).map(LocalizedText::from);

        untitled_group(vec![
            self.action_item(quorum_action).with_disabled_reason(self.command_disabled_reason(monitor)),
            self.action_item(eligibility_action).with_disabled_reason(eligibility_disabled_reason),
        ])
    }

    /// Returns why `Monitor::prepare_map` would reject the command that allows or disallows a monitor as leader.
    fn eligibility_refusal(&self, monitor: &Monitor) -> Option<Phrase> {
        if !self.player.scenario().edition.has_rules() {
            return Some(phrase::RefusedNoRules);
        }
        let Some(monmap) = self.player.world().newest_map() else { return Some(phrase::RefusedNoSeat) };
        if monmap.rules.strategy == Strategy::Classic {
            return Some(phrase::RefusedClassic);
        }
        if !monmap.has_name(monitor.name) {
            return Some(phrase::RefusedNoSeat);
        }

        let disallowed = &monmap.rules.disallowed;
        let is_last_eligible = !disallowed.contains(monitor.name) && disallowed.len() + 1 >= monmap.len();
        is_last_eligible.then_some(phrase::RefusedLast)
    }

    fn commit_group(&self, monitor: &Monitor) -> Group {
        let mon = Some(monitor.id);
        let commit_preset = |count: u32| (count.to_string(), Action::Commit { count, mon });
        let mut group = self.preset_group(COMMIT_COUNT_PRESETS.map(commit_preset).into());
        let disabled_reason = self.command_disabled_reason(monitor);
        group.items = group.items.into_iter().map(|item| item.with_disabled_reason(disabled_reason.clone())).collect();
        group
    }

    fn clock_group(&self, monitor: &Monitor) -> Group {
        self.radio_group(monitor.clock, &CLOCK_OFFSET_PRESETS, |offset| {
            (signed_clock_offset(offset, self.lang), Action::Clock { mon: monitor.id, offset })
        })
    }

    /// Returns the items that heal a monitor's links, if any of them is cut.
    fn heal_group(&self, id: MonId) -> Option<Group> {
        let world = self.player.world();
        let is_cut = |from, to| from != to && world.wire().link(from, to).cut_by.is_some();
        let peers = world.monitors().iter().map(|peer| peer.id).filter(|peer| is_cut(id, *peer) || is_cut(*peer, id));
        let heal_link = |to| {
            let label = self.format_with_names(phrase::MenuHealLink, None, Some(to));
            Item::new(label, ItemEffect::Act(Action::Heal(Some(HealLink { from: id, to, both: true }))))
        };

        let items: Vec<Item> = match world.partition() {
            [] => peers.map(heal_link).collect(),
            _ => vec![Item::new(self.translate(phrase::ToolHeal), ItemEffect::Act(Action::Heal(None)))],
        };
        (!items.is_empty()).then(|| untitled_group(items))
    }

    /// Lists a monitor's links, so that they can be selected by keyboard or touch.
    fn link_group(&self, id: MonId) -> Group {
        let monitors = self.player.world().monitors();
        let peers = monitors.iter().map(|monitor| monitor.id).filter(|other| *other != id);
        let new_link_item = |other: MonId| Item::new(name(self.player, other), ItemEffect::Link(id, other));
        Group { title: self.translate(phrase::MenuLinkTo), choice: false, items: peers.map(new_link_item).collect() }
    }

    /// Returns the items that cut or heal the link between two monitors.
    fn cut_group(&self, a: MonId, b: MonId) -> Group {
        let network = self.player.world().wire();
        let is_cut = |from, to| network.link(from, to).cut_by.is_some();
        let is_filtered = |from, to| network.link(from, to).filter.is_some();

        let mut items = Vec::new();
        for (from, to) in [(a, b), (b, a)] {
            if !is_cut(from, to) {
                items.push(self.action_item(Action::Cut { from, to, both: false, how: How::Drop }));
            }
        }
        let is_intact = !is_cut(a, b) && !is_cut(b, a);
        if is_intact {
            items.push(self.action_item(Action::Cut { from: a, to: b, both: true, how: How::Drop }));
        }
        if !is_intact || is_filtered(a, b) || is_filtered(b, a) {
            let link = HealLink { from: a, to: b, both: true };
            items.push(self.action_item(Action::Heal(Some(link))));
        }
        untitled_group(items)
    }

    fn latency_group(&self, a: MonId, b: MonId) -> Group {
        let current_latency = self.player.world().wire().latency_of(a, b);
        let link = Some((a, b));
        self.radio_group(current_latency, &LATENCY_PRESETS, |range| {
            (format_latency_range(range, self.lang), Action::Latency { link, range })
        })
    }

    fn loss_group(&self, a: MonId, b: MonId) -> Group {
        let network = self.player.world().wire();
        let link = Some((a, b));
        let mut group = self.radio_group(network.link(a, b).loss, &LOSS_PRESETS, |share| {
            (format_loss(share, self.lang), Action::Loss { link, share })
        });

        if !network.session().supports_loss() {
            let no_loss = ItemEffect::Act(Action::Loss { link, share: Share::NONE });
            for item in group.items.iter_mut().filter(|item| item.effect != no_loss) {
                item.refused = Some(phrase::RefusedLossless.into());
            }
        }
        group
    }

    fn message_groups(&self, send_event_id: u32) -> Option<Vec<Group>> {
        let flight = flight::find(self.player, send_event_id)?;
        let message = MessageRef {
            kind: flight.message.body.kind(),
            from: flight.message.from,
            to: flight.to,
            ordinal: flight.ordinal,
        };
        let message_action = |action| Action::Message { message, op: action };

        let mut deliver_item = self.action_item(message_action(MessageOp::Deliver));
        let earlier_count = self.count_earlier_messages(flight);
        // Sessions preserve order, so delivering this message also delivers the earlier ones on its link.
        if self.player.world().wire().session() != Session::Lossy && earlier_count > 0 {
            deliver_item.label = phrase::MenuDeliverWith.with("n", earlier_count).text(self.lang);
        }

        let delay_preset = |span: Span| (self.lang.span_fine(span), message_action(MessageOp::Delay(span)));
        let immediate_items = [
            self.action_item(message_action(MessageOp::Drop)),
            self.action_item(message_action(MessageOp::Duplicate)),
            deliver_item,
        ];
        let mut groups =
            vec![untitled_group(immediate_items.into()), self.preset_group(DELAY_PRESETS.map(delay_preset).into())];

        if flight::has_arrived(self.player, flight) {
            for item in groups.iter_mut().flat_map(|group| &mut group.items) {
                item.refused = Some(phrase::RefusedArrived.into());
            }
        }
        Some(groups)
    }

    /// Counts the messages that were sent before `flight` in the same direction of its link, and have not arrived.
    fn count_earlier_messages(&self, flight: &Flight) -> u64 {
        let earlier_messages = self.player.world().wire().flights().filter(|other| {
            let is_same_link = (other.message.from, other.to) == (flight.message.from, flight.to);
            is_same_link && other.sent_by < flight.sent_by && !flight::has_arrived(self.player, other)
        });
        earlier_messages.count() as u64
    }
}
