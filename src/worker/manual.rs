//! The sections of `docs/election.md`, and their scenarios.

use monscope_core::text::Lang;
use monscope_core::view::manual::{Section, Topic};

use crate::markdown::parse;

const ENGLISH_MANUAL: &str = include_str!("../../docs/election.md");
const CHINESE_MANUAL: &str = include_str!("../../docs/election.zh.md");

pub fn section(topic: Topic, lang: Lang) -> Section {
    let markdown = if lang == Lang::Zh { CHINESE_MANUAL } else { ENGLISH_MANUAL };
    let section = markdown.split("\n## ").nth(topic as usize + 1);
    let (title, text) = section.and_then(|section| section.split_once('\n')).unwrap_or_default();
    Section { title: title.to_owned(), blocks: parse(text), scenario: example_scenario(topic).to_owned() }
}

const fn example_scenario(topic: Topic) -> &'static str {
    match topic {
        Topic::QuorumExit => include_str!("../../docs/election/quorum-exit.txt"),
        Topic::Dispatch => include_str!("../../docs/election/dispatch.txt"),
        Topic::Bootstrap => include_str!("../../docs/election/bootstrap.txt"),
        Topic::Start => include_str!("../../docs/election/start.txt"),
        Topic::HandlePropose => include_str!("../../docs/election/handle-propose.txt"),
        Topic::Defer => include_str!("../../docs/election/defer.txt"),
        Topic::HandleAck => include_str!("../../docs/election/handle-ack.txt"),
        Topic::Expire => include_str!("../../docs/election/expire.txt"),
        Topic::Victory => include_str!("../../docs/election/victory.txt"),
        Topic::HandleVictory => include_str!("../../docs/election/handle-victory.txt"),
        Topic::HandleNak => include_str!("../../docs/election/handle-nak.txt"),
        Topic::PaxosRecovery => include_str!("../../docs/election/paxos-recovery.txt"),
        Topic::Leases => include_str!("../../docs/election/leases.txt"),
        Topic::Strategies => include_str!("../../docs/election/strategies.txt"),
    }
}
