//! Limits the cluster view to what the played monitor knows. The other monitors' votes would reveal the answer.

use monscope_core::mon::RankSet;

use super::Practice;
use crate::stage::scene::{MonScene, Scene};

impl Practice {
    /// Keeps only the played monitor, the names and ranks of its peers, and the message that it is about to handle.
    pub fn conceal(&self, scene: &mut Scene) {
        let Some(decision) = self.decision() else { return };
        let Scene { now, mut monitors, mut flights, mut annotations, .. } = std::mem::take(scene);

        for peer in monitors.iter_mut().filter(|mon| mon.exists() && Some(mon.id) != decision.mon) {
            *peer = with_unknown_state(peer);
        }
        flights.retain(|flight| decision.cause.is_some_and(|send| send.get() == flight.id));
        annotations.renewals.clear();

        *scene = Scene { now, monitors, flights, annotations, ..Scene::default() };
    }
}

fn with_unknown_state(mon: &MonScene) -> MonScene {
    MonScene {
        id: mon.id,
        name: mon.name.clone(),
        rank: mon.rank,
        state: None,
        epoch: None,
        electing_me: false,
        acked_me: Vec::new(),
        leader_acked: None,
        leader: None,
        quorum: RankSet::default(),
        participating: true,
        paused: false,
        active: false,
        outside_quorum: 0,
        down: None,
        timer: None,
        overlay: Default::default(),
    }
}
