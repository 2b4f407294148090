// Types of monscope, and its reference for programs. Written by hand; a sample in the tests keeps them true.
//
// The element, in a page:
//
//   <script type="module" src="monscope-element.js"></script>
//   <mon-scope scenario="leader-dies" show="stage,transport" autoplay></mon-scope>
//
// A cluster without a picture:
//
//   import init, { Cluster } from "./monscope.js";
//   await init();
//   const cluster = new Cluster({ monscope: 1, monitors: 5, seed: 42 });
//
// All values that are given out are plain: objects, arrays, numbers, strings, booleans and null. Times are virtual, in
// milliseconds, and may have three decimals.

export type { MonFigureElement } from "./figure.js";

/** Fetches the wasm, once for the whole page. Whatever else is here needs it, but for an element's own cluster. */
export default function init(): Promise<void>;

/**
 * What is thrown for a wrong argument: `message` is a sentence with the place in front. The cluster is as it was before
 * the call.
 */
export class MonscopeError extends Error {
  /** Which value is wrong, as `script[3].mon`; empty in a scenario's text form, and when it is no single one. */
  readonly path: string;
  /** The line in a document that was given as text, from 1. */
  readonly line: number | null;
  /** The column there, in characters from 1. */
  readonly column: number | null;
}

/** A cluster of Ceph monitors in virtual time. The same document and the same calls give the same run, to the bit. */
export class Cluster {
  /**
   * A cluster at 0 ms, where nothing has happened yet.
   *
   * @param document a scenario; as text in any form that people can paste, too: a scenario's text or JSON, or what
   * `ceph mon
   *   dump`, `ceph quorum_status` and `ceph tell mon.X mon_status` print
   * @throws MonscopeError for a document with a mistake
   */
  constructor(document: Scenario | string);

  /**
   * Takes the next event and gives it; what comes of it at once (messages sent, a new state) follows it in {@link
   * events}. `null` when nothing is left to happen.
   */
  step(): ClusterEvent | null;

  /**
   * Lets everything happen up to an instant, which is then the present, and gives the events. Earlier instants are
   * ignored. After half a million events it stops where it is: another call goes on.
   */
  runUntil(at_ms: number): ClusterEvent[];

  /**
   * Does something now; gives the event that records it. After a journey back, what was done by hand later is dropped.
   *
   * @throws MonscopeError for something that can't be done in this cluster
   */
  apply(action: Action): ClusterEvent;

  /** Everything at this instant. */
  snapshot(): Snapshot;

  /** Goes to an instant, back or forth. */
  seek(at_ms: number): void;

  /**
   * What has happened up to the present: between two instants, both included, and after the event of that number; as
   * far as these are given. No more than the first half a million.
   */
  events(options?: { from_ms?: number; to_ms?: number; after?: number }): ClusterEvent[];

  /** The episodes that have begun, oldest first, with their text in the element's language. */
  episodes(): Episode[];

  /** The document that replays all of this, with what was done by hand. */
  scenario(): SavedScenario;

  /**
   * Gives its memory back; it can't be used any more. The cluster of an element belongs to that: there this does
   * nothing.
   */
  free(): void;
}

