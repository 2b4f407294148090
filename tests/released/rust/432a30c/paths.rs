// The additional paths of release 432a30c, except those that docs/api.md lists as removed.

items! {
    frame: Aloud DeedScene Disc DownScene FlightScene Frame Layout Link Mark MonScene Moving Rect Room Scene TimerScene
        Verdict gather verdict;
    frame::aloud: Aloud;
    frame::ceph: Command Printed print;
    frame::display: Disc Frame Link Look;
    frame::fields: Field Home Names Story changes fields phase timer_name;
    frame::flight: Coming Told coming find has_arrived told;
    frame::gather: gather;
    frame::geometry: encloses hand length sine within;
    frame::glyph: CLOCK CROSS CROWN EXITED Glyph KILLED PAUSED Paint STOP of shows_epoch;
    frame::inspect: Before Belief Cell Coming Countdown Inspect Known Scores first inspect latest;
    frame::label: Around Ballot Detail Extent Label LabelLine extent label state_word;
    frame::layout: Layout Place Rect Room Side Spot;
    frame::legend: Counts ROWS counts word;
    frame::log: Filter Kinds Log LogLine Row branches icon is_essential line message outcome short_name;
    frame::measure: SAMPLE text_width wrapped;
    frame::menu: Does Group Item Menu cut_off link message monitor several;
    frame::moving: Mark Moving;
    frame::scene: DeedScene DownScene FlightScene MonScene Scene TimerScene;
    frame::still: Still Window facts file_name overlays svg title width;
    frame::strip: Facts Family Flight Folding Found Heights Mark MarkKind Picture Room Scale Strip facts_of;
    frame::strip::facts: Facts Fate Flight Mark MarkKind Step opens;
    frame::strip::family: Family;
    frame::strip::picture: Align Look Pen Picture Text;
    frame::strip::print: svg;
    frame::strip::scale: Folding Part SUB Scale Stretch ZOOM_MAX ZOOM_MIN ZOOM_ONE;
    frame::svg: room_of;
    frame::verdict: Telling Verdict action at_first did loss_words range_words verdict;
    frame::why: Answer Cause Head List Mark Row StepLine Why beside ids_of label subject why;
    mon::branch: BRANCHES Branch Level Procedure ValueInfo ValueKind;
    mon::edition: Edition;
    mon::elector: Effect View;
    mon::elector::modern: Effect View;
    mon::feature: FEATURES Named PINGING RELEASES Release;
    mon::kind: Kind Timer;
    mon::monitor: Settings;
    mon::options: OPTIONS OptionInfo Options Unit;
    mon::sync: Client Cookie Extent Requester Scan SyncOp SyncStore;
    order: by_key few;
    phrase: Arg Lang Phrase Said decimal push_decimal;
    play: Clock FLIGHTS_MAX Met Player Reign Score Stop Wanted history is_mark;
    play::clock: Clock SPEED_MAX SPEED_MIN;
    play::expect: Met Score holds;
    play::lines: line;
    play::program: Call News Stretch Wanted problem read_object;
    play::reign: Reign;
    play::snapshot: EventView LinkView MessageView MonitorView Snapshot TimerView ViolationView;
    play::stop: STOPS_MAX Stop;
    play::timeline: Timeline;
    play::tour: LEADER Pace Part STOPS Stop decision player;
    play::whatif: Answer Case RUNS Run WhatIf as_printed;
    scenario::embed: Host snippet;
    scenario::json: parse print print_document;
    scenario::link: read_in_part;
    scenario::url: PageOptions Panel Theme read_url;
    scenario::value: DEPTH_MAX Data Field Number Place Value;
    sim: missing;
    sim::chance: Chance Purpose;
    sim::check: Broken Checker Property;
    sim::wire: End Flight HELD_MAX Link LinkState LostAtOnce WAY Wire;
    words: Lang Line Phrase Role Run Said Tone Val;
    words::branches: EN Entry Reference sentence sentences;
    words::fill: Line Role Run Tone Val decimal fill fill_by push_decimal push_fixed;
}

members! {
    frame::strip::Facts: new read;
    frame::strip::Family: members;
    mon::elector::modern::Owner: peer_info set_disallowed;
    mon::tracker::ConnectionReport: reached;
    phrase::Phrase: DocAsNow DocTwoLeaders DocLongerOutage LinkLanguage LinkChinese LinkLessons PageMissing
        NoticeMissing NoticeFrom NoticeDownOne NoticeDown NoticeIdle NoticeLed KindProbe KindPropose KindAck KindVictory
        KindNak KindCollect KindLast KindBegin KindAccept KindCommit KindLease KindSync KindJoin KindForward KindRoute
        KindPing StateDown StateProbing StateSynchronizing StateElecting StatePeon VerdictNotWhole VerdictWithoutOne
        VerdictSince OutcomeDroppedIncapable OutcomeDroppedProbing OutcomeDroppedSync OutcomeDroppedExited
        OutcomeDroppedRank OutcomeDroppedCluster OutcomeDroppedAddress OutcomeDroppedOld OutcomeDroppedState
        OutcomeNewerMap OutcomeNewerEpoch OutcomeNaks OutcomeLetsIn OutcomeIgnored OutcomeIgnoredOld OutcomeLacksFeature
        OutcomeWaits OutcomeRestarts OutcomeHasAsked OutcomeAcked OutcomeKeepsVote OutcomeNewerRound OutcomeFunnyEpoch
        OutcomeNowPeon OutcomeWins OutcomeStartsOver OutcomeProbes OutcomeReplies OutcomeTakesMap OutcomeQuorumThere
        OutcomeAsks OutcomeNotEnough OutcomeExits OutcomeTooFar OutcomePromises OutcomeCollectsAgain OutcomeCounted
        OutcomeLearns OutcomeCopiesAll OutcomeCopies OutcomeAsksToJoin OutcomeForwards OutcomeWaitsForQuorum
        OutcomeThereAlready OutcomeNotThere OutcomeProposesMap OutcomeProposes OutcomeNewMap OutcomeCopiesItself
        OutcomeGivesCookie OutcomeUnknownCookie OutcomeTrimmed OutcomeSendsPiece OutcomeAsksForPiece OutcomeTakesIt
        OutcomeHasItAll OutcomeAccepts OutcomeCommitted OutcomeOldValue OutcomeWasRemoved;
    play::timeline::Timeline: entries done;
    scenario::Scenario: idle_options;
    sim::Trace: before last marks;
    sim::World: longest_outage leaderless;
    sim::wire::Wire: set_latency_everywhere;
}
