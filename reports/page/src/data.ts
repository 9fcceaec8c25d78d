/**
 * What the page knows, as `ReportPage` writes it. Times are virtual microseconds since the start of
 * the run, nodes are places in `nodes`, events are the numbers that traces and commands use.
 */
export interface PageData {
  format: 1;
  /** Name and version of the program that wrote the page. */
  program: string;
  title: string;
  /** One run; several when systems were compared or a campaign found several failures. */
  runs: RunData[];
}

export type Verdict = 'pass' | 'violation' | 'undecided';

/** Which picture a reader needs first. */
export type Opening =
  /** Facts that contradict each other. */
  | 'facts'
  /** Operations that contradict each other, as bars in the clients' lanes. */
  | 'operations'
  /** Nothing got done, or too slowly. */
  | 'outage'
  /** Too little got done under load, or too slowly: charts show it, no event. */
  | 'load'
  /** A handler threw, or never returned. */
  | 'exception'
  /** Nothing went wrong: the faults of the run. */
  | 'faults';

export interface RunData {
  /** On the switch between several runs. */
  label: string;
  scenario: string;
  /** Text, because it may exceed what a number holds exactly. */
  seed: string;
  verdict: Verdict;
  /** How that answers what the scenario expects: "as expected"; may be empty. */
  expected: string;
  /** The broken check; empty when none was. */
  check: string;
  headline: string;
  /** The command that runs it again. */
  replay: string;
  opening: Opening;
  story: Story;
  /** Why the broken rule matters; may be empty. */
  reason: string;
  /** Of a handler that threw; may be empty. */
  stack: string;
  /** What the page leaves out, a sentence each. */
  notes: string[];
  figures: FiguresData;
  nodes: NodeData[];
  faults: FaultData[];
  leaders: LeaderData[];
  levels: LevelData[];
  load?: LoadData;
  checks: CheckData[];
  /** Facts by kind, the most frequent first: [name, count]. */
  coverage: [string, number][];
  /** When the phase with faults ended; later is recovery. */
  measured: number;
  end: number;
  /** How many events the run had. */
  events: number;
  /** What text tables point into. */
  names: string[];
  /** Every step that was kept: see `STEPS`. */
  steps: Packed;
  /** Every message that reached nobody: see `LOST`. */
  lost: Packed;
  /** Every operation of a client: see `OPERATIONS`. */
  operations: Packed;
  /** JSON of `Details`, deflated (zlib), in base64. */
  details: string;
}

/** How clients fared while there were faults. Times are 0 when nothing succeeded. */
export interface FiguresData {
  /** Operations that were due, and how many of them succeeded. */
  due: number;
  succeeded: number;
  /** Refused by the business; they are not among those that were due. */
  refused?: number;
  outages: number;
  longestOutage: number;
  /** Of the latency of those that succeeded. */
  median: number;
  p99: number;
  slowest: number;
  messages: number;
  /** Of the latency, where a run has workers or a warm-up; 0 otherwise. */
  mean?: number;
  /** So long, from the start, counts for none of them but the messages. */
  warmUp?: number;
  /** Requests executed twice. */
  twice?: number;
  writesLost?: number;
}

/** What was measured window by window, from the start until `measured`. */
export interface LoadData {
  /** The length of one. */
  window: number;
  /** Of the operations due in each, where they were only counted; empty otherwise. */
  traffic: TrafficData[];
  /** Of groups of servers with workers. */
  curves: CurveData[];
  /** Of each such server, one for each measure that has something to show. */
  maps: HeatData[];
  attempts?: AttemptsData;
  success?: SuccessData;
  /** What checks hold the latency to. */
  latencyLimits?: Label[];
  /** How business transactions ended; none for other services. */
  outcomes?: OutcomeData[];
}

export interface OutcomeData {
  key: 'completed' | 'refused' | 'compensated' | 'setAside' | 'unanswered';
  label: string;
  /** Of those due in each window of `success`. */
  counts: number[];
}

