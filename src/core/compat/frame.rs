//! The former `frame` module, kept for compatibility with release `432a30c`. New code uses `view`.

pub use crate::view::announcements::Aloud;
pub use crate::view::gather;
pub use crate::view::stage::display::{Disc, Link, StagePicture as Frame};
pub use crate::view::stage::in_motion::{FlyingMessage as Mark, Moving};
pub use crate::view::stage::layout::{Layout, Rect, Room};
pub use crate::view::stage::scene::{DeedScene, DownScene, FlightScene, MonScene, Scene, TimerScene};
pub use crate::view::verdict::{Verdict, verdict};

pub mod aloud {
    pub use crate::view::announcements::Aloud;
}

pub mod ceph {
    pub use crate::view::inspect::ceph_output::{Command, Printed, print};
}

pub mod display {
    pub use crate::view::stage::display::{Disc, Link, Look, StagePicture as Frame};
}

pub mod fields {
    pub use crate::view::inspect::fields::{Field, Home, Names, Story, changes, fields, phase, timer_name};
}

pub mod flight {
    pub use crate::view::inspect::flight::{Coming, Told, coming, find, has_arrived, told};
}

pub mod gather {
    pub use crate::view::gather;
}

pub mod geometry {
    pub use crate::view::draw::encloses;

    pub fn sine(turns: f32) -> f32 {
        (turns * std::f32::consts::TAU).sin()
    }

    pub fn hand(turns: f32) -> (f32, f32) {
        (sine(turns), -sine(turns + 0.25))
    }

    pub fn length(x: f32, y: f32) -> f32 {
        crate::view::vector::vector_length(x, y)
    }

    pub fn within(value: f32, min: f32, max: f32) -> f32 {
        value.min(max).max(min)
    }
}

pub mod glyph {
    pub use crate::view::draw::glyph::{
        CLOCK, CROSS, CROWN, EXITED, Glyph, KILLED, PAUSED, Paint, STOP, of, shows_epoch,
    };
}

pub mod inspect {
    pub use crate::view::inspect::{
        Before, Belief, Cell, Coming, Countdown, Inspect, Known, Scores, first, inspect, latest,
    };
}

pub mod label {
    pub use crate::view::stage::label::{Around, Ballot, Detail, Extent, Label, LabelLine, extent, label, state_word};
}

pub mod layout {
    pub use crate::view::draw::Anchor as Side;
    pub use crate::view::stage::layout::{Layout, Place, Rect, Room, Spot};
}

pub mod legend {
    pub use crate::view::stage::legend::{Counts, ROWS, counts, word};
}

pub mod log {
    pub use crate::view::log::{
        Filter, Kinds, Log, LogLine, LogRow as Row, branches, icon, is_essential, line, message, outcome, short_name,
    };
}

pub mod measure {
    pub use crate::view::draw::text_width::{SAMPLE, text_width, wrapped};
}

pub mod menu {
    pub use crate::view::menu::{Does, Group, Item, Menu, cut_off, link, message, monitor, several};
}

pub mod moving {
    pub use crate::view::stage::in_motion::{FlyingMessage as Mark, Moving};
}

pub mod scene {
    pub use crate::view::stage::scene::{DeedScene, DownScene, FlightScene, MonScene, Scene, TimerScene};
}

pub mod still {
    use crate::player::Player;
    use crate::view::still::picture;
    pub use crate::view::still::{Still, Window, facts, file_name, overlays, title, width};

    pub fn svg(player: &Player, options: &Still) -> String {
        super::svg::render(&picture(player, options))
    }
}

pub mod strip {
    pub use self::facts::Facts;
    use crate::player::Player;
    pub use crate::view::timeline::facts::{Flight, Landmark as Mark, MarkKind};
    pub use crate::view::timeline::picture::Picture;
    pub use crate::view::timeline::scale::{Folding, Scale};
    pub use crate::view::timeline::{Family, Found, Heights, Room, Strip};

    pub fn facts_of(player: &Player) -> Facts {
        Facts(crate::view::timeline::facts_of(player))
    }

    #[doc(hidden)]
    impl Family {
        #[deprecated(note = "use the field `members`")]
        pub fn members(&self) -> &[crate::sim::EventId] {
            &self.members
        }
    }

    pub mod facts {
        use std::ops::Deref;

        use crate::mon::Kind;
        use crate::scenario::default_name;
        use crate::sim::Event;
        pub use crate::view::timeline::facts::{Fate, Flight, Landmark as Mark, MarkKind, Step};
        use crate::view::timeline::{self, Folding};

        /// A wrapper around `timeline::Facts` that keeps the former signatures of `new` and `read`, for API
        /// compatibility.
        #[derive(Clone, Debug, Default)]
        pub struct Facts(pub(super) timeline::Facts);

        impl Facts {
            pub fn new(monitor_count: usize, folding: Folding) -> Self {
                Self(timeline::Facts::new((0..monitor_count).map(default_name).collect(), folding))
            }

            pub fn read(&mut self, events: &[Event], marks: &[Event]) {
                self.0.read_events(events, marks, None);
            }
        }

        impl Deref for Facts {
            type Target = timeline::Facts;

            fn deref(&self) -> &Self::Target {
                &self.0
            }
        }

        pub const fn opens(kind: Kind) -> bool {
            timeline::facts::expands_scale(kind)
        }
    }

    pub mod family {
        pub use crate::view::timeline::Family;
    }

    pub mod picture {
        pub use crate::view::draw::Anchor as Align;
        pub use crate::view::timeline::picture::{Layer as Pen, Picture, Text, TextLook as Look};
    }

    pub mod print {
        use crate::view::still::Picture;
        use crate::view::timeline::Strip;
        use crate::view::timeline::picture::GUTTER;

        pub fn svg(timeline: &Strip<'_>) -> String {
            let size = (timeline.viewport.width + GUTTER, timeline.viewport.height);
            super::super::svg::render(&Picture::new(size, String::new(), timeline.shapes("bg")))
        }
    }

    pub mod scale {
        pub use crate::view::timeline::scale::{Folding, Part, SUB, Scale, Stretch, ZOOM_MAX, ZOOM_MIN, ZOOM_ONE};
    }
}

pub mod svg {
    use crate::view::draw::{HUES, Palette, svg};
    use crate::view::{Rect, Verdict, still};

    pub fn room_of(verdict: &Verdict, text_scale: f32) -> Vec<Rect> {
        still::verdict_shapes(verdict, f32::MAX, text_scale)
            .map(|label| still::text_bounds(&label, text_scale))
            .collect()
    }

    /// Renders a picture as SVG whose colors are CSS variables, for compatibility with release `432a30c`. The page's
    /// style sheet defines the variables for the class `monscope`.
    pub(super) fn render(picture: &still::Picture) -> String {
        let palette = Palette { colours: HUES.map(|name| format!("var(--{name})")).into(), font: "var(--font)".into() };
        svg::file(&picture.shapes, picture.size, &picture.title, &palette).replacen(
            "<svg",
            "<svg class=\"monscope\"",
            1,
        )
    }
}

pub mod verdict {
    use crate::mon::Time;
    use crate::text::Lang;
    use crate::view::Scene;
    pub use crate::view::verdict::{Telling, Verdict, action, did, loss_words, range_words, verdict};

    pub fn at_first(scene: &Scene, now: Time, lang: Lang) -> Verdict {
        Verdict { since: Default::default(), ..verdict(scene, now, lang) }
    }
}

pub mod why {
    pub use crate::view::why::{
        Answer, Cause, Head, List, Reached as Mark, Row, StepLine, Why, beside, ids_of, label, subject, why,
    };
}
