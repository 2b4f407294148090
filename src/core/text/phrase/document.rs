//! Errors and warnings about scenario documents and links. Text in backticks is syntax, and is not translated.

crate::phrases! {
    // Locations, and the templates that the noun phrases below are inserted into.
    DocPlace = "line {line}, column {column}",
    DocPath = "{path} ({place})",
    DocAt = "{place}: {what}",
    DocWord = "`{word}`",
    DocExpected = "expected {expected}, found {found}",
    DocUnknown = "`{word}` is not {kind}",
    DocUnknownNear = "`{word}` is not {kind}; did you mean `{near}`?",
    DocUnknownAmong = "`{word}` is not {kind}; expected one of: {known}",
    DocTwice = "`{name}` is specified more than once",
    DocMissing = "`{name}` is missing",

    // Values of any kind.
    DocNothing = "no value",
    DocList = "a list",
    DocString = "the string `\"{word}\"`",
    DocObject = "an object",
    DocText = "a string",
    DocValue = "a value",
    DocItsValue = "a value for this field",
    DocNumber = "a number",
    DocAnyWord = "a word",
    DocFlag = "`true` or `false`",
    DocWholeNumber = "a whole number",
    DocWhole = "{what} (a whole number from {lowest} to {highest})",
    DocMillis = "{what} in milliseconds",
    DocMillisFine = "{what} in milliseconds, with at most three decimal places",
    DocAtMost = "{what} of at most {most}",
    DocHour = "1 hour",
    DocDays = "10 days",
    DocLongText = "{what} cannot be longer than {most} characters",
    DocLongList = "`{name}` cannot have more than {most} items",

    // The document as a whole.
    DocTooLong = "the document exceeds the size limit of 1 MB",
    DocEmpty = "the document is empty",
    DocNoVersion = "the field `monscope` is missing; add \"monscope\": 1 to the scenario",
    DocVersion = "format version 1",
    DocAfterEnd = "more text",
    DocItsEnd = "the end of the document",
    DocEnd = "the end of the document",

    // JSON.
    DocTooDeep = "values are nested more than {most} levels deep",
    DocFieldName = "a field name in quotes",
    DocColon = "`:`",
    DocCommaOrBrace = "`,` or `}`",
    DocCommaOrBracket = "`,` or `]`",
    DocEscape = "invalid JSON escape sequence after `\\`",
    DocHexDigits = "`\\u` must be followed by four hexadecimal digits",
    DocBrokenString = "a string cannot contain a line break; use `\\n` instead",
    DocOpenString = "this string has no closing quote",

    // Lines of the text form.
    DocLineEnd = "the end of the line",
    DocStatement = "a keyword",
    DocStatementSuch = "a keyword such as `monitors`",
    DocQuoteEscape = "inside quotes, `\\` must be followed by `\"`, `\\`, `n` or `t`",
    DocOpenQuote = "the closing quote is missing on this line",
    DocTimeSuch = "{what} such as `12s`, `1.5s`, `20ms` or `40us`",
    DocRangeSuch = "{what} such as `20ms..60ms`",
    DocAmbiguousComma = "the comma in `{word}` is ambiguous; remove it if it separates thousands, or use a decimal \
        point",
    DocDashedLine = "a leading `-` can be a bullet or a removed line of a diff; delete the `-` or the whole line",
    DocAmbiguousLink = "the comma in `{word}` is ambiguous; put a space after a link, or use a decimal point",
    DocOptionSuch = "an option name such as `mon_lease`",
    DocOptionValueSuch = "a value for the option, such as `5s`",
    DocMonsOrNames = "a monitor count or a list of monitor names",
    DocMonFieldSuch = "a monitor field such as `addr`",
    DocMonSuch = "a monitor's name or initial rank",
    DocQuotedNote = "the text of the note in quotes",
    DocQuotedQuestion = "the question in quotes",
    DocQuotedReason = "the explanation in quotes",
    DocQuotedCommand = "a command in quotes",
    DocByWhom = "`author` or `user`",
    DocStretch = "a time range",
    DocOneTime = "a single time",
    DocTwoTimes = "a range such as `12s..30s`",
    DocActionSuch = "an action such as `kill`",
    DocExitOrEnter = "`exit` or `enter`",
    DocQuorumCommand = "a quorum command",
    DocHow = "a failure mode",
    DocHowMuchLost = "a loss rate from 0 to 1",
    DocHowMuchLater = "a delay",
    DocLinkSign = "`->` (one direction) or `-` (both directions)",
    DocOtherSide = "`|` followed by the monitors on the other side",
    DocKindSuch = "a message type such as `propose`",
    DocOrdinalSuch = "a message number such as `#3` (the third message of this type on this link)",
    DocWhen = "`at` or `by` followed by a time",
    DocConditionSuch = "a condition such as `leader 0`",
    DocStateSuch = "a state such as `peon`",
    DocBranchSuch = "a branch ID such as `PROPOSE-5a`",
    DocInvariantSuch = "an invariant such as `SAFE-3`, or `none`",

    // Parts of a scenario.
    DocFieldOf = "a field of `{name}`",
    DocScenarioField = "a scenario field",
    DocNetworkField = "a network field",
    DocMonField = "a monitor field",
    DocNoteField = "a field of a note",
    DocQuestionField = "a field of a question",
    DocAnswerField = "a field of an answer",
    DocLoopField = "a field of a loop",
    DocTitle = "a title",
    DocNote = "a note",
    DocQuestion = "a question",
    DocAnswer = "an answer",
    DocFsid = "an fsid",
    DocEdition = "an edition",
    DocStrategy = "an election strategy",
    DocRankOrder = "a rank order",
    DocEngine = "an engine version",
    DocSeed = "a seed",
    DocClusterKind = "a cluster type",
    DocSession = "a session type",
    DocShare = "a probability from 0 to 1, with at most six decimal places",
    DocLatency = "a latency",
    DocLatencies = "the minimum and maximum latency in milliseconds",
    DocTime = "a time",
    DocLength = "a duration",
    DocPeriod = "an interval",
    DocPeriodLeast = "an interval of at least 1 ms",
    DocWait = "a wait time",
    DocActor = "a valid value for `by`",
    DocCommand = "a supported Ceph command",
    DocMonmapEpoch = "a monmap epoch",
    DocNeedsModern = "this feature is not available in Luminous; add `edition modern`",
    DocNewCluster = "the monmap epoch must be 0 with `cluster new`, and at least 1 otherwise",
    DocLossless = "`loss` requires `session messenger` or `session lossy`, because lossless sessions never lose \
        messages",
    DocNoDuplicates = "`duplicate` requires `session lossy`, because other sessions never deliver a message twice",
    DocLatencyOrder = "the minimum latency is greater than the maximum",
    DocTimeOrder = "the end time ({to} s) is before the start time ({from} s)",
    DocLongScript = "the script has {count} actions, but the limit is {most}",
    DocNoAnswers = "a question must have at least one answer",
    DocNoSuchAnswer = "this is not an answer to the preceding question; write one of `{answers}`",
    DocNoSuchAnswerNear = "this is not an answer to the preceding question; did you mean `{near_answer}`?",
    DocOtherGoal = "this differs from the answer in the `ask` line above; correct that answer, or this one",

    // Mistakes in scenarios that can still run.
    RemarkDown = "The script never starts {mons}. A `boot` of an initial monitor replaces the automatic startup. To \
        start all monitors, use `at 0s boot`; to start one later, give it `starts down` in a `mon` line.",
    RemarkUnheeded = "The `classic` strategy ignores the list of disallowed leaders, so {mons} can still be elected. \
        To apply the list, use `strategy disallow`.",
    RemarkNoSites = "mon.{mon} is the tiebreaker, but the other monitors are not split across two other sites. Assign \
        monitors to sites with lines such as `mon 0 location dc1`.",
    RemarkIdle = "{option} has no effect on the simulation; remove it.",
    RemarkModern = "{option} has no effect in Luminous; add `edition modern`.",
    RemarkNewOnly = "{option} applies only to a cluster that is created during the simulation. For an existing \
        cluster, use `strategy`.",
    RemarkNotes = "There are several notes at {time} s, and only the last one is shown. Merge them, or give each its \
        own time.",
    MistakeName = "The word `{word}` is read as a monitor's name, so the number of monitors is {count}. Write a count \
        (`monitors 5`) or only the names (`monitors a b c`). If it is a name, write `mon.{word}`.",
    MistakePeriod = "The period in `{word}` is read as punctuation, not as part of a monitor's name. Remove it.",
    MistakeDecimalPoint = "The period in `{word}` is read as a decimal point. If it separates thousands, remove it.",
    MistakeAsteriskBefore = "an asterisk must directly follow the correct answer, as in `{answers}`; until it does, \
        this question is not scored",
    MistakeAsteriskQuoted = "an asterisk inside quotes is part of the answer, so this question is not scored; write \
        `{answers}`",
    MistakeCountAsRank = "an answer that is only a number is read as a rank, and shown as a monitor; for a count, add \
        its unit, as in `{answers}`; for a monitor, write its name",
    MistakeNeverSemicolon = "`;` after `never` is ambiguous; to rule out each condition, give it its own line, as in \
        `{line}`; to rule out only their combination, write `never {conditions}`",
    MistakeNewName = "The word `{word}` is read as the name of a new monitor. List each monitor by name, or use `boot` \
        alone to start all of them.",
    MistakeSimilarName = "`{word}` is a new monitor, not mon.{name}. Check its spelling and letter case, or give the \
        new monitor a more distinct name.",
    MistakeRank = "`{number}` is a rank, which means mon.{name}. For the monitor with that name, write \
        `mon.{number}`.",
    MistakeBranch = "Branch `{id}` exists only in `edition {edition}`, so no monitor in this scenario can take it. \
        Change the branch or the edition.",
    MistakeMetBeforeFault = "`{expect}` was already met before the first fault, and is false at {at} s. To test the \
        state after the fault, use `expect at`.",
    MistakeClassic = "Disallowing mon.{name} has no effect under the `classic` strategy. Add `strategy disallow` to \
        the scenario.",
    MistakeNoEffect = "The action `{action}` has no effect: {reason}. Correct or remove it.",
    MistakeDown = "mon.{name} is down at that time; `restart` starts it",
    MistakePaused = "mon.{name} is paused at that time",
    MistakeNotPaused = "mon.{name} is not paused at that time",
    MistakeStarted = "mon.{name} has already been started; use `restart` to start it again",
    MistakeMember = "mon.{name} is already in the monmap",
    MistakeAllowed = "mon.{name} has not been disallowed",
    MistakeNotCut = "there is no cut, partition or filter for it to undo at that time",
    MistakeDuplicateAnswer = "this question already has this answer; remove or reword one of the two",
    MistakeLetterAnswer = "this letter is not a monitor, although other answers are shown as monitors; name a monitor, \
        or write each answer in words",
    MistakeImplicitTask = "a single answer is read as the goal of a task, but this is not a condition: {error}; for a \
        multiple-choice question, add another answer",
    MistakeGoalAsChoice = "this is read as a multiple-choice question; for a task, write `kind task` before the \
        question, and the goal as `{goal}*`; otherwise, write `kind choice`",
    MistakeGoalAtStart = "this goal already holds when the task starts, at {at} s; change the goal or the time of the \
        task",
    MistakeGoalByScript = "this goal is reached at {at} s without any action by the student; change the goal, start \
        the task later, or remove the action that solves it",
    MistakeRequiredForbidden = "this task requires `{action}`, but does not allow that action; change `require`, \
        `forbid` or `only`",
    MistakeNothingAllowed = "this task allows no action, because `forbid` lists every action in `only`; remove one of \
        the two lines",
    MistakeLimitTooLow = "this task requires more actions than its `limit` allows; write `limit {count}`",

    // Ceph's options.
    DocOption = "an option",
    DocOptionHere = "a supported option",
    DocOptionValue = "a value for `{name}` ({expected})",
    DocSeconds = "0.01 to 86400 seconds",
    DocFactor = "a factor from 0.01 to 1000, with at most three decimal places",
    DocCount = "a whole number up to 1000000000",
    DocMargin = "a number from 0 to 100, with at most six decimal places",
    DocStrategyNumber = "1 for classic, 2 for disallow or 3 for connectivity",

    // Monitors.
    DocMon = "a monitor's name or initial rank",
    DocMonHere = "a monitor in this cluster",
    DocMonOrLocation = "a location or a monitor in this cluster",
    DocSomeMon = "at least one monitor",
    DocMonsOrList = "a list of monitors or a monitor count",
    DocMonName = "a monitor name",
    DocLocation = "a location",
    DocRank = "a rank",
    DocNoRank = "no monitor has the initial rank {found}; ranks range from 0 to {highest}",
    DocBadName = "`{name}` is not valid as {what}; use only letters, digits and `-_.+`",
    DocLongName = "`{name}` is longer than {most} characters",
    DocNumberAsName = "a monitor name that consists only of digits must be written with the prefix `mon.`",
    DocMonAsLocation = "`{name}` cannot be used as a location, because it would be interpreted as a monitor's name or \
        rank",
    DocNumberAsLocation = "a non-numeric location name",
    DocTwoNamed = "two monitors are named `{name}`",
    DocTwoRanked = "two monitors have rank {rank}",
    DocSameAddress = "mon.{one} and mon.{other} have the same address",
    DocOtherRank = "ranks are assigned in address order, so these addresses give mon.{name} a different initial rank; \
        refer to this monitor by name instead of by rank",
    DocNoMons = "a cluster must have at least one monitor",
    DocManyMons = "the simulator supports at most {most} monitors",
    DocManyWith = "adding mon.{name} would exceed the simulator's limit of {most} monitors",
    DocAddress = "an address such as 10.0.0.3:6789 or [fd00::3]:6789",
    DocStoredEpoch = "a stored election epoch",
    DocStarts = "a startup state",
    DocPaxosVersion = "a Paxos version",
    DocPriority = "a priority",
    DocWeight = "a weight",
    DocFeature = "a monitor feature",
    DocRelease = "a Ceph release",
    DocReleaseSuch = "a Ceph release such as `pacific` or 16",

    // Actions.
    DocAction = "an action",
    DocWay = "a failure mode for this action",
    DocCommits = "a commit count",
    DocKind = "a message type",
    DocSomeKind = "at least one message type",
    DocOrdinal = "a message number",
    DocDelay = "a delay",
    DocBoth = "the `both` field can be used only if `from` and `to` are also set",
    DocNoLink = "this action requires `from` and `to`",
    DocSelfLink = "a link must connect two different monitors",
    DocOneWay = "`{word} one way` is not supported in this version of monscope; the action always applies to both \
        directions",
    DocTwoSides = "a monitor cannot be on more than one side of a partition",
    DocOneGroup = "a partition must have at least two groups",
    BadUnknown = "there is no monitor number {mon}",
    BadSelfLink = "monitor number {mon} cannot have a link to itself",
    BadTwice = "monitor number {mon} is in more than one group",
    BadRange = "the minimum latency is greater than the maximum",
    BadNumber = "a number is out of range: a message number must be at least 1, and a probability must be between 0 \
        and 1",

    // Expectations and breakpoints.
    DocWhenMissing = "an expectation must have either `at_ms` or `by_ms`, but not both",
    DocNoCondition = "this expectation has no condition",
    DocCondition = "a condition",
    DocState = "a monitor state",
    DocEpoch = "an election epoch",
    DocVictories = "a victory count",
    DocLeaders = "a leader count",
    DocOutage = "an outage duration",
    DocElections = "an election count",
    DocMessages = "a message count",
    DocBranch = "a known branch ID",
    DocBranchId = "a branch ID such as `PROPOSE-5a`",
    DocInvariant = "an invariant from `SAFE-1` to `SAFE-11`, or `none`",

    // Links, and the page's options.
    LinkPartShown = "part of this URL was ignored because it is corrupt or requires a newer version of monscope",
    LinkNothingShown = "this URL could not be loaded, so a different scenario is shown",
    LinkScenario = "a built-in scenario",
    LinkTheme = "a theme",

    // API calls.
    CallUnknown = "an API method",
    CallInstant = "a time",
    CallEventsOption = "a valid option for the `events` method",
    CallEvent = "an event number",

    DocTooManyErrors = "there are too many errors to list; fix these first",
    // Lines that do not begin with a keyword.
    DocNeedsTime = "an action needs a time; did you mean `{near}`?",
    DocNeedsExpect = "`{word}` is a condition, which needs `expect` and a time; did you mean `{near}`?",
    DocNoStatement = "`{word}` is not {kind}; write an action like `at 10s kill 0`, or start a comment with `#`",
    DocCopyOnly = "{what} (if this line is not part of the scenario, copy only the scenario, or put it in a code \
        fence)",
    DocOtherFence = "{what} (if this code fence is not part of the scenario, delete it, or tag it with a language \
        such as `console`)",
    DocOutsideFence = "{what} in the code fences, and this statement is outside them; move it into a fence, or delete \
        the fences",
    DocUnfencedStatement = "this statement is outside the code fences; move it into a fence, or start it with `#`",
    DocNotJson = "this line is not part of the JSON scenario; copy only the scenario, or put it in a code fence",
    DocBesideStatus = "a statement cannot be added to Ceph's output (line {line}); delete either this line or the \
        output. To use both, open the output alone in the web UI, choose Simulate, and add the statement in the editor",
    DocAfterStatus = "a statement cannot be added to Ceph's output; delete it from the end of this line. To use both, \
        open the output alone in the web UI, choose Simulate, and add the statement in the editor",
    DocBesideJson = "a statement in the text format cannot be added to a JSON scenario; move it into the JSON object, \
        or start the line with `#`",
}
