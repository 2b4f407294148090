//! A log entry with its parsed parts, as the parser passes it to the trackers.

use monscope_core::input::instant::Instant;

use super::event::{EventKind, Provenance};
use super::header::{Component, Entry, MessageBody};
use super::pattern::EventMatch;
use super::timebase::LineTime;

/// One logical log entry. It may span several wrapped lines, or be part of a line that lost its line breaks.
pub(super) struct Record<'a> {
    pub(crate) line_number: u64,
    pub(crate) line: &'a [u8],
    pub(crate) header: Option<(&'a Entry<'a>, LineTime)>,
    pub(crate) body: Option<&'a MessageBody<'a>>,
    pub(crate) event: Option<&'a EventMatch<'a>>,
}

impl<'a> Record<'a> {
    /// Returns the fields of the header, or `None` if the record has no timestamp.
    pub(crate) fn entry(&self) -> Option<&'a Entry<'a>> {
        self.header.map(|(entry, _)| entry)
    }

    pub(crate) fn at(&self) -> Option<Instant> {
        self.header.map(|(_, time)| time.at)
    }

    pub(crate) fn event_kind(&self) -> Option<EventKind> {
        self.event.map(|event| event.spec.kind)
    }

    pub(crate) fn component(&self) -> Option<Component> {
        self.body.map(|body| body.component)
    }

    pub(crate) fn has_thread_id(&self) -> bool {
        self.entry().is_some_and(|entry| entry.has_thread_id)
    }

    pub(crate) fn thread_id(&self) -> Option<&'a [u8]> {
        self.entry()?.thread_id(self.line)
    }

    /// Returns the name of the monitor that wrote this record, or an empty slice if the record does not say.
    #[inline]
    pub(crate) fn writer(&self) -> &'a [u8] {
        let Some(body) = self.body else { return b"" };
        if body.provenance != Provenance::Own {
            return b"";
        }

        let is_about_writer = matches!(body.component, Component::Process | Component::Host)
            || matches!(self.event_kind(), Some(EventKind::ElectionCall | EventKind::NewLeader));
        match self.event {
            Some(event) if is_about_writer => event.captures.mon,
            _ => body.name,
        }
    }
}