/**
 * `<mon-scope>`. Its attributes are those of the page's address; each may change while it lives.
 *
 * | attribute | |
 * |---|---|
 * | `scenario` | the name of a built-in scenario |
 * | `src` | the address of a scenario, or of what Ceph printed |
 * | `seed` | a seed to take instead of the scenario's |
 * | `t` | the instant to begin at, in ms |
 * | `autoplay` | it plays when it comes into sight |
 * | `load` | `click`: nothing but a picture is fetched until somebody wants the cluster |
 * | `poster` | the address of a picture to show until the cluster is there |
 * | `speed` | 0.01 to 100; 1 is real time |
 * | `show` | the parts to show, of `stage,transport,timeline,why,code,sequence,inspect,log`; all by default |
 * | `notes` | `wait`: time stops at each note until the reader goes on; `run`: it doesn't |
 * | `present` | ring and note alone, in large |
 * | `embed` | without the bar, which `show` leaves out as well |
 * | `theme` | `auto` (that of the page), `light` or `dark` |
 * | `lang` | `en`, `zh`; else as the page around it |
 *
 * Without `scenario` and `src` the scenario is the text inside: its own, or that of a `<script
 * type="application/json">`. Links, pictures and `<noscript>` inside are for readers without scripts.
 *
 * It is as high as what it shows needs; `--monscope-height` or a `height` of your own change that. It starts when it
 * comes near, and time stands still while nobody can see it.
 *
 * Custom properties theme it: `--monscope-bg`, `-panel`, `-sunk`, `-line`, `-edge`, `-link`, `-ink`, `-ink-2`,
 * `-ink-3`; for each of `leader`, `peon`, `electing`, `probing`, `sync`, `down` and `fault` `--monscope-leader`,
 * `--monscope-leader-ink` and `--monscope-leader-soft` (what the disc of that state is filled with);
 * `--monscope-paxos`, `-paxos-ink`, `-outage`, `-on-leader`; `--monscope-font` and `--monscope-mono`. Its parts are
 * `mon-scope::part(bar)`, `stage`, `story`, `verdict`, `tools`, `tabs`, `panel`, `time` and `diagnosis`.
 *
 * Its events bubble; see {@link MonScopeEvents}. They are dispatched after the call that caused them has returned, so
 * that who listens may steer the cluster.
 */
export interface MonScopeElement extends HTMLElement {
  /** What it shows; `null` before `monscope-ready`, and after it was removed. */
  readonly cluster: Cluster | null;
}

/** The events of `<mon-scope>`. */
export interface MonScopeEvents {
  /** Its cluster is there. */
  "monscope-ready": CustomEvent<Record<string, never>>;
  /** What has happened, at most once a frame; not what is passed while somebody travels in time. */
  "monscope-events": CustomEvent<{ events: ClusterEvent[] }>;
  /** A monitor has won an election. Leader and quorum are ranks, `leader_mon` is the leader's starting rank. */
  "monscope-victory": CustomEvent<{
    at_ms: number;
    epoch: number;
    leader: number | null;
    leader_mon: number;
    quorum: number[];
  }>;
  /** A property that must hold was broken. */
  "monscope-violation": CustomEvent<Violation>;
  /** Somebody has answered a question of the scenario; `null`: they wanted to be shown. */
  "monscope-answer": CustomEvent<{ at_ms: number; question: string; answer: string | null; right: boolean }>;
  /** It could not start, or an attribute or the scenario has a mistake. */
  "monscope-error": CustomEvent<{ message: string; path: string; line: number | null; column: number | null }>;
}

declare global {
  interface HTMLElementTagNameMap {
    "mon-scope": MonScopeElement;
  }
  interface GlobalEventHandlersEventMap extends MonScopeEvents {}
}

/** A monitor: its starting rank, or its name (`c` or `mon.c`). It goes on naming the same one when ranks change. */
export type MonitorRef = number | string;

export type State = "down" | "probing" | "synchronizing" | "electing" | "leader" | "peon";

export type MessageKind =
  | "probe"
  | "probe_reply"
  | "propose"
  | "ack"
  | "victory"
  | "nak"
  | "collect"
  | "last"
  | "begin"
  | "accept"
  | "commit"
  | "lease"
  | "lease_ack"
  | "sync"
  | "join"
  | "forward"
  | "route"
  | "ping";

/** One link, or one direction of it. */
interface Link {
  from: MonitorRef;
  to: MonitorRef;
  /** Both directions? */
  both?: boolean;
}

/** One message on its way: the `ordinal`th of its kind on that link, from 1. */
interface Message {
  message: MessageKind;
  from: MonitorRef;
  to: MonitorRef;
  ordinal: number;
}

