//! The queue of scheduled work, ordered by time and then by insertion.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

use monscope_mon::{MonId, Time, Timer};

/// The number of entries up to which canceled ones are not worth removing.
const MIN_LEN_TO_COMPACT: usize = 256;

/// A scheduled task.
///
/// A task is canceled if its `token` no longer matches the one stored with its message, timer or connection attempt.
/// It stays in the queue until it is due, or until the queue is compacted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    Arrival {
        slot: u32,
        token: u32,
    },
    Timer {
        mon: MonId,
        timer: Timer,
        token: u32,
    },
    /// A connection attempt. Monitors do not see it, so it records no event.
    Connect {
        from: MonId,
        to: MonId,
        token: u32,
    },
    /// A queued commit finishes writing to disk.
    Write {
        mon: MonId,
        token: u32,
    },
    /// A leader compares its peons' clocks with its own.
    Timecheck {
        mon: MonId,
        token: u32,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct QueueEntry {
    due_at: Time,
    insertion_index: u64,
    task: Task,
}

impl Ord for QueueEntry {
    fn cmp(&self, other: &Self) -> Ordering {
        // Reversed, because `BinaryHeap` is a max-heap.
        (other.due_at, other.insertion_index).cmp(&(self.due_at, self.insertion_index))
    }
}

impl PartialOrd for QueueEntry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[derive(Clone, Debug, Default)]
pub struct Queue {
    heap: BinaryHeap<QueueEntry>,
    next_insertion_index: u64,
    /// The number of entries that the last compaction left.
    compacted_len: usize,
}

impl Queue {
    /// Schedules a task. Tasks with equal times run in insertion order.
    pub(crate) fn push(&mut self, due_at: Time, task: Task) {
        self.heap.push(QueueEntry { due_at, insertion_index: self.next_insertion_index, task });
        self.next_insertion_index += 1;
    }

    pub(crate) fn peek(&self) -> Option<(Time, Task)> {
        self.heap.peek().map(|entry| (entry.due_at, entry.task))
    }

    pub(crate) fn pop(&mut self) -> Option<(Time, Task)> {
        self.heap.pop().map(|entry| (entry.due_at, entry.task))
    }

    /// Returns the number of entries, including canceled ones.
    pub(super) fn len(&self) -> usize {
        self.heap.len()
    }

    /// Returns the approximate size of a clone, in bytes.
    pub(super) fn weight(&self) -> usize {
        self.len() * size_of::<QueueEntry>()
    }

    /// Whether the queue has doubled since it was last compacted. That keeps the cost per entry constant.
    pub(super) fn needs_compaction(&self) -> bool {
        self.len() > MIN_LEN_TO_COMPACT.max(2 * self.compacted_len)
    }

    /// Removes the canceled tasks. The order of the others does not change.
    pub(super) fn compact(&mut self, is_canceled: impl Fn(Task) -> bool) {
        self.heap.retain(|entry| !is_canceled(entry.task));
        self.compacted_len = self.len();
    }
}