/** A text at a value of an axis. */
export interface Label {
  at: number;
  text: string;
}

/** The share of the operations due in each window that succeeded. Heights run from 0 to 100. */
export interface SuccessData {
  /** The length of one; not always that of the other windows. */
  window: number;
  due: number[];
  succeeded: number[];
  /** -1 where nothing was due. */
  heights: number[];
  /** Is the scale one of nines? */
  nines: boolean;
  ticks: Label[];
  /** What checks hold the availability to. */
  limits: Label[];
}

/** Requests a second that reached servers with workers, retries and hedges too. */
export interface AttemptsData {
  values: number[];
  /** Up to here a chart shows all but brief peaks. */
  height: number;
}

export type TrafficData = Pick<FiguresData, 'due' | 'succeeded' | 'median' | 'p99' | 'slowest'>;

export type LoadMeasure = 'queue length' | 'utilisation' | 'requests/s';

export interface CurveData {
  measure: LoadMeasure;
  /** "mean of servers" */
  whose: string;
  values: number[];
  /** The server that had far more than the mean, if there is one. */
  worst: ServerValues[];
}

export interface HeatData {
  measure: LoadMeasure;
  caption: string;
  /** Ascending from 0; a shade lies between two of them, and has the upper one. */
  bounds: number[];
  /** At most 100; of neighbours that share one, it has the name of the first. */
  rows: ServerValues[];
}

export interface ServerValues {
  name: string;
  values: number[];
  /** The windows in which it was down. */
  down?: number[];
}

export interface NodeData {
  /** What the scenario calls it, or else its id. */
  name: string;
  /** The id of a node that has a name, or the tier of another; may be empty. */
  note?: string;
  kind: 'server' | 'client' | 'administrator';
}

export interface Story {
  /** At most 20, in order of time; for a passing run none, and the faults take their place. */
  steps: StoryStep[];
  /** The events of the diagram, ascending; among them those of the steps. */
  events: number[];
  /** The lanes of the diagram from top to bottom; both sides of a partition stand together. */
  lanes: number[];
  /** What the labelled facts are about: "entry 15"; may be empty. */
  subject: string;
  /** The values that colours stand for: "term 1", "term 3". */
  values: string[];
  marks: Mark[];
  /** The contradiction in words: "term 1 ≠ term 3"; may be empty. */
  contradiction: string;
  bars: Bar[];
  /** When nothing got done. */
  gaps: Gap[];
}

export interface StoryStep {
  /** A sentence; names of nodes and `values` in it may be set off. */
  text: string;
  /** Its events, ascending; the first is where its number stands. May be empty. */
  events: number[];
  time: number;
  /** Is the violation seen in it? */
  culprit: boolean;
}

/** A fact about the subject, on the lane of its node. */
export interface Mark {
  event: number;
  node: number;
  /** A few characters. */
  label: string;
  /** Its place in `values`; -1 for none. */
  value: number;
  /** Does it contradict another one? */
  culprit: boolean;
  /** What happened, to be read after the name of the node: "committed entry 15 of term 1". */
  words: string;
}

/** An operation on the lane of its client. */
export interface Bar {
  node: number;
  from: number;
  to: number;
  /** "put k1 = a" */
  text: string;
  /** "ok", "absent", "unknown" */
  result: string;
  state: OperationState;
  culprit: boolean;
}

export type OperationState = 'ok' | 'failed' | 'unknown';

export interface Gap {
  from: number;
  to: number;
  text: string;
}

export interface FaultData {
  /** What the scenario calls its kind: "partition", "crash". */
  kind: string;
  /** "partition n1 n2 | n3 n4 n5" */
  label: string;
  nodes: number[];
  /** Of a partition: who could still reach whom. Empty otherwise. */
  sides: number[][];
  from: number;
  to: number;
  /** Of a `stop`: when each of its nodes exited, which worked until then. Empty otherwise. */
  exits?: number[];
  /** The event in which it began; 0 when none is known. */
  event: number;
  /** Does the story need it? */
  inStory: boolean;
  /** What it ended or destroyed, a sentence each: "n2 lost 3 writes that were not yet durable". */
  effects: string[];
  /** Why it did nothing; usually empty. */
  skipped: string;
  /** What it did to clients; none of a fault that did nothing. */
  impact?: ImpactData[];
}

