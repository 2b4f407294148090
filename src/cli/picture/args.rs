//! The options of `monscope picture`, and which of them apply to each kind of picture.

use std::path::PathBuf;

use clap::{ValueHint, value_parser};
use monscope_core::mon::Time;

use crate::values::{parse_size, parse_time};

const AFTER_HELP: &str = "\
Examples:
  monscope picture leader-dies --at 25s -o election.svg
  monscope picture leader-dies --moving --notes -o story.svg
  monscope picture leader-dies --sequence -o sequence.svg
  monscope picture scenario.txt --steps slides --theme dark";

#[derive(Default, clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// A built-in scenario, a file, or - for standard input
    pub(super) scenario: PathBuf,
    /// Write the SVG to this file instead of standard output
    #[arg(short, long, value_name = "FILE", conflicts_with = "steps")]
    pub(super) output: Option<PathBuf>,
    /// Simulation time shown in the image, or in an animation's fallback frame [default: during an election]
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    pub(super) at: Option<Time>,
    /// Use this seed instead of the scenario's
    #[arg(long, value_name = "N")]
    pub(super) seed: Option<u64>,
    /// Size in pixels; --whole makes the image taller [default: 864x564 for an image]
    #[arg(long, value_name = "WxH", value_parser = parse_size)]
    pub(super) size: Option<(u16, u16)>,
    /// Width in pixels; the height is scaled to match [default: 680 for an animation, 700 for --sequence]
    #[arg(long, value_name = "N", value_parser = value_parser!(u16).range(160..=4096))]
    pub(super) width: Option<u16>,
    /// Color theme [default: auto for an animation, otherwise light]
    #[arg(long, value_enum, overrides_with = "dark")]
    pub(super) theme: Option<Theme>,
    /// Same as --theme dark
    #[arg(long)]
    pub(crate) dark: bool,
    /// Show the scenario's notes below the cluster
    #[arg(long)]
    pub(super) notes: bool,
    /// Add the legend and the timeline
    #[arg(long, help_heading = "Images")]
    pub(crate) whole: bool,
    /// Draw only the timeline
    #[arg(long, help_heading = "Images")]
    pub(crate) strip: bool,
    /// Draw a sequence diagram of an election, or of the rounds between --from and --to
    #[arg(long, help_heading = "Images", conflicts_with_all = ["whole", "strip", "moving", "steps"])]
    pub(crate) sequence: bool,
    /// Draw an animation
    #[arg(long, help_heading = "Animations and slides")]
    pub(crate) moving: bool,
    /// Write one slide per step to this folder
    #[arg(long, value_name = "FOLDER", help_heading = "Animations and slides")]
    #[arg(value_hint = ValueHint::DirPath)]
    pub(super) steps: Option<PathBuf>,
    /// Start time [default: the first note or action]
    #[arg(long, value_name = "TIME", value_parser = parse_time, help_heading = "Animations and slides")]
    pub(super) from: Option<Time>,
    /// End time [default: when the cluster has settled]
    #[arg(long, value_name = "TIME", value_parser = parse_time, help_heading = "Animations and slides")]
    pub(super) to: Option<Time>,
    /// Only warn about mistakes, because `check` has judged them, with the links that can give a line its effect
    #[arg(long, hide = true)]
    pub(super) checked: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum Theme {
    Auto,
    Light,
    Dark,
}

/// The kind of picture to draw. If the options select several kinds, the one listed first here is used.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PictureKind {
    Animation,
    Slides,
    Sequence,
    /// The cluster with its legend and timeline.
    Full,
    Timeline,
    Cluster,
}

impl Args {
    pub(super) fn kind(&self) -> PictureKind {
        if self.moving {
            PictureKind::Animation
        } else if self.steps.is_some() {
            PictureKind::Slides
        } else if self.sequence {
            PictureKind::Sequence
        } else if self.whole {
            PictureKind::Full
        } else if self.strip {
            PictureKind::Timeline
        } else {
            PictureKind::Cluster
        }
    }

    pub(super) fn is_dark(&self) -> bool {
        self.dark || self.theme == Some(Theme::Dark)
    }

    /// Returns a warning for each option that does not apply. These are not errors, because the picture can be drawn.
    pub(super) fn unused_option_warnings(&self) -> Vec<String> {
        use PictureKind::{Animation, Cluster, Full, Sequence, Slides, Timeline};

        let kind = self.kind();
        let kind_phrase = match kind {
            Animation => "with `--moving`",
            Slides => "with `--steps`",
            Sequence => "with `--sequence`",
            Full => "with `--whole`",
            Timeline => "with `--strip`",
            Cluster => "on a static image",
        };
        let mut warnings: Vec<_> =
            self.unused_options().map(|name| format!("`{name}` has no effect {kind_phrase}")).collect();

        if self.size.is_some() && self.width.is_some() && !matches!(kind, Slides | Sequence) {
            let (ignored_option, used_option) =
                if kind == Animation { ("--size", "--width") } else { ("--width", "--size") };
            warnings.push(format!("`{ignored_option}` has no effect with `{used_option}`"));
        }
        warnings
    }

    fn unused_options(&self) -> impl Iterator<Item = &'static str> {
        use PictureKind::{Animation, Cluster, Full, Sequence, Slides, Timeline};

        let kind = self.kind();
        // Each row is (option name, whether it was given, whether it applies to this kind of picture).
        let options = [
            ("--at", self.at.is_some(), !matches!(kind, Slides | Sequence)),
            ("--size", self.size.is_some(), !matches!(kind, Slides | Sequence)),
            ("--width", self.width.is_some(), kind != Slides),
            ("--theme auto", self.theme == Some(Theme::Auto), kind == Animation),
            ("--notes", self.notes, matches!(kind, Animation | Slides | Cluster)),
            ("--whole", self.whole, kind == Full),
            ("--strip", self.strip, kind == Timeline),
            ("--steps", self.steps.is_some(), kind == Slides),
            ("--from", self.from.is_some(), matches!(kind, Animation | Slides | Sequence)),
            ("--to", self.to.is_some(), matches!(kind, Animation | Slides | Sequence)),
        ];
        options.into_iter().filter(|(_, is_given, applies)| *is_given && !applies).map(|(name, ..)| name)
    }
}
