// The public paths of release f725a9c.

items! {
    logs: Assumed Clock Election File Finding Instant Kind Line Mon Outage Progress Reader Reason Run State Stretch Sure
        Trouble Vote When is_log like_this;
    logs::json_lines: lines;
    mon: Addr Branch Edition Features Input Kind MonId MonMap Monitor Name Options Rank RankSet Release Span State
        Strategy Time Timer;
    mon::branches: BRANCHES Branch Level Procedure Shape VOTE ValueInfo ValueKind;
    mon::decision: Path Step VALUES_MAX Value;
    mon::effect: Effect Outcome Write;
    mon::elector: Aborted AnyElector Arrival ElectorEffect Out Surroundings;
    mon::elector::luminous: Elector;
    mon::elector::modern: ElectionLogic LogicEffect LogicView Out Owner PingCall Pings Store Strategy Watch;
    mon::message: Body Election ElectionOp Features Forward Message Paxos PaxosOp Ping Probe ProbeOp Request Scoring;
    mon::message::kind: Kind Timer;
    mon::monitor: Armed DaemonSettings Forwarder Input Monitor Store UnderWay;
    mon::monmap: Addr AddrSet DeadSites Member MonMap Name NameSet Protocols Rules Site;
    mon::paxos: Accepted Maps Paxos PaxosStore PeerVersions Phase Share Value;
    mon::paxos::sync: Client Cookie Extent Requester Scan SyncOp SyncStore;
    mon::rank: MONITORS_MAX MonId Rank RankSet;
    mon::release::edition: Edition;
    mon::release::feature: FEATURES Named PINGING RELEASES Release;
    mon::release::options: OPTIONS OptionInfo Options Unit;
    mon::state: State;
    mon::time: Span Time;
    mon::tracker: ConnectionReport ConnectionTracker Held Merge Netsplits Pair PeerReports Real;
    paste: FILE_MAX Installed Opened View open open_text read read_bytes;
    player: Breakpoint Clock FLIGHTS_MAX Met Player Reign Score Target is_mark;
    player::api::calls: Answer Call EventRange News Problem Stretch read_object;
    player::api::json_lines: Lines line;
    player::api::snapshot: EventView LinkView MessageView MonitorView Snapshot TimerView ViolationView;
    player::breakpoints: Breakpoint STOPS_MAX;
    player::clock: Clock SPEED_MAX SPEED_MIN;
    player::expectations: Met Score holds;
    player::history: keyframes;
    player::leadership: Reign;
    player::script: Timeline;
    player::tour: LEADER Pace Part STOPS TourStep decision player;
    player::trial: Calm NOBODY_LEADS Outcome;
    player::what_if: Answer Case RUNS Run WhatIf as_printed;
    scenario: Action Address Answer Ask BadAction By Condition Deed DocError ENGINE Edition Every Expect HealLink How
        Led Loop Mistake MonSpec Network Note Origin Place RankOrder SAVED_MAX Scenario Scripted Session Share Starts
        StateName Strategy Then When addr_key default_addr default_name format rank_order read read_action
        read_conditions read_value;
    scenario::gallery: Entry FIRST GALLERY Group find first;
    scenario::limits: COMMITS_MAX DOCUMENT_MAX EPOCH_MAX LATENCY_MAX LINES_MAX MONS_MAX NAME_MAX NOTE_MAX OPTION_COUNT
        OPTION_FACTOR OPTION_MARGIN OPTION_SPAN ORDINAL_MAX PERIOD_MIN SCRIPT_MAX TIME_MAX TITLE_MAX VERSION_MAX;
    scenario::links::embed: Host snippet;
    scenario::links::page_options: Named PANELS PageOptions Panel Theme read_url;
    scenario::links::share_link: read_in_part;
    scenario::settings: Group Kind Left Setting Settings Wrong;
    scenario::syntax::json: parse print print_document;
    scenario::syntax::value: DEPTH_MAX Data Field Number Place Value;
    sim: Action Address BadAction Chance Cluster Deed Due Event EventId EventKind HealLink How Loss MonSpec Network
        Property Purpose Queue Session Share Starts Trace World fault timeout_cause;
    sim::action: Action Address BadAction Deed HealLink;
    sim::cluster: Cluster MonSpec Starts default_addr default_name;
    sim::invariants: Broken Checker Property;
    sim::network: End Ends Flight HELD_MAX How Link LinkState LostAtOnce Network Order Session Share WAY Wire all_links;
    sim::queue: Due Queue;
    sim::random: Chance Purpose;
    sim::trace: EVENTS_KEPT Event EventId EventKind Loss MARKS_KEPT PATH_MAX Trace;
    sim::world: Process Stretch Watched World;
    text: Arg Lang Phrase Said TABLES decimal push_decimal;
    text::glossary: TERMS Term;
    text::translation: learn;
    view: Aloud DeedScene Disc DownScene FlightScene FlyingMessage Layout Link MonScene Moving Point Rect Room Scene
        Shape StagePicture TimerScene Verdict gather verdict;
    view::announcements: Aloud;
    view::diagnosis: Check Cure Diagnosis Loss Outside Reason Show Words diagnose;
    view::draw: Anchor Form HUES Palette Pen Point Shape Type encloses;
    view::draw::canvas: Commands;
    view::draw::film: Act Colours Film Track svg;
    view::draw::glyph: CLOCK CROSS CROWN EXITED FILTER Glyph KILLED PAUSED Paint STOP of shows_epoch;
    view::draw::svg: element file number tenths;
    view::draw::text_width: SAMPLE text_width wrapped;
    view::film: Shot busiest film slides whole_story;
    view::inspect: Before Belief Cell Coming Countdown Inspect Known Scores first inspect latest;
    view::inspect::ceph_output: Command Printed print;
    view::inspect::fields: Field Home Names Story changes fields name phase timer_name;
    view::inspect::flight: Coming Told coming find has_arrived told;
    view::log: Filter Kinds Log LogLine LogRow branches icon is_essential line message outcome short_name;
    view::menu: Does Group Item Menu beside_link cut_off link message monitor several;
    view::note: Piece line pieces reading_ms;
    view::recorded: Known Overview Recorded RecordedStrip Told Window;
    view::stage::display: Disc Link Look StagePicture;
    view::stage::in_motion: FlyingMessage Moving;
    view::stage::label: Around Ballot Detail Extent Label LabelLine extent label state_word;
    view::stage::layout: Layout Place Rect Room Spot;
    view::stage::legend: Counts ROWS counts word;
    view::stage::scene: DeedScene DownScene FlightScene MonScene Scene TimerScene;
    view::stage::scene_of_player: gather;
    view::still: Picture SIGN Still Window facts file_name overlay_of_story overlays picture ring run_name sign title
        width;
    view::timeline: Facts Family Flight Folding Found Heights Landmark MarkKind Notes Picture Room Scale Strip facts_of
        foot;
    view::timeline::facts: Facts Fate Flight Landmark MarkKind Step;
    view::timeline::picture: GUTTER Layer Picture Text TextLook;
    view::timeline::scale: Folding Part SUB Scale Stretch ZOOM_MAX ZOOM_MIN ZOOM_ONE;
    view::verdict: Telling Verdict action did loss_words range_words verdict;
    view::why: Ahead Answer Cause Head InShort List Reached Row StepLine Why answer beside effects ids_of label subject
        why;
    view::wording: Lang Line Phrase Role Run Said Tone Val;
    view::wording::branches: EN Entry Reference sentence sentences;
    view::wording::template: Line Role Run Tone Val decimal fill fill_by push_decimal push_fixed;
}