/** Something that is done to the cluster. */
export type Action =
  | { do: "boot"; mon?: MonitorRef | MonitorRef[] }
  | { do: "kill"; mon: MonitorRef | MonitorRef[]; how?: "process" | "host" }
  | { do: "restart" | "pause" | "resume" | "wipe" | "terminate"; mon: MonitorRef | MonitorRef[] }
  | { do: "quorum_exit" | "quorum_enter" | "add" | "remove" | "disallow" | "allow"; mon: MonitorRef }
  | { do: "set_new_tiebreaker"; mon: MonitorRef }
  | { do: "set_location"; mon: MonitorRef; location: string }
  | { do: "disable_stretch_mode" }
  /** Sets a host's wall clock, in whole milliseconds: positive is ahead, and the limit is one hour either way. */
  | { do: "clock"; mon: MonitorRef; offset_ms: number }
  | { do: "set_strategy"; strategy: Strategy }
  | { do: "commit"; n: number; mon?: MonitorRef }
  | ({ do: "cut"; how?: "drop" | "reset" } & Link)
  | { do: "partition"; groups: MonitorRef[][]; how?: "drop" | "reset" }
  | ({ do: "filter"; messages: MessageKind | MessageKind[] } & Link)
  | ({ do: "heal" } & Partial<Link>)
  | ({ do: "latency"; latency_ms: number | [number, number] } & Partial<Link>)
  | ({ do: "loss"; loss: number } & Partial<Link>)
  | ({ do: "drop" | "duplicate" | "deliver" } & Message)
  | ({ do: "delay"; delay_ms: number } & Message);

export type Strategy = "classic" | "disallow" | "connectivity";

/** One of them, or a list. */
type Some<T> = T | T[];

/** What is known of a monitor from the start. */
export interface Monitor {
  /** `10.0.0.1:6789` or `[fd00::1]:6789` */
  addr?: string;
  /** May it send election messages? */
  capable?: boolean;
  /** Its stored election epoch. */
  epoch?: number;
  features?: Some<string>;
  /** The cluster that it belongs to, if another. */
  fsid?: string;
  /** Was it ever in a quorum with a committed monmap? */
  joined?: boolean;
  /** Its last Paxos version. */
  last_committed?: number;
  /** Its site. */
  location?: string;
  /** The members of the monmap on its disk, if not everybody's; `monmap_epoch` belongs to it. */
  monmap?: Some<MonitorRef>;
  /** The epoch of the monmap on its disk, if not everybody's. */
  monmap_epoch?: number;
  priority?: number;
  /** Where it listens, if not at `addr`. */
  public_addr?: string;
  /** `"pacific"` or 16 */
  release?: string | number;
  required_features?: Some<string>;
  /** The members of the map that it was made with, if not everybody's. */
  seed_map?: Some<MonitorRef>;
  starts?: "up" | "down";
  /** What it said of itself when Ceph was asked; a run doesn't go by it. */
  state?: State;
  weight?: number;
}

