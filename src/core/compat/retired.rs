//! Unused diagnosis phrases, kept for API compatibility. Each is an alias of the most similar current phrase.

use crate::text::Phrase;

macro_rules! retired {
    ($($successor:ident: $($name:ident)+;)+) => {
        #[doc(hidden)]
        #[allow(non_upper_case_globals, reason = "released names")]
        impl Phrase {
            $($(
                #[deprecated(note = "the diagnosis no longer uses this phrase")]
                pub const $name: Self = Self::$successor;
            )+)+
        }
    };
}

retired! {
    SummaryMinority: DiagnosisAlone DiagnosisFew;
    DiagnosisUnsaid: DiagnosisNobody;
    SummaryQuorum: DiagnosisBestHeard DiagnosisLowest DiagnosisLowestAllowed DiagnosisSeat;
    DiagnosisCure: DiagnosisWouldLead DiagnosisWouldLeadAlone;
    AddressChanged: DiagnosisAnotherAddress;
    InspectWire: PageInFlight;
    LabelNeedsPeers: LabelFound LabelFoundAlone;
    WrongFsid: DiagnosisAnotherCluster;
    Joining: DiagnosisNotInMap;
    StaleMonmap: DiagnosisOlderMap;
    OwnCluster: DiagnosisOwnMap;
    TooOld: DiagnosisTooOld;
    Synchronizing: DiagnosisCopies DiagnosisSynchronizing;
    LeftElection: DiagnosisLeft;
    Unreachable: DiagnosisProbing;
    NoLeader: DiagnosisElecting DiagnosisStuck;
    NotFoundEachOther: DiagnosisPorts NoLeaderProbing;
    Isolated: IsolatedElecting NoMajority;
    StepAskEach: CheckHangs DiagnosisAskEach;
    StepStart: CheckStart DiagnosisBack DiagnosisBackSoon;
    StepStartIfDown: DiagnosisStartAll DiagnosisStartAny DiagnosisStartEither DiagnosisStartSome;
    StepService: CheckRuns LogsCheckHost;
    StepReadLog: CheckBefore LogsCheckProcess;
    StepAsk: CheckSees LogsCheckNetwork;
    StepConfirmQuorum: CheckQuorum;
    StepOkToStop: CheckStop;
    StepClock: LogsCheckClock;
    StepDiskSpace: LogsCheckDisk;
    StepFsid: LogsCheckFsid;
    StepLink: LogsCheckLink;
    StepMemory: LogsCheckMemory;
    StepLoad: LogsCheckStore;
    CaseStartTitle: PasteTitle CaseStartIntro;
    StepCollectStatus: CliCollect CliCollectThen;
    SummaryLost: LogsNoQuorumSince;
    ReportRestartPlan: ReportPredictions;
    CaseStartPaste: PasteHint;
    CaseDiagnose: PasteRun CaseShowExample;
    PrintedNoAddresses: PrintedNoAddress;
    HelpStep: HelpNext HelpMarks HelpLoop;
    CaseReading: PasteReading;
    CaseRefused: PasteFolder PasteUnreadable;
    CaseOneScenario: PasteFirst;
}