members! {
    logs::Election: took_ms;
    logs::Instant: since plus year time_of_day;
    logs::Kind: NAMES ALL name;
    logs::Reader: new begin feed end progress finish;
    logs::Reason: NAMES ALL name;
    logs::Run: members names incidents incident line is_empty outage_ms last_quorum name;
    logs::State: NAMES ALL name;
    logs::When: at;
    mon::Addr: BLANK;
    mon::Branch: from_id id procedure level shape values outcome;
    mon::Edition: NAMES ALL name elector release features begins_in_init can_use_map_of starts_again
        ranks_follow_addresses asked_to_join keys_in_a_chunk has_rules;
    mon::Features: NONE LUMINOUS ALL and or names;
    mon::Kind: NAMES ALL name COUNT;
    mon::MonId: index;
    mon::MonMap: sort len is_empty majority rank_of_addr ranks_of disallowed_leaders rank_of_name dead_sites
        at_data_sites has_name addr addrs_of others;
    mon::Monitor: members new with end handle seat armed reported_splits;
    mon::Name: PLACEHOLDERS is_placeholder;
    mon::Rank: index;
    mon::RankSet: EMPTY insert remove contains len is_empty iter below one closed_up first;
    mon::Release: LUMINOUS NAUTILUS OCTOPUS PACIFIC REEF SQUID find name upgrades_from;
    mon::Span: ZERO from_ms from_secs times_milli;
    mon::State: NAMES ALL name in_quorum is_searching;
    mon::Strategy: NAMES ALL name;
    mon::Time: ZERO from_ms since;
    mon::Timer: NAMES ALL name;
    mon::branches::Procedure: name ceph_function;
    mon::decision::Path: clear take steps choices;
    mon::effect::Outcome: clear;
    mon::elector::AnyElector: set_participating modern epoch electing_me leader_acked voters acked_me participating
        stored_scores;
    mon::elector::luminous::Elector: new voters start expire dispatch stop_participating start_participating
        win_standalone shutdown;
    mon::elector::modern::ElectionLogic: score new start end_election_period receive_propose receive_ack
        receive_victory_claim declare_standalone_victory persist_scores;
    mon::elector::modern::Owner: new start expire win_standalone shutdown dispatch ping;
    mon::elector::modern::Watch: new;
    mon::message::Body: kind epoch;
    mon::monitor::DaemonSettings: of;
    mon::monitor::Store: latest_map;
    mon::monmap::AddrSet: EMPTY insert remove contains len is_empty iter meets;
    mon::monmap::DeadSites: len is_empty;
    mon::monmap::Member: new;
    mon::monmap::NameSet: EMPTY insert remove contains len is_empty iter or;
    mon::monmap::Rules: barred;
    mon::paxos::Paxos: of;
    mon::paxos::PaxosStore: share_beyond share_between apply commit latest_map uncommitted;
    mon::paxos::Phase: is_writing is_updating;
    mon::paxos::Share: extend;
    mon::release::options::OptionInfo: get set;
    mon::tracker::ConnectionReport: of_rank peers alive score share set_alive set_score remove_rank;
    mon::tracker::ConnectionTracker: splits new increase_epoch increase_version report_live report_dead
        receive_peer_report total set_rank notify_rank_changed notify_rank_removed decoded restored is_clean
        notify_reset;
    mon::tracker::Netsplits: look reported;
    mon::tracker::PeerReports: get insert iter;
    mon::tracker::Real: ZERO ONE DISALLOWED of get seconds parts billionths;
    player::Breakpoint: read;
    player::Clock: speed_milli set_speed_milli stretch haste play play_in_steps;
    player::Player: answer news lines snapshot event_view stop_when remove_stop stops stopped has_left back_to_left
        turn_to_left seek seek_on go_to_event step_back previous_of latest_of_interest restart next_of
        unwritable_because moment as_made go_to_moment built_in by_hand again begun_anew steps step_told
        wait_at_next_note ask_from new now world scenario note starting_rank document script events known known_between
        known_marks known_event known_until forks reigns event action last_deed score version is_full next_at step go_on
        advance_to apply last_by_user undo look foresee ahead;
    player::Score: new rows;
    player::api::calls::Call: read travels looks;
    player::api::calls::News: name;
    player::api::calls::Problem: new;
    player::api::json_lines::Lines: percent;
    player::script::Timeline: new next_at;
    player::trial::Calm: new leader at try_out document;
    player::what_if::Case: answer survives;
    player::what_if::WhatIf: new is_about cases is_hopeless alive leader needed answered bare_run document work;
    scenario::Action: name told check each_mon monitors about;
    scenario::By: NAMES ALL name;
    scenario::Deed: name;
    scenario::DocError: at with_path without_path text;
    scenario::Every: count;
    scenario::How: NAMES ALL name;
    scenario::MonSpec: is_apart nth;
    scenario::Place: NOWHERE;
    scenario::RankOrder: NAMES ALL name;
    scenario::Scenario: to_text expect_line action_words to_value to_json refused_by_ceph of cluster timeline
        without_names by_rank by_addr rank_of usual_rank_order seats is_new remarks forget_story;
    scenario::Session: NAMES ALL name may_lose;
    scenario::Share: NONE ALL;
    scenario::Starts: NAMES ALL name;
    scenario::When: time;
    scenario::gallery::Entry: headline notes title speaks_of scenario seed;
    scenario::gallery::Group: NAMES ALL title entries;
    scenario::links::page_options::Named: find;
    scenario::links::page_options::PageOptions: set told to_fragment;
    scenario::links::page_options::Theme: NAMES ALL name;
    scenario::settings::Group: NAMES ALL options settings is_modern;
    scenario::settings::Left: is_nothing;
    scenario::settings::Setting: all at named option kind usual place;
    scenario::settings::Settings: apply of text set another_seed wrong all_wrong;
    scenario::syntax::value::Number: MINUS_ONE whole thousandths millionths parse scaled as_whole is_zero;
    scenario::syntax::value::Value: new items fields describe;
    sim::Chance: of_link of_links below hits span;
    sim::Cluster: is_new by_rank;
    sim::Event: branches branch is_kept fold;
    sim::EventId: get;
    sim::EventKind: NAMES ALL name is_handled;
    sim::Loss: NAMES ALL name;
    sim::Property: NAMES ALL id;
    sim::Queue: push peek pop;
    sim::Trace: off record begin_after truncate events between get;
    sim::World: act now next_at monitors owner by_addr newest_map starting_rank seat_of monitor process wire weight
        partition leader leaderless_since longest_outage_by serving unwritable_since longest_unwritable_by unwritable
        last_deed victories violations has_taken hash last_event watch watched count counted location set_checked step
        run_until wait_until;
    sim::invariants::Checker: new process_ended disk_wiped distrust_sessions disturbed observe;
    sim::network::Flight: progress;
    sim::network::Link: loses;
    sim::network::Wire: is_called connect started paused state_of meddle new session link cuts in_flight weight flights
        flying held counts find send crowded_out receiver take cut filter heal latency_of set_latency set_loss
        end_sessions;
    sim::world::Stretch: has;
    text::Lang: tag template told say setting setting_does setting_unit settings_group setting_wrong line text owned
        plain kind state timer broken number span span_fine span_left span_whole;
    text::Phrase: PrintedInstead PrintedNoMons PrintedMonStat PrintedNeither PrintedStatusJson PrintedStatus PrintedOsds
        PrintedCount PrintedEpoch PrintedStrategy PrintedNoStrategy PrintedMons PrintedRankOrder PrintedTornOut
        PrintedBetween PrintedMember PrintedNoAddress PrintedNotClassic PrintedUnread PrintedNoSite PrintedStranger
        PrintedNewer PrintedNoRelease PrintedGuessed PrintedNoAddresses PrintedRanksGuessed PrintedNewest PrintedAnswers
        PrintedCutOff PrintedNoTiebreaker CephRefusesOption CephRefusesStretch CephAtLeast CephBetween CephBelow
        CephCopy CephCopied CephNobody CephNote CephCommand ListOr DiagnosisFew DiagnosisAlone DiagnosisStartAll
        DiagnosisStartEither DiagnosisStartAny DiagnosisStartSome DiagnosisStuck DiagnosisNobody DiagnosisUnsaid
        DiagnosisCopies DiagnosisWouldLead DiagnosisWouldLeadAlone DiagnosisPorts DiagnosisElecting DiagnosisAskEach
        DiagnosisLowest DiagnosisLowestAllowed DiagnosisBestHeard DiagnosisNoSpare DiagnosisSpareOne DiagnosisSpare
        DiagnosisStart DiagnosisCure DiagnosisNoCure DiagnosisStop DiagnosisWatch DiagnosisSilent DiagnosisBack
        DiagnosisBackSoon DiagnosisSeat DiagnosisAnotherCluster DiagnosisNotInMap DiagnosisOwnMap
        DiagnosisAnotherAddress DiagnosisTooOld DiagnosisSynchronizing DiagnosisOlderMap DiagnosisLeft DiagnosisProbing
        DiagnosisRestart DiagnosisRestartFatal DiagnosisOneHost DiagnosisOneSite DiagnosisOrder ClinicTooFew
        ClinicOutside ClinicAgain ClinicRestart ClinicComesAndGoes ClinicLost DiagnosisShow DiagnosisWhoIsOut
        DiagnosisCosts DiagnosisInstalled DiagnosisPackages DiagnosisAtNight CheckTitle CheckRuns CheckStart CheckSees
        CheckBefore CheckQuorum CheckStop CheckHangs DocPlace DocPath DocAt DocWord DocExpected DocUnknown
        DocUnknownNear DocUnknownAmong DocTwice DocMissing DocNothing DocList DocObject DocText DocValue DocItsValue
        DocNumber DocAnyWord DocFlag DocWholeNumber DocWhole DocMillis DocMillisFine DocAtMost DocHour DocDays
        DocLongText DocLongList DocTooLong DocEmpty DocNoVersion DocVersion DocAfterEnd DocItsEnd DocEnd DocTooDeep
        DocFieldName DocColon DocCommaOrBrace DocCommaOrBracket DocEscape DocHexDigits DocBrokenString DocOpenString
        DocLineEnd DocStatement DocStatementSuch DocQuoteEscape DocOpenQuote DocTimeSuch DocRangeSuch DocOptionSuch
        DocOptionValueSuch DocMonsOrNames DocMonFieldSuch DocMonSuch DocQuotedNote DocQuotedQuestion DocQuotedReason
        DocQuotedCommand DocByWhom DocStretch DocOneTime DocTwoTimes DocActionSuch DocExitOrEnter DocQuorumCommand
        DocHow DocHowMuchLost DocHowMuchLater DocLinkSign DocOtherSide DocKindSuch DocOrdinalSuch DocWhen
        DocConditionSuch DocStateSuch DocBranchSuch DocInvariantSuch DocFieldOf DocScenarioField DocNetworkField
        DocMonField DocNoteField DocQuestionField DocAnswerField DocLoopField DocTitle DocNote DocQuestion DocAnswer
        DocFsid DocEdition DocStrategy DocRankOrder DocEngine DocSeed DocClusterKind DocSession DocShare DocLatency
        DocLatencies DocTime DocLength DocPeriod DocPeriodLeast DocWait DocActor DocCommand DocMonmapEpoch
        DocNeedsModern DocNewCluster DocLossless DocNoDuplicates DocLatencyOrder DocTimeOrder DocLongScript DocNoAnswers
        DocNoSuchAnswer RemarkDown RemarkUnheeded RemarkNoSites RemarkIdle RemarkModern RemarkNewOnly RemarkNotes
        RemarkKept DocOption DocOptionHere DocOptionValue DocSeconds DocFactor DocCount DocMargin DocStrategyNumber
        DocMon DocMonHere DocMonOrLocation DocSomeMon DocMonsOrList DocMonName DocLocation DocRank DocNoRank DocBadName
        DocLongName DocNumberAsName DocMonAsLocation DocNumberAsLocation DocTwoNamed DocTwoRanked DocSameAddress
        DocOtherRank DocNoMons DocManyMons DocManyWith DocAddress DocStoredEpoch DocStarts DocPaxosVersion DocPriority
        DocWeight DocFeature DocRelease DocReleaseSuch DocAction DocWay DocCommits DocKind DocSomeKind DocOrdinal
        DocDelay DocBoth DocNoLink DocSelfLink DocOneWay DocTwoSides DocOneGroup BadUnknown BadSelfLink BadTwice
        BadRange BadNumber DocWhenMissing DocNoCondition DocCondition DocState DocEpoch DocVictories DocLeaders
        DocOutage DocElections DocMessages DocBranch DocBranchId DocInvariant LinkDamaged LinkTwo LinkNothingRead
        LinkPartRead LinkPartShown LinkNothingShown LinkScenario LinkTime LinkPanel LinkSpeed LinkTheme LinkNotes
        LinkPart LinkOption CallUnknown CallInstant CallEventsOption CallEvent CallNumber CallPlain CallUndrawable
        PickGallery GalleryFirstSteps GalleryFailures GalleryNetworks GalleryMembership GalleryStrategies GalleryRare
        PickSearch PickSearchHint PickNone PickPaste PasteTitle PasteHint PasteLabel PasteFile PasteRun PasteDrop
        PasteFolder PasteFirst PasteReading PasteUnreadable BackTo NoticeBad NoticeNot ExportTitle ExportSvg ExportPng
        ExportMoving ExportSteps ExportDrawing ExportTrace ExportScenario ExportCopyTrace ExportCopyScenario
        ExportCopied ExportStopped ExportTooLong ExportFailed WayTo WayStop WayMaking WayGiveUp WayStopped LongHours
        LongMinutes LogsNone LogsNoElection LogsElections LogsRhythm LogsOneElection LogsSomeElections LogsOutage
        LogsNoOutage LogsOutageUnknown LogsNormal LogsNotNormal LogsMaybeNormal LogsTo LogsAnd LogsAt LogsBetween
        LogsNoMajority LogsCrashLoop LogsBrokenLink LogsCutOff LogsOtherCluster LogsOutside LogsOutOfMemory
        LogsLateLease LogsComesAndGoes LogsLeftOut LogsLeftOutOften LogsStop LogsCrash LogsDiskFull LogsShutdown
        LogsFreeze LogsLost LogsSlowStore LogsClockSkew LogsClockAhead LogsClockBehind LogsRestart LogsBack
        LogsQuorumExit LogsQuorumEnter LogsMonmap LogsJoined LogsRemoved LogsNotInMap LogsWrites LogsCheckProcess
        LogsCheckHost LogsCheckLink LogsCheckNetwork LogsCheckStore LogsCheckClock LogsCheckFsid LogsCheckMemory
        LogsCheckDisk LogsNoLog LogsCut LogsDamaged LogsNoZone LogsNoYear LogsNoClock LogsLikeThis LogsFull
        DiagnosisTitle PageName PageLanguage PageOtherLanguage PageYourCluster PageUntitled PageScenario
        PageFactMonitors PageFactMonitor PageFactSeed PageThemeAuto PageThemeLight PageThemeDark PageHelp PageClose
        PageStage PageMonitor PageMonitorDown PageMonitorOutside PageMonitorPaused PageMonitorQuorum PageMonitorAcked
        PageLink PageLinkCut PageLinkCutOneWay PageLinkFilter PageLinkFilterOneWay PageInFlight PageNone PageNoDocument
        StoryTitle StoryPlace StoryStep StoryContinue StorySkip StoryBack StoryByItself StoryShort StoryNext StoryLeft
        StoryReturn TermShow ToolLabel ToolSelect ToolKill ToolRestart ToolPause ToolResume ToolCut ToolPartition
        ToolExit ToolEnter ToolWipe ToolHeal ToolUndo ToolUndoWhat ToolTip TipKey UndoBoot UndoKill UndoRestart
        UndoPause UndoResume UndoWipe UndoCut UndoCutOneWay UndoFilter UndoFilterOneWay UndoPartition UndoHeal
        UndoHealLink UndoLatency UndoLatencyOf UndoExit UndoEnter UndoTerminate UndoKillHost UndoCommit UndoAdd
        UndoRemove UndoStrategy UndoDisallow UndoAllow UndoTiebreaker UndoLocation UndoDisableStretch UndoLoss
        UndoLossOf UndoDrop UndoDelay UndoDuplicate UndoDeliver HintSelect HintKill HintRestart HintPause HintCut
        HintCutSecond HintPartition HintPartitionSome HintPartitionDo HintExit HintHeal HintUndo HintFlights HintCancel
        MenuMonitor MenuMonTitle MenuLink MenuMessage MenuSeveral MenuFlights MenuCutTo MenuCutBoth MenuHeal MenuAllow
        MenuDisallow MenuCommit MenuLinkTo MenuLatency MenuLoss MenuWhatIf MenuWhatIfBoth MenuDrop MenuDuplicate
        MenuDeliver MenuDeliverWith MenuDelay RefusedDown RefusedPaused RefusedNoneRuns RefusedEverybody RefusedNoRules
        RefusedClassic RefusedNoSeat RefusedLast RefusedLossless RefusedArrived FlightWhat FlightShort FlightLands
        FlightLandsAnd FlightLost FlightHeld FlightHeldByCut FlightArrived FlightWillWait FlightNone FlightGone
        RangeMillis RangeSeconds Percent TimeLabel TimeLoopBegins TimeLoopEnds TimeRestart TimePlay TimePause TimeStep
        TimeStepBack TimeNext TimePrevious TimeNow TimeSlowed TimeHurried TimePaused TimeHeld TimeSpeed TimeSpeedIs
        TimeSpeedLabel TimeSlowDown TimeWhileFlying TimeEnd TimeLeft TimeSection TimeSectionEnd TimeStopped StopWhen
        StopElected StopLost StopTwo StopDecides StopAdd StopRemove LogTitle ToolsTitle LogFollow LogHold LogLines
        LogLine LogKinds LogMonitors LogAllMonitors LogBranch LogSome LogEssential LogAll LogElections LogProbes
        LogPaxos LogSync LogTimers LogThrownAway LogEpochs LogDeeds LogNothing LogEmpty LogYou LogScript WhyDisallowed
        ShareTitle ShareLink ShareWhat ShareCopy ShareNameless ShareOpen EmbedTitle EmbedLines EmbedHtml EmbedSphinx
        EmbedMdBook EmbedFrame EmbedHtmlHint EmbedSphinxHint EmbedMdBookHint EmbedFrameHint EmbedPreview NoticeOlder
        NoticeNewer TourTitle TourMonitors TourQuorum TourLeader TourDeath TourVotes TourVictory TourWhy TourTime
        TourYou TourPlace TourBack TourNext TourKill TourEnd TourStay TourReturn HelpTitle HelpKeys HelpRead HelpWords
        HelpPlay HelpStep HelpNext HelpStory HelpPresent StoryPresent HelpMarks HelpLoop HelpStrip HelpRestart HelpSpeed
        HelpTools HelpUndo HelpMonitors HelpMenu HelpFlights HelpLog HelpEscape HelpFocused HelpLeader HelpElecting
        HelpProbing HelpArc HelpLanes HelpShapes SetTitle SetOpen SetAnother SetAnotherShort SetStart SetDrop SetBefore
        SetByHandOne SetByHand SetDoneAgain SetUsual SetBack SetModern SetUseMessenger SetUseLossy SetWrongWhole
        SetWrongNumber SetWrongOrder SetWrongLoss SetWrongDuplicate SetWrongName SetWrongNoName SetWrongTwice
        SetWrongMany SetWrongNobody SetLeftScript SetLeftMore SetLeftRules SetLeftTiebreaker SetLeftStory LogEarlier
        GivenInstead GivenEach GivenThen GivenLong GivenPicture GivenPacked GivenDocument GivenPdf GivenMonmap
        GivenBinary GivenDamaged GivenTornOut GivenHealth GivenNoMons GivenCounted GivenEmpty GivenNoAnswer
        GivenNoSocket GivenOneMon GivenEmptyMap GivenNotYet GivenCorosync GivenWritten GivenHosts GivenSummary
        GivenProcess GivenConf GivenLog GivenNothing GivenFrom GivenLed GivenUnplaced GivenHidden GivenUnnamed
        GivenQuorum GivenClusters GivenHalves GivenRanks GivenLeftOut GivenAnswers GivenOtherMap GivenOtherCluster
        GivenNoSeat RecordedTitle RecordedRead RecordedReading RecordedStop RecordedStopped RecordedNothing RecordedAdd
        RecordedSimulate RecordedSimulated RecordedFindings RecordedCheck RecordedLine RecordedLines RecordedAll
        RecordedFit RecordedTime RecordedMarks RecordedInLog RecordedConcluded RecordedUnknown RecordedNoLeader
        RecordedOwnLog RecordedNobody RecordedCalled RecordedWon RecordedWonIn RecordedNotWon ReasonRestart ReasonLease
        ReasonPeonLost ReasonSlowStore ReasonAccept ReasonCollect ReasonOutsider ReasonExit ReasonEnter ReasonMonmap
        ReasonUnknown KindProbeReply KindLeaseAck KindPaxos StateUnknown StateLeader StateCandidate StateExited
        TimerProbe TimerElection TimerCollect TimerLeaseRenew TimerLeaseAck TimerLeaseTimeout TimerAccept TimerPing
        TimerRecovery TimerSync Numbers ListComma ListAnd Seconds Millis Mon LabelState LabelStateAlone LabelKilled
        LabelStopped LabelNotBooted LabelVotes LabelVotesAlone LabelVotesMore LabelVotesMoreAlone LabelAcked
        LabelAckedAlone LabelWaits LabelNoPart LabelQuorum LabelStale LabelLease LabelFound LabelFoundAlone LabelCopies
        LabelPaused ShortState ShortLease TinyEpoch TinyAcked TinySync TinyVotes NameVotes NameEpoch NameState NameSync
        VerdictLeader VerdictNone VerdictFor VerdictNoneYet VerdictQuorum VerdictStop VerdictOutsideOne VerdictOutside
        VerdictNothingRuns VerdictTooFew VerdictCandidate VerdictCandidates VerdictElecting VerdictProbing
        VerdictUnnoticed VerdictWon VerdictWithout VerdictTwoLeaders VerdictLeaders VerdictLost VerdictSplit
        VerdictSplits VerdictBecause VerdictBecauseAll StripLabel StripNow StripLeads StripLeadsMany StripLater
        StripOutage StripOutageNow WaitLease WaitVote WaitVotes WaitElection WaitAnswer WaitProbe StripSqueezed
        StripReal StripScale PageRegion PageLinks AloudAt AloudSentence AloudBegins AloudLong TimeInSteps TimeLoop
        TimeLoopFrom TimeLoopTo DidBoot DidBootAll DidKill DidRestart DidPause DidResume DidWipe DidCut DidCutOneWay
        DidFilter DidFilterOneWay DidPartition DidHeal DidHealLink DidLatency DidLatencyOf DidExit DidEnter DidTerminate
        DidKillHost DidCommit OneCommit Commits DidAdd DidRemove DidStrategy DidDisallow DidAllow DidTiebreaker
        DidLocation DidDisableStretch DidLoss DidLossOf DidDrop DidDelay DidDuplicate DidDeliver ByReset OneMessage
        WhoYou WhoScript ExpectNever StopLonger LostPeerDown LostEndDied LostSession LostNetwork LostCut LostStale
        LostByHand OutcomeVote OutcomeVoteMore OutcomeVoteAll LogAt LogGot LogBoots LogExits LogExit LogEnter
        LogShutdown LogAsked LogWrites LogMessage LogMessageAlone LogVictory LogEpoch LogOutcome LogDropped LogAborted
        AnswerOnly AnswerLowest AnswerAlive AnswerAllowed AnswerInQuorum AnswerConnected AnswerDown AnswerPaused
        AnswerExited AnswerBarred AnswerCut AnswerAway AnswerSince AnswerTook TookLease TookRenewal TookAnswer TookProbe
        TookVotes TookElection TookTimer TookMessage TookDeed AnswerNone AnswerBegan AnswerBeganAlone NoneRuns NoneUp
        NoneVote NoneReach NoneMissed NoneLost NoneFollow NoneWaits NoneElecting NoneProbing AheadMissed AheadNoticed
        AheadLeads AheadAgain AheadSame AheadNone WhyTitle WhyGot WhyLost WhySent WhyDid WhyAt WhyAfterSent WhyAfterSet
        WhyPeerDown WhyEndDied WhySessionDropped WhyLostByChance WhyLostToCut WhyStaleSession WhyTakenAway WhyNobody
        WhyNone WhyChange WhyAlsoOnDisk WhyTimerOff WhyTimerOut WhyTimerLeft WhyThrewAway WhyWasLost WhyWaitedVotes
        WhyWaited WhyChanged WhyElse WhyUnchanged WhyBecause WhyExplain WhyCauses WhyCause WhyEffects WhyNoEffects
        WhyReturn WhyMore WhyTimes WhySteps WhyReference WhyYes WhyNo WhyNever WhyFailed WhyNothing WhyStop WhyStopTitle
        WhyFollow WhyPrevious WhyNext ReferenceTitle ReferenceHint TabsLabel InspectTitle WhatIfTitle InspectAbout
        InspectNone InspectLeader InspectQuorum InspectEpoch InspectVotes InspectVotesOf InspectMoved InspectAt
        InspectWas InspectLeft InspectOff InspectComing InspectGoing InspectDue InspectHeld InspectWireCount
        InspectBelieves InspectTruth InspectFields InspectCeph InspectMonitor InspectDisk InspectDiskNote InspectMemory
        InspectMemoryNote InspectTimers InspectTimersNote InspectWire InspectQuiet InspectScores InspectScoresNote
        InspectScore InspectScoreDead InspectTotal InspectFrozen InspectDown InspectChanged WhatIfHead WhatIfSettles
        WhatIfHopeless WhatIfNoSpare WhatIfSpareOne WhatIfSpare WhatIfProgress WhatIfLose WhatIfLeads WhatIfQuorum
        WhatIfSeconds WhatIfWaits WhatIfNobody WhatIfNever WhatIfOpen WhatIfOpenSays WhatIfOpenNobody WhatIfRange
        WhatIfRun WhatIfPairs WhatIfLeft WhatIfNote FieldAbsent FieldOdd FieldEven FieldMap FieldPromised FieldStale
        FieldNoLease FieldUntil LogViolation BrokenEpochMonotone BrokenParity BrokenMajority BrokenAcksOfTheRound
        BrokenOneVote BrokenOneLeaderFollowed BrokenOneLeaderActive BrokenOneVictory BrokenRankOrder BrokenCommitted
        BrokenProposalNumbers BrokenQuorumsMeet BrokenScores BrokenAssertion SetNothing SetMillis SetSeconds
        SetGroupCluster SetGroupNetwork SetGroupElections SetGroupScores SetGroupSync SetGroupFounding SetGroupSites
        SetGroupIdle SetNameMonitors SetNameNames SetNameEdition SetNameStrategy SetNameSeed SetNameShortest
        SetNameLongest SetNameSession SetNameLoss SetNameDuplicate SetDoesMonitors SetDoesNames SetDoesEdition
        SetDoesStrategy SetDoesSeed SetDoesShortest SetDoesLongest SetDoesSession SetDoesLoss SetDoesDuplicate
        SetDoesMonElectionTimeout SetDoesMonLease SetDoesMonLeaseRenewIntervalFactor SetDoesMonLeaseAckTimeoutFactor
        SetDoesMonAcceptTimeoutFactor SetDoesMonProbeTimeout SetDoesMonElectorPingTimeout SetDoesMonElectorPingDivisor
        SetDoesMonConTrackerScoreHalflife SetDoesMonConTrackerPersistInterval SetDoesMonElectorIgnoreProposeMargin
        SetDoesMonNetsplitGracePeriod SetDoesPaxosMaxJoinDrift SetDoesMonSyncTimeout SetDoesMonSyncMaxPayloadSize
        SetDoesMonSyncMaxPayloadKeys SetDoesMonTickInterval SetDoesPaxosMin SetDoesPaxosTrimMin SetDoesPaxosTrimMax
        SetDoesMonInitialMembers SetDoesMonForceQuorumJoin SetDoesMonStretchRecoveryMinWait
        SetDoesMonStretchClusterRecoveryRatio SetDoesMonElectionDefaultStrategy SetDoesMonCompactOnBootstrap
        SetDoesMonClockDriftAllowed SetDoesMonClockDriftWarnBackoff SetDoesMonTimecheckInterval
        SetDoesMonTimecheckSkewInterval SetDoesPaxosProposeInterval SetDoesPaxosMinWait of;
    text::Said: text;
    text::glossary::Term: means of;
    view::Aloud: passes arrives;
    view::Layout: new spot small arc lane way;
    view::Moving: update hit looks_like shapes;
    view::Rect: meets meets_disc meets_line;
    view::Scene: mon;
    view::Shape: new line circle filled_box text move_by;
    view::StagePicture: new shapes;
    view::diagnosis::Reason: is_startable;
    view::diagnosis::Words: new;
    view::draw::Pen: fill line edged dashed dotted round opacity;
    view::draw::Type: new weight anchor;
    view::draw::canvas::Commands: new add;
    view::draw::film::Track: new;
    view::draw::glyph::Glyph: pen;
    view::inspect::Before: of;
    view::inspect::ceph_output::Command: name;
    view::inspect::fields::Names: mon rank name deed did;
    view::log::Filter: passes;
    view::log::Kinds: ALL phrase;
    view::log::Log: new filter rows lines all read rows_upto;
    view::log::LogRow: event;
    view::recorded::Recorded: overview scene stage told beside strip new run end clock;
    view::stage::display::Look: hues;
    view::stage::label::Around: need all;
    view::stage::label::Ballot: gap height numbered left mark width;
    view::stage::label::Label: width;
    view::still::Picture: new;
    view::timeline::Facts: new upto folding writable set_writable waits moved marks monitors lane flights flights_in
        sent_in flight is_held mark step send land open stretches read;
    view::timeline::Family: of has;
    view::timeline::Folding: new usual held stretches;
    view::timeline::Heights: lane axis;
    view::timeline::Picture: shapes;
    view::timeline::Scale: new fitting is_squeezed x time parts per_pixel;
    view::timeline::Strip: picture family ends_dense shapes new heights x time live_from hit;
    view::timeline::picture::Layer: of_state of_kind of_many;
    view::timeline::picture::TextLook: of;
    view::timeline::scale::Part: is_skipped;
    view::why::Ahead: of say;
    view::wording::Line: text is_empty push append;
    view::wording::Tone: NAMES ALL name of;
    view::wording::branches::Reference: new entry is_empty;
}