/** What may be expected, all of it together. Ranks are starting ranks. */
export interface Conditions {
  /** Who leads with its whole quorum behind it; `null` or `"none"`: nobody. */
  leader?: MonitorRef | null;
  /** Exactly these follow the one leader, itself included. */
  quorum?: Some<MonitorRef>;
  state?: Some<{ mon: MonitorRef; state: State }>;
  /** The highest election epoch among the living. */
  epoch?: number;
  /** At least so many elections were won so far. */
  victories?: number;
  /** A branch of the monitor's code that was taken, by that monitor or any: `"PROPOSE-5a"`. */
  branch?: Some<string | { id: string; mon?: MonitorRef }>;
  /** Two monitors in state leader with the same election epoch. */
  two_leaders?: true;
  /** At least so many monitors in state leader. */
  leaders?: number;
  /** The longest stretch without a leader so far is no longer. */
  outage_ms?: number;
  /** Map updates have never been blocked for longer than this. */
  unwritable_ms?: number;
  /** Map updates can commit: a leader has its whole quorum running, reachable both ways and following it. */
  serving?: true;
  /** Exactly so many elections were won in that time. */
  elections?: Some<{ count: number; from_ms: number; to_ms: number }>;
  /** At least this many elections were won in the period. */
  min_elections?: Some<{ count: number; from_ms: number; to_ms: number }>;
  /** Every monitor in the newest monmap is running and not paused. */
  all_up?: true;
  /** There is a leader, and its quorum leaves out a monitor of its monmap that is running and not paused. */
  left_out?: true;
  /** At most so many messages of that kind were sent in that time. */
  messages?: Some<{ message: MessageKind; count: number; from_ms: number; to_ms: number }>;
  /** A property that was broken, `"SAFE-3"`; `null` or `"none"`: none was. */
  violation?: Some<string | null> | null;
  /** The map that a monitor uses has this epoch. */
  monmap_epoch?: Some<{ mon: MonitorRef; epoch: number }>;
  /** A monitor has at least this Paxos version. */
  last_committed?: Some<{ mon: MonitorRef; version: number }>;
  /** The state of a monitor's lease by its own clock. Neither state holds if it has no lease. */
  lease?: Some<{ mon: MonitorRef; state: "valid" | "expired" }>;
  /** `MON_CLOCK_SKEW` names this monitor; `null` or `"none"`: there is no such warning. */
  clock_warning?: Some<MonitorRef | null> | null;
}

/** What has to be so at an instant, or by then; with `never`, what must not. */
export type Expectation = ({ at_ms: number } | { by_ms: number }) & { never?: boolean } & Conditions;

/** A text in other languages, by language code: `{ zh: "…" }`. */
export type Translations = Record<string, string>;

export interface QuestionAnswer {
  text: string;
  text_in?: Translations;
  right?: boolean;
  /** Shown to a learner who chooses this answer. For a task, it is the hint. */
  because?: string;
  because_in?: Translations;
  /** What the run does if this answer is chosen. Each time must be later than the question. */
  script?: ({ at_ms: number } & Action)[];
}

/** A choice between answers, or a task whose only answer is a condition to reach. */
export interface Question {
  at_ms: number;
  /** Progress is stored under it, so the question can be reworded. */
  id?: string;
  /** By default, a single right answer that contains a space or `_` makes a task. */
  kind?: "choice" | "task";
  question: string;
  question_in?: Translations;
  answers: QuestionAnswer[];
  /** Where "Replay" starts to replay. By default, at the question. */
  replay_ms?: number;
  /** For tasks: actions that do not solve it. */
  forbid?: Action["do"][];
  /** For tasks: the only actions that solve it. */
  only?: Action["do"][];
  /** For tasks: the most actions that may be used. */
  limit?: number;
  /** For tasks: actions that must be used. */
  require?: Action[];
}

/** One way in which the second run of a comparison differs from the first. */
/** A rule of the Luminous election that a scenario can turn off. */
export type ElectionRule = "majority" | "wait_for_all" | "voter_grace" | "admit_outsider";

export type Change =
  | { strategy: Strategy }
  | { edition: "luminous" | "modern" }
  | { monitors: number }
  /** Exactly one Ceph option: `{ "mon_lease": 2 }`. */
  | { option: NonNullable<Scenario["options"]> }
  | { latency_ms: number | [number, number] }
  | { loss: number }
  | { rule: ElectionRule; state: "on" | "off" }
  /** Adds an action. */
  | ({ at_ms: number } & Action)
  /** Removes the action that the first run has at this time. */
  | ({ without_ms: number } & Action)
  /** Ends the comparison. */
  | { until_ms: number }
  /** A recording of real monitors, as `monscope lab --out` writes it. */
  | { real: string };

