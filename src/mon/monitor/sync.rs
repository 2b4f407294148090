//! Store synchronization, for both the requester and the provider. Mirrors `Monitor::sync_*` and `handle_sync_*`.

use std::sync::Arc;

use super::{Effect, MonitorResult};
use crate::effect::{Outcome, Write};
use crate::message::{Body, Message};
use crate::paxos::sync::{Client, Cookie, Extent, Requester, Scan, SyncOp, SyncStore};
use crate::paxos::{Paxos, PaxosStore};
use crate::{Addr, Branch, Monitor, Span, State, Time, Timer};

/// The assumed size of a Paxos version, which determines how many fit in `mon_sync_max_payload_size`.
const BYTES_PER_PAXOS_VERSION: u64 = 4_096;

/// The bit offset of the provider's election epoch in a cookie (a sync session id). The lower bits are a counter.
const COOKIE_EPOCH_SHIFT: u32 = 24;

impl Monitor {
    /// SYNC-START: starts synchronizing from `provider`. A full sync first wipes the Paxos store.
    pub(super) fn sync_start(&mut self, now: Time, provider: Addr, extent: Extent, out: &mut Outcome) -> MonitorResult {
        out.path.take2(Branch::SyncStart, provider.0, extent == Extent::Full);
        Self::assert_that(self.state.is_searching(), Branch::SyncStart, out)?;

        self.state = State::Synchronizing;
        self.sync_clients.clear();
        if extent == Extent::Full {
            let version_floor = self.store.sync.last_committed_floor.max(self.store.paxos.last_committed);
            out.path.take1(Branch::SyncStartFull, version_floor);
            self.store.sync.in_sync = true;
            self.store.sync.last_committed_floor = version_floor;
            self.sync_floor = version_floor;
            self.store.monmap = Arc::clone(self.store.latest_map());
            Self::persist(Write::InSync, out);
            self.wipe_paxos();
        }

        self.syncing = Some(Requester { provider, cookie: None, extent, content: None, buffered_versions: None });
        self.arm_timer(now, Timer::Sync, self.options.mon_sync_timeout, out);
        self.send_sync(provider, SyncOp::GetCookie { extent, last_committed: self.store.paxos.last_committed }, out);
        Ok(())
    }

    /// Erases the Paxos store, including promises and proposal numbers, and resets the in-memory state.
    pub(super) fn wipe_paxos(&mut self) {
        self.store.paxos = PaxosStore::default();
        self.paxos = Paxos::of(&self.store.paxos);
    }

