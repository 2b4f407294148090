//! Exports for monscope's own page and CLI. They are outside the compatibility promise, and can change in any release.

pub use crate::diagnosis::render::text::{LineRole, ReportLine};
pub use crate::diagnosis::report::{diagnose_for, full_reports};
pub use crate::editor::analysis::Analysis;
pub use crate::editor::assist::{Completion, TextEdit, highlight, time_at_caret};
pub use crate::editor::expectations::ExpectationCheck;
pub use crate::editor::history::TextHistory;
pub use crate::editor::problems::EditorProblem;
pub use crate::editor::store::{DraftContent, DraftStorage, DraftStore, SavedDraft, StorageArea};
pub use crate::editor::{Draft, rounded_now};
pub use crate::experiment::opening::{SANDBOX_START, opening_time, sandbox_scenario};
pub use crate::experiment::question::{FaultQuestion, FaultQuestionKind};
pub use crate::experiment::real_run::{RealEvent, RealRun, RealState};
pub use crate::experiment::simulation::Simulation;
pub use crate::figure::actions::action_label;
pub use crate::figure::check::{FigureReport, Finding, FindingKind, check_figure, check_scenario};
pub use crate::figure::clip::{Clip, ClipSegment};
pub use crate::figure::code::CodeSpec;
pub use crate::figure::cue::Cue;
pub use crate::figure::layout::figure_layout;
pub use crate::figure::links::{LinkAttributes, ProseLink, badge_colors};
pub use crate::figure::spec::{FigureSpec, FigureView};
pub use crate::figure::subject::Subject;
pub use crate::input::anonymize::format_name_mapping;
pub use crate::input::document::{Document, mask_secret_keys};
pub use crate::input::exported_page::exported_scenario;
pub use crate::input::logs::{LoggedRole, is_log, logged_roles};
pub use crate::input::masked_copy::MAX_SAVED_BYTES;
pub use crate::input::prose::is_lone_sentence;
pub use crate::input::reader::Reading;
pub use crate::input::source_errors::{SourceError, source_errors, source_warnings, syntax_tree};
pub use crate::input::status::FILE_MAX;
pub use crate::input::warnings::file_warnings;
pub use crate::lesson::outline::{LearnEntry, ListedLesson};
pub use crate::lesson::screens::Screen;
pub use crate::page_url::{AddressBar, ExportedPage, Mode, PageUrl, StoryStart};
pub use crate::player::conditions::all_conditions_hold;
pub use crate::player::episodes::blame::Blame;
pub use crate::player::episodes::conclusion::{
    Absence, Conclusion, EndState, LastingQuorum, LeaderReason, Obstacle, Outcome, StormCause,
};
pub use crate::player::episodes::fault::Fault;
pub use crate::player::episodes::requests::FailedRequests;
pub use crate::player::episodes::rule_blame::{Improvement, RuleBlame};
pub use crate::player::episodes::scores::{Penalty, ScoreComparison};
pub use crate::player::episodes::step::{
    Contest, Decision, PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind,
};
pub use crate::player::episodes::votes::{Advantage, Obstruction, Round, Vote, VoteResult};
pub use crate::player::episodes::{Episode, Episodes, MonSet};
pub use crate::player::lead_in::LeadIn;
pub use crate::player::phases::clock::PhaseClock;
pub use crate::player::phases::time_lapse::TimeLapse;
pub use crate::player::phases::{Focus, Phase, PhaseKind, Phases};
pub use crate::scenario::format::text::outline::TokenRole;
pub use crate::scenario::format::usage::{action_usages, condition_usages};
pub use crate::scenario::links::hosting::{EMBED_FOLDER, embed_command, is_local_hostname};
pub use crate::scenario::mistakes::has_joined_lines;
pub use crate::scenario::syntax::time::{parse_time, parse_time_with_default_unit};
pub use crate::share::{Opening, Sender, Shared};
pub use crate::sim::limits::{Limit, MAX_EVENTS_PER_SECOND};
pub use crate::text::hash::stable_hash;
pub use crate::text::lang::install_embedded_catalogs;
pub use crate::text::xml::escape_xml;
pub use crate::view::announcements::Announcer;
pub use crate::view::article::Article;
pub use crate::view::caption::{file_name_at, scenario_name};
pub use crate::view::code::{CodeFunction, CodeLine, DecisionCode, Listings};
pub use crate::view::episodes::row::{ChipKind, EpisodeChip};
pub use crate::view::episodes::{ConclusionText, EpisodeText, EpisodeView, StepText, VoteRow};
pub use crate::view::film::slides::SlideDeck;
pub use crate::view::narration::{highlighted_monitor, icon_state, lane_count, task_summary};
pub use crate::view::phase_bar::{PhaseBar, PhaseSegment, SegmentKind};
pub use crate::view::practice::{Practice, PracticeCommand, PracticeQuestion};
pub use crate::view::release_caveat::{clock_jump_caveat, release_caveat};
pub use crate::view::sequence::{
    Sequence, SequenceArea, SequenceLayout, SequenceOptions, SequenceRounds, SequenceTarget,
};
pub use crate::view::stage::annotations::{Annotations, MemberAnnotation};
pub use crate::view::stage::emphasis::picture_with_phases;
pub use crate::view::stage::headline::stage_verdict;
pub use crate::view::stage::partition::{PartitionControls, SideControl};
pub use crate::view::stage::symbols::LegendSection;
pub use crate::view::thumbnail::entry_thumbnail;