/** A scenario: the JSON form of the text that people write. */
export interface Scenario {
  /** The version of the format. */
  monscope: 1;
  /** The number of the rules that it was saved under. */
  engine?: number;
  title?: string;
  title_in?: Translations;
  /** How many, or which: by name, or with what is known of them. */
  monitors: number | (string | ({ name: string } & Monitor))[];
  /** More about single monitors. */
  mon?: ({ mon: MonitorRef } & Monitor)[];
  ranks?: "by_address" | "as_listed";
  cluster?: "existing" | "new";
  monmap_epoch?: number;
  fsid?: string;
  edition?: "luminous" | "modern";
  /** Others than `classic` need the edition `modern`. */
  strategy?: Strategy;
  disallowed_leaders?: Some<MonitorRef>;
  tiebreaker?: MonitorRef;
  /** Monitors, or sites. */
  marked_down?: Some<MonitorRef>;
  min_mon_release?: string | number;
  /** A text or a `bigint` where it is above 2^53. */
  seed?: number | string | bigint;
  network?: {
    /** How long a message takes, or the shortest and the longest time. */
    latency_ms?: number | [number, number];
    session?: "lossless" | "messenger" | "lossy";
    /** How much is lost, from 0 to 1. */
    loss?: number;
    /** How much arrives twice, from 0 to 1. */
    duplicate?: number;
  };
  /** Ceph's options, by their own names: `{ "mon_lease": 5 }`. */
  options?: Record<string, number | string | boolean | MonitorRef[]>;
  rules_off?: ElectionRule[];
  /** What is done, and when. Everybody boots at 0 ms unless one of the first monitors is booted here. */
  script?: ({ at_ms: number; by?: "author" | "user" } & Action)[];
  every?: ({ every_ms: number; from_ms: number; to_ms: number; then?: ({ after_ms: number } & Action)[] } & Action)[];
  /** The page shows a second run with these changes. Expectations and API calls refer to the first run. */
  compare?: Some<Change>;
  notes?: { at_ms: number; text: string; text_in?: Translations }[];
  expect?: Expectation[];
  ask?: Question[];
  /** Extra detail that the stage shows. */
  overlays?: ("monmap" | "paxos" | "leases" | "scores")[];
  /** Details that a story or figure leaves out, for the whole run or until a time. */
  hide?: { details: ("epochs" | "roles" | "quorum" | "votes" | "timers" | "leases")[]; until_ms?: number }[];
  /** Sections that the page repeats. */
  loop?: { from_ms: number; to_ms: number }[];
  /** Where it came from, if Ceph printed it: who led (`null`: nobody), and who was outside the quorum. */
  imported?: {
    command: string;
    /** Whether the output showed a quorum, where it named no `leader`. */
    quorum?: boolean;
    leader?: MonitorRef | null;
    outside?: MonitorRef[];
    modern?: boolean;
  };
  /** Do those start down that were outside the quorum when Ceph printed it? */
  as_now?: boolean;
}

/** A scenario as a run gives it out. */
export interface SavedScenario extends Scenario {
  monitors: number | ({ name: string } & Monitor)[];
  seed: number | string;
}

/** An action, the steps in which the monitors have reacted so far, and the conclusion. */
export interface Episode {
  from_ms: number;
  /** The actions that began the episode. */
  title: string;
  /** At `at_ms`, the step's messages are in flight. `votes` groups a round's monitors by result, with an event id. */
  steps: { at_ms: number; text: string; votes?: { mons: number[]; counted: boolean; event: number; text: string }[] }[];
  /** `undecided` until the conclusion, and if the next action came first. */
  outcome: "quorum" | "no_quorum" | "repeated_elections" | "undecided";
  /** The starting rank of the leader, if the outcome is `quorum` and there is only one. */
  leader_mon: number | null;
  quorum_mons: number[];
  conclusion: string | null;
}