/** `docs/reference/running.md` defines each figure. */
export interface ImpactData {
  served: number;
  lost: number;
  /** All outages together. */
  outage: number;
  detect: TimeData;
  recover: TimeData;
  /** Requests executed twice. */
  twice: number;
  writesLost: number;
  overlaps: boolean;
}

export interface TimeData {
  kind: 'untold' | 'no dip' | 'measured' | 'cut short' | 'unnoticed' | 'never';
  /** Since the beginning of the fault; of what did not come, for how long it was awaited. */
  after: number;
}

export interface LeaderData {
  node: number;
  term: number;
  from: number;
  to: number;
}

/** A number that nodes reported over time: locks held, transactions in doubt. */
export interface LevelData {
  name: string;
  /** [time, value] */
  changes: [number, number][];
}

export interface CheckData {
  name: string;
  verdict: Verdict;
  /** How often it judged something. */
  evaluations: number;
  /** What was found, measured, or missing; may be empty. */
  why: string;
  /** Why the rule matters; may be empty. */
  reason: string;
}

/** A table of numbers, packed: see `unpack`. */
export interface Packed {
  rows: number;
  data: string;
}

/** The columns of `steps`, in order of events. */
export const STEPS = {
  event: 'growing',
  time: 'growing',
  node: 'plain',
  /** A place in `KINDS`. */
  kind: 'plain',
  /** A place in `names`: the class of a message, the name of a timer, the key of a fault. */
  type: 'plain',
  /** How many events before this one its cause was; 0 for none. A message was sent in its cause. */
  cause: 'plain',
  /** The number of the message that arrived; 0 for none. Twice the same: it was duplicated. */
  message: 'plain',
} as const;

export const KINDS = [
  'start',
  'message',
  'timer',
  'sync',
  'sync failed',
  'operation',
  'fault',
  'fault ends',
] as const;

/** The columns of `lost`, in order of time. */
export const LOST = {
  /** The event that sent it. */
  event: 'plain',
  /** When it got lost. */
  time: 'growing',
  from: 'plain',
  to: 'plain',
  type: 'plain',
  /** A place in `names`: "lost", "cut", "down", … */
  why: 'plain',
  message: 'plain',
} as const;

/** The columns of `operations`, in order of beginning. */
export const OPERATIONS = {
  client: 'plain',
  /** When it began. */
  from: 'growing',
  /** How long it took. */
  took: 'plain',
  /** How long it waited for its client before. */
  waited: 'plain',
  /** Its class: 0 ok, 1 failed, 2 timed out, 3 refused, 4 never started, 5 cut off. */
  state: 'plain',
  /** A place in `names`: the kind of operation. */
  type: 'plain',
  /** The event in which its client began it, and the one in which it ended; 0 for none. */
  begins: 'plain',
  ends: 'plain',
} as const;

/** Texts, and what nodes believed. Of long runs they are kept around what matters. */
export interface Details {
  /** Facts in order: the event, the node, the kind (in `names`), the words. */
  facts: { event: number[]; node: number[]; type: number[]; words: string[] };
  /** What messages and operations said, by the event that handled them. */
  contents: { event: number[]; text: string[] };
  /**
   * What changed in a node's picture of itself up to and including an event. The state at an event
   * is all changes until then, in order. An empty `field` text means that the node is down: all its
   * fields are gone.
   */
  states: { event: number[]; node: number[]; field: number[]; value: string[] };
  /** Messages that something held back: the event that handled it, for how long, and what. */
  held: { event: number[]; time: number[]; why: string[] };
  /** What operations said and how they ended, by their place in `operations`. */
  operations: { place: number[]; text: string[]; result: string[] };
  /** The scenario with everything that counted, as YAML. */
  scenario: string;
}
