//! The sections of the manual that the page shows, and the one that explains each procedure.

use monscope_core::mon::branches::Procedure;
use serde::{Deserialize, Serialize};

/// Identifies a section of `docs/election.md`. Variants are in document order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Topic {
    QuorumExit,
    Dispatch,
    Bootstrap,
    Start,
    HandlePropose,
    Defer,
    HandleAck,
    Expire,
    Victory,
    HandleVictory,
    HandleNak,
    PaxosRecovery,
    Leases,
    Strategies,
}

/// The localized content of a section of the manual, and the scenario that illustrates it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    pub title: String,
    pub blocks: Vec<Block>,
    pub scenario: String,
}

/// A paragraph or list in a section. Inline code is enclosed in backticks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    Paragraph(String),
    List { is_numbered: bool, items: Vec<String> },
}

impl Section {
    /// Reads the sections of `docs/CHAPTER.md` from a file that `src/site/sections.rs` wrote. Returns `None` if the
    /// text has another format or version.
    pub fn parse_chapter(text: &str, chapter: &str) -> Option<Vec<Self>> {
        let mut lines = text.lines().map(|line| line.split_once(' ').unwrap_or((line, "")));
        if lines.next() != Some(("monscope-sections", "1")) {
            return None;
        }
        // Skip the earlier chapters.
        lines.find(|line| *line == ("chapter", chapter))?;

        let mut sections: Vec<Self> = Vec::new();
        for (tag, text) in lines.take_while(|(tag, _)| *tag != "chapter") {
            if tag == "section" {
                sections.push(Self { title: text.into(), ..Self::default() });
            } else {
                sections.last_mut()?.add_line(tag, text)?;
            }
        }
        Some(sections)
    }

    /// Adds one line of the section's content. Returns `None` if the tag is unknown, or is an item outside a list.
    fn add_line(&mut self, tag: &str, text: &str) -> Option<()> {
        match tag {
            "p" => self.blocks.push(Block::Paragraph(text.into())),
            "ol" | "ul" => self.blocks.push(Block::List { is_numbered: tag == "ol", items: Vec::new() }),
            "li" => {
                let Some(Block::List { items, .. }) = self.blocks.last_mut() else { return None };
                items.push(text.into());
            }
            "scenario" => self.scenario.extend([text, "\n"]),
            _ => return None,
        }
        Some(())
    }
}

impl Topic {
    /// Returns the topic that explains `procedure`.
    pub const fn of(procedure: Procedure) -> Self {
        use Procedure::*;
        match procedure {
            Exit | Enter => Self::QuorumExit,
            Gate | Gate4 | Dispatch => Self::Dispatch,
            Preinit | InitState | Shutdown | Reset | Bootstrap | WaitWrite | ProbeTimer | ProbeGate | ProbeProbe
            | ProbeReply | WinStandalone | AStandalone | Monmap | JoinKnown | Join | Remove | SyncStart | SyncTimer
            | GetCookie | GetChunk | Cookie | Chunk | NoCookie => Self::Bootstrap,
            Init | AInit | Bump | ABump | AClear | Start | AStart | StartElection | JoinElection | TimerSet => {
                Self::Start
            }
            Propose | B3 | AProp | APrefix | AClassic => Self::HandlePropose,
            Defer | ADefer => Self::Defer,
            Ack | B5 | AAck => Self::HandleAck,
            Expire | AEnd | TimerCancel => Self::Expire,
            Victory | B4 | AVic | WinElection | FinishElection | Joined | CreateInitial => Self::Victory,
            VictoryClaim | B6 | AClaim | LoseElection => Self::HandleVictory,
            NakOldPeer | Nak | B7 => Self::HandleNak,
            PaxosGate | PaxosRestart | LeaderInit | PeonInit | Collect | NewPn | HandleCollect | HandleLast
            | HandleCommit | FinishRound | CollectTimer | StoreState | ProposeValue | Begin | HandleBegin
            | HandleAccept | CommitStart | CommitFinish | AcceptTimer | RequestForward | RequestWait
            | RequestCommit | HandleForward | HandleRoute => Self::PaxosRecovery,
            ExtendLease | HandleLease | HandleLeaseAck | RenewTimer | LeaseAckTimer | LeaseTimer => Self::Leases,
            AStable | AScore | ADisallow | AConn | ACbump | Removed | Renumber | RequestRules | Strategy | Allowed
            | Stretch | TrackerEpoch | TrackerLive | TrackerDead | TrackerVersion | TrackerMerge | TrackerDecode
            | TrackerClean | TrackerReset | B9 | B9SendPing | B9PingCheck | B9DeadPing | B9Ping | B9BeginDead
            | B9Pending => Self::Strategies,
        }
    }
}