    /// SYNC-TIMEOUT: gives up on an unresponsive provider, and returns to probing.
    pub(super) fn sync_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::SyncTimeout);
        self.bootstrap(now, out)
    }

    fn send_sync(&self, to: Addr, op: SyncOp, out: &mut Outcome) {
        out.effects.push(Effect::Send { to, body: Body::Sync(op) });
    }

    pub(super) fn handle_sync(
        &mut self,
        now: Time,
        message: &Message,
        op: &SyncOp,
        out: &mut Outcome,
    ) -> MonitorResult {
        match op {
            SyncOp::GetCookie { extent, last_committed } => {
                self.handle_get_cookie(now, message, *extent, *last_committed, out);
            }
            SyncOp::Cookie(cookie) => self.handle_cookie(now, message.addr, *cookie, out),
            SyncOp::GetChunk(cookie) => self.handle_get_chunk(now, message.addr, *cookie, out),
            SyncOp::Chunk { .. } => self.handle_chunk(now, message.addr, op, out)?,
            // Start over, because the provider has no sync session for this monitor.
            SyncOp::NoCookie => {
                out.path.take(Branch::NoCookie);
                self.bootstrap(now, out)?;
            }
        }
        Ok(())
    }

    // -- The provider's side. Any monitor that is not synchronizing can provide data, even out of quorum.

    /// Opens a sync session for a requester, and replies with the session's id (the cookie).
    fn handle_get_cookie(
        &mut self,
        now: Time,
        message: &Message,
        extent: Extent,
        peer_last_version: u64,
        out: &mut Outcome,
    ) {
        if self.state == State::Synchronizing {
            out.path.take(Branch::GetCookie1);
            self.send_sync(message.addr, SyncOp::NoCookie, out);
            return;
        }
        if self.required.con & !message.con_features != 0 {
            out.path.take2(Branch::GetCookie2, message.con_features, self.required.con);
            return;
        }

        self.sync_counter += 1;
        let cookie = Cookie((u64::from(self.elector.epoch()) << COOKIE_EPOCH_SHIFT) + self.sync_counter);
        let store = &self.store.paxos;
        let (start_version, scan) = match extent {
            Extent::Recent => (peer_last_version, None),
            Extent::Full => {
                let scan = Scan {
                    remaining_keys: store.last_committed + 1 - store.first_committed.min(store.last_committed),
                    content: Arc::new(store.clone()),
                };
                (store.last_committed, Some(scan))
            }
        };

        out.path.take2(Branch::GetCookie3, cookie.0, start_version);
        self.sync_clients.push(Client {
            cookie,
            addr: message.addr,
            position: start_version,
            scan,
            expires: self.cookie_expiry(now),
        });
        self.send_sync(message.addr, SyncOp::Cookie(cookie), out);
    }

    /// Returns the time at which a sync session that is used at `now` expires: after twice `mon_sync_timeout`.
    fn cookie_expiry(&self, now: Time) -> Time {
        now + self.options.mon_sync_timeout * 2
    }

    /// Returns whether the client's sync session has expired. Ceph discards a session on the first periodic tick after
    /// its deadline, so the deadline is rounded up to a tick.
    fn is_cookie_expired(&self, client: &Client, now: Time) -> bool {
        let tick_interval = self.options.mon_tick_interval.max(Span::MICROSECOND);
        let uptime_at_expiry = client.expires.since(self.started);
        self.started + uptime_at_expiry.round_up(tick_interval) <= now
    }

    /// Sends a requester its next chunk, or `NoCookie` if its session is gone or the versions that it needs are
    /// trimmed.
    fn handle_get_chunk(&mut self, now: Time, from: Addr, cookie: Cookie, out: &mut Outcome) {
        let mut clients = std::mem::take(&mut self.sync_clients);
        clients.retain(|client| !self.is_cookie_expired(client, now));
        self.sync_clients = clients;

        let is_sender = |client: &Client| client.cookie == cookie && client.addr == from;
        let Some(index) = self.sync_clients.iter().position(is_sender) else {
            out.path.take1(Branch::GetChunk1, cookie.0);
            self.send_sync(from, SyncOp::NoCookie, out);
            return;
        };

        let PaxosStore { first_committed, last_committed, .. } = self.store.paxos;
        let expires_at = self.cookie_expiry(now);
        let client = &mut self.sync_clients[index];
        let last_sent_version = client.position;
        if last_sent_version < first_committed && first_committed > 1 {
            out.path.take2(Branch::GetChunk2, last_sent_version, first_committed);
            self.sync_clients.remove(index);
            self.send_sync(from, SyncOp::NoCookie, out);
            return;
        }

        let max_keys = (self.options.mon_sync_max_payload_size / BYTES_PER_PAXOS_VERSION).max(1);
        let max_keys = max_keys.min(self.edition.max_chunk_keys(&self.options));
        let chunk_end = last_committed.min(last_sent_version + max_keys).max(last_sent_version);
        client.expires = expires_at;
        client.position = chunk_end;
        // Fill the chunk with new versions first, and use any remaining room for the store snapshot.
        let snapshot = advance_scan(&mut client.scan, max_keys - (chunk_end - last_sent_version));
        let is_last_chunk = chunk_end >= last_committed && client.scan.is_none();

        out.path.take3(Branch::GetChunk3, last_sent_version, chunk_end, is_last_chunk);
        if is_last_chunk {
            self.sync_clients.remove(index);
        }
        let versions = self.store.paxos.share_between(last_sent_version, chunk_end).map(Box::new);
        self.send_sync(from, SyncOp::Chunk { cookie, share: versions, content: snapshot, last: is_last_chunk }, out);
    }

    // -- The requester's side

    /// Stores the session id that the provider issued, and requests the first chunk.
    fn handle_cookie(&mut self, now: Time, from: Addr, cookie: Cookie, out: &mut Outcome) {
        let is_expected = |session: &&mut Requester| session.provider == from && session.cookie.is_none();
        let Some(session) = self.syncing.as_mut().filter(is_expected) else {
            out.path.take(Branch::Cookie1);
            return;
        };

        session.cookie = Some(cookie);
        out.path.take1(Branch::Cookie2, cookie.0);
        self.arm_timer(now, Timer::Sync, self.options.mon_sync_timeout, out);
        self.send_sync(from, SyncOp::GetChunk(cookie), out);
    }

    /// Applies a chunk, or buffers it in a full sync. Then requests the next chunk or finishes the sync.
    fn handle_chunk(&mut self, now: Time, from: Addr, op: &SyncOp, out: &mut Outcome) -> MonitorResult {
        let SyncOp::Chunk { cookie, share, content, last } = op else {
            return Ok(());
        };
        let is_expected = |session: &&mut Requester| session.provider == from && session.cookie == Some(*cookie);
        let Some(session) = self.syncing.as_mut().filter(is_expected) else {
            out.path.take(Branch::Chunk1);
            return Ok(());
        };

        out.path.take1(Branch::Chunk2, share.as_ref().map_or(0, |versions| versions.to));
        if session.extent == Extent::Full {
            if let Some(snapshot) = content {
                session.content = Some(Arc::clone(snapshot));
            }
            if let Some(received) = share.as_deref() {
                match &mut session.buffered_versions {
                    Some(buffered) => buffered.extend(received),
                    None => session.buffered_versions = Some(received.clone()),
                }
            }
        } else if let Some(share) = share {
            self.store_committed_versions(share, out);
            self.paxos = Paxos::of(&self.store.paxos);
        }

        if !*last {
            out.path.take(Branch::Chunk3);
            self.arm_timer(now, Timer::Sync, self.options.mon_sync_timeout, out);
            self.send_sync(from, SyncOp::GetChunk(*cookie), out);
            return Ok(());
        }
        self.finish_sync(now, out)
    }

    /// Completes the sync after the last chunk, and returns to probing. As in Ceph, clears the stored
    /// `last_committed_floor`, but not the in-memory `sync_floor`.
    fn finish_sync(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if let Some(session) = self.syncing.take()
            && let Some(snapshot) = session.content
        {
            self.store.paxos = (*snapshot).clone();
            if let Some(buffered_versions) = &session.buffered_versions {
                self.store.paxos.apply(buffered_versions);
            }
            self.paxos = Paxos::of(&self.store.paxos);

            let PaxosStore { first_committed, last_committed, .. } = self.store.paxos;
            out.path.take2(Branch::Chunk4, first_committed, last_committed);
            Self::persist(Write::LastCommitted(last_committed), out);
        }

        if self.store.sync != SyncStore::default() {
            self.store.sync = SyncStore::default();
            Self::persist(Write::InSync, out);
        }

        out.path.take(Branch::Chunk5);
        self.adopt_latest_map(now, out)?;
        self.bootstrap(now, out)
    }
}

/// Advances a full sync by up to `max_keys` keys. Returns the store snapshot once all keys have been sent.
fn advance_scan(scan: &mut Option<Scan>, max_keys: u64) -> Option<Arc<PaxosStore>> {
    let progress = scan.as_mut()?;
    progress.remaining_keys = progress.remaining_keys.saturating_sub(max_keys);
    if progress.remaining_keys > 0 {
        return None;
    }
    scan.take().map(|scan| scan.content)
}
