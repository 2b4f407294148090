//! Compact hash sets that identify each distinct value by its insertion index.

use std::hash::{Hash, Hasher};

const EMPTY_SLOT: u64 = u64::MAX;

/// An open-addressing hash table. Each slot holds the upper half of a hash and an index into the caller's values.
#[derive(Debug)]
struct IndexTable {
    slots: Vec<u64>,
    used: usize,
}

impl IndexTable {
    fn new() -> Self {
        Self { slots: vec![EMPTY_SLOT; 1024], used: 0 }
    }

    /// Returns the index of an equal value. If there is none, inserts the index `next` and returns `None`.
    fn find_or_add(&mut self, hash: u64, next: u32, is_equal: impl Fn(u32) -> bool) -> Option<u32> {
        if self.used * 4 > self.slots.len() * 3 {
            let old = std::mem::take(&mut self.slots);
            self.slots = vec![EMPTY_SLOT; old.len() * 2];
            for entry in old.into_iter().filter(|entry| *entry != EMPTY_SLOT) {
                let slot = self.probe(entry, |_| false);
                self.slots[slot] = entry;
            }
        }
        let slot = self.probe(hash, is_equal);
        if self.slots[slot] != EMPTY_SLOT {
            return Some(self.slots[slot] as u32);
        }
        self.slots[slot] = hash >> 32 << 32 | u64::from(next);
        self.used += 1;
        None
    }

    /// Returns the slot of an equal value, or the empty slot where it belongs.
    fn probe(&self, hash: u64, is_equal: impl Fn(u32) -> bool) -> usize {
        let (mask, tag) = (self.slots.len() - 1, hash >> 32);
        let mut slot = tag as usize & mask;
        loop {
            let entry = self.slots[slot];
            if entry == EMPTY_SLOT || entry >> 32 == tag && is_equal(entry as u32) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
    }
}

/// Stores each distinct value once.
#[derive(Debug)]
pub(crate) struct Interner<T> {
    values: Vec<T>,
    table: IndexTable,
}

impl<T: Hash + Eq> Interner<T> {
    pub(crate) fn new() -> Self {
        Self { values: Vec::new(), table: IndexTable::new() }
    }

    pub(crate) fn intern(&mut self, value: T) -> u16 {
        let next = self.values.len() as u32;
        let values = &self.values;
        let found = self.table.find_or_add(hash(&value), next, |index| values[index as usize] == value);
        let index = found.unwrap_or_else(|| {
            self.values.push(value);
            next
        });
        u16::try_from(index).expect("the index fits in 16 bits")
    }

    pub(crate) fn get(&self, index: u16) -> &T {
        &self.values[usize::from(index)]
    }
}

fn hash(value: &impl Hash) -> u64 {
    let mut hasher = FastHasher(0);
    value.hash(&mut hasher);
    hasher.finish()
}

/// A fast multiplicative hasher. The inputs are not adversarial, so it needs no collision resistance.
struct FastHasher(u64);

impl FastHasher {
    const fn mix(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(5) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }
}

impl Hasher for FastHasher {
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.mix(u64::from(*byte));
        }
    }

    fn write_u16(&mut self, word: u16) {
        self.mix(u64::from(word));
    }

    fn write_u32(&mut self, word: u32) {
        self.mix(u64::from(word));
    }

    fn write_u64(&mut self, word: u64) {
        self.mix(word);
    }

    fn finish(&self) -> u64 {
        self.0 ^ (self.0 >> 29)
    }
}

/// The visited states, all of the same width, each with the index of the state from which it was first reached.
#[derive(Debug)]
pub(crate) struct StateSet {
    width: usize,
    words: Vec<u16>,
    parents: Vec<u32>,
    table: IndexTable,
}

impl StateSet {
    pub(crate) fn new(width: usize) -> Self {
        Self { width, words: Vec::new(), parents: Vec::new(), table: IndexTable::new() }
    }

    pub(crate) fn len(&self) -> usize {
        self.parents.len()
    }

    pub(crate) fn get(&self, index: usize) -> &[u16] {
        &self.words[index * self.width..][..self.width]
    }

    pub(crate) fn parent(&self, index: usize) -> usize {
        self.parents[index] as usize
    }

    /// Adds a state unless it is already present. Returns its index and whether it is new.
    pub(crate) fn add(&mut self, state: &[u16], parent: usize) -> (usize, bool) {
        let next = self.parents.len();
        let (words, width) = (&self.words, self.width);
        let state_at = |index: u32| &words[index as usize * width..][..width];
        let found = self.table.find_or_add(hash_state(state), next as u32, |index| state_at(index) == state);
        if let Some(index) = found {
            return (index as usize, false);
        }
        self.words.extend_from_slice(state);
        self.parents.push(parent as u32);
        (next, true)
    }
}

fn hash_state(words: &[u16]) -> u64 {
    let mut hasher = FastHasher(0);
    for word in words {
        hasher.write_u16(*word);
    }
    hasher.finish()
}