/** Everything at an instant. */
export interface Snapshot {
  at_ms: number;
  /**
   * The rank, in the map of this instant, of the monitor in state leader whose whole quorum follows it in its epoch.
   * Ranks change when a monitor is added or removed.
   */
  leader: number | null;
  /** The same monitor by its starting rank, as documents, actions, expectations and events name it. */
  leader_mon: number | null;
  /** The ranks of all monitors in state leader. */
  leaders: number[];
  /** The ranks of that leader's quorum; empty when there is none. */
  quorum: number[];
  /** The same monitors by their starting ranks. */
  quorum_mons: number[];
  /** The highest election epoch. */
  epoch: number;
  /** In the order of the document. */
  monitors: MonitorSnapshot[];
  /** On their way, oldest first. */
  messages: MessageSnapshot[];
  /** The directions that are cut, or wait for something. */
  links: LinkSnapshot[];
  /** The properties that were broken so far. */
  violations: Violation[];
}

/** A monitor at an instant: what it knows itself. */
export interface MonitorSnapshot {
  /** Its starting rank: how documents, actions, expectations and events name it. */
  mon: number;
  /** Its rank in the map of this instant; `null` outside the map. */
  rank: number | null;
  name: string;
  state: State;
  /** Its election epoch: odd in an election. */
  epoch: number;
  /** The rank of the last leader that it had. */
  leader: number | null;
  quorum: number[];
  /** Is it a candidate? */
  electing_me: boolean;
  /** The rank that it voted for. */
  leader_acked: number | null;
  /** Who voted for it, in order of arrival. */
  acked_me: number[];
  /** False after `quorum exit`. */
  participating: boolean;
  /** Was it once in a quorum with a committed monmap? */
  has_ever_joined: boolean;
  monmap_epoch: number;
  last_committed: number;
  /** Names of monitors that it knows to be alive outside any quorum. */
  outside_quorum: string[];
  timers: { timer: string; at_ms: number }[];
  /** Does its process run? */
  up: boolean;
  paused: boolean;
}

/** A message on its way. Its ends are starting ranks. */
export interface MessageSnapshot {
  /** The event of its send. */
  id: number;
  kind: MessageKind;
  from: number;
  to: number;
  ordinal: number;
  /** The election epoch that it carries. */
  epoch: number | null;
  /** `null` while it is held. */
  due_ms: number | null;
}

/** One direction of a link. Its ends are starting ranks. */
export interface LinkSnapshot {
  from: number;
  to: number;
  cut: boolean;
  how: "drop" | "reset" | null;
  state: "passes" | "retries" | "connects" | "closed";
  retry_ms: number | null;
}

/** A property that was broken. */
export interface Violation {
  /** `SAFE-3` */
  property: string;
  /** The event that records it. */
  event: number;
  /** What is wrong, in a sentence. */
  text: string;
  mon?: number;
  /** The events that broke it. */
  events: number[];
}

/** Something that happened. Monitors are named by their starting rank. */
export interface ClusterEvent {
  /** From 1, without a gap. */
  id: number;
  at_ms: number;
  kind:
    | "user"
    | "boot"
    | "command"
    | "send"
    | "deliver"
    | "drop"
    | "timer"
    | "state"
    | "epoch"
    | "victory"
    | "exit"
    | "abort"
    | "violation"
    | "write"
    | "timecheck";
  /** For `timecheck`: the monitors that `MON_CLOCK_SKEW` now names. */
  skewed?: number[];
  mon?: number;
  /** The other monitor. */
  peer?: number;
  message?: MessageKind;
  message_epoch?: number;
  timer?: string;
  /** Why a message was lost. */
  reason?: string;
  /** What somebody did, and in the words of the text form: `partition 0 1 | 2 3 4`. */
  do?: Action["do"];
  action?: string;
  /** The broken property. */
  property?: string;
  /** The monitor's state and election epoch after it. */
  state?: State;
  epoch?: number;
  quorum?: number[];
  /** The last branch of the monitor's code that was taken, and all of them: `PROPOSE-4`, `PROPOSE-7a`. */
  branch: string | null;
  path: string[];
  /** The event behind it: the send of a delivery, the arming of a timer. */
  cause: number | null;
  /** What a timer waited for in vain, or what explains a loss. */
  missing?: number;
}
