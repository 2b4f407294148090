//! Seeded random numbers, split into streams so that one fault does not change unrelated latencies.
//!
//! The generator is PCG-32, and a test pins its output. Sampling is implemented here, because the samplers of
//! general-purpose crates can change between releases, and shared runs must replay identically.

use monscope_mon::{MonId, Span};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use crate::Share;
use crate::network::all_links;

/// The purpose of a random stream. Each discriminant selects a stream, so existing discriminants must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Message latencies.
    Latency = 1,
    /// Loss and duplication in lossy sessions.
    Loss = 2,
    /// Packet loss and timing in messenger sessions.
    Session = 3,
}

/// A deterministic random number generator for one stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RandomStream(Pcg32);

impl RandomStream {
    /// Creates the stream for a link and a purpose.
    pub fn of_link(seed: u64, purpose: Purpose, from: MonId, to: MonId) -> Self {
        let stream_id = (purpose as u64) << 32 | u64::from(from.0) << 16 | u64::from(to.0);
        Self::of_stream(seed, stream_id)
    }

    /// Creates the stream for one run of an experiment. The stream is independent of all link streams.
    pub fn for_run(seed: u64, run_index: u32) -> Self {
        let stream_id = u64::from(u32::MAX) << 32 | u64::from(run_index);
        Self::of_stream(seed, stream_id)
    }

    fn of_stream(seed: u64, stream_id: u64) -> Self {
        Self(Pcg32::new(mix_bits(seed ^ mix_bits(stream_id)), stream_id))
    }

    /// Creates one stream per link, in the order of [`all_links`].
    pub(crate) fn of_links(seed: u64, purpose: Purpose, monitor_count: usize) -> Vec<Self> {
        all_links(monitor_count).map(|(from, to)| Self::of_link(seed, purpose, from, to)).collect()
    }

    /// Returns a uniformly distributed number below `bound`, or 0 if `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        if bound <= 1 {
            return 0;
        }

        // Use rejection sampling to avoid modulo bias.
        let rejection_threshold = u64::MAX - u64::MAX % bound;
        loop {
            let high_bits = u64::from(self.0.next_u32());
            let low_bits = u64::from(self.0.next_u32());
            let sample = high_bits << 32 | low_bits;
            if sample < rejection_threshold {
                return sample % bound;
            }
        }
    }

    /// Returns `true` with the given probability.
    pub(crate) fn with_probability(&mut self, probability: Share) -> bool {
        probability > Share::NONE && self.below(Share::ALL.0.into()) < probability.0.into()
    }

    /// Returns a uniformly distributed duration in `min..=max`, in whole microseconds.
    pub fn span(&mut self, min: Span, max: Span) -> Span {
        let value_count = (max - min).as_micros() + 1;
        min + Span(self.below(value_count))
    }
}

/// Mixes the bits of `x` with the SplitMix64 finalizer.
const fn mix_bits(x: u64) -> u64 {
    let x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the generator's exact output, because any change would make saved and shared scenarios replay
    /// differently.
    #[test]
    fn the_first_values_of_a_stream_are_pinned() {
        let mut rng = RandomStream::of_link(42, Purpose::Latency, MonId(0), MonId(1));
        assert_eq!((0..4).map(|_| rng.below(1_000_000)).collect::<Vec<u64>>(), EXPECTED_VALUES);
    }

    const EXPECTED_VALUES: [u64; 4] = [522_686, 15_929, 124_215, 53_043];

    #[test]
    fn sampled_spans_cover_the_inclusive_range() {
        let mut rng = RandomStream::of_link(7, Purpose::Latency, MonId(2), MonId(1));
        let samples: Vec<Span> = (0..500).map(|_| rng.span(Span(3), Span(5))).collect();
        for expected in 3..=5 {
            assert!(samples.contains(&Span(expected)));
        }
        assert!(samples.iter().all(|span| (3..=5).contains(&span.0)));
    }
}
