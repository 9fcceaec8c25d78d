import type { ReportData } from './anomalies/data.ts';
import type { Label, OperationState, Packed, Verdict } from './common-data.ts';
import type { LikelihoodData } from './likelihood/data.ts';
import type { OverviewData } from './many-runs/data.ts';
import type { MeasurementsData } from './measurements/data.ts';
import type { ImpactData, ServiceLevelData } from './service-levels/data.ts';
import type { CallGraphData } from './services/data.ts';
import type { ShapesData } from './shapes/data.ts';

/**
 * The page's data, as `ReportPage` writes it. Times are virtual microseconds since the start of the
 * run, nodes are indexes into `nodes`, and events are numbered as in traces and commands.
 */
export interface PageData {
  format: 1;
  /** Name and version of the program that wrote the page. */
  program: string;
  title: string;
  /** Present for a comparison, a sweep or a campaign. */
  overview?: OverviewData | null;
  /** One run; none for a sweep or a passing campaign; several when systems were compared or a campaign found several failures. */
  runs: RunData[];
}

/** The kind of story, which decides what the page shows first. */
export type Opening =
  /** Facts that contradict each other. */
  | 'facts'
  /** Operations that contradict each other, as bars in the clients' lanes. */
  | 'operations'
  /** The system made no progress, or was too slow. */
  | 'outage'
  /** Throughput or latency was poor under load; charts show this, not single events. */
  | 'load'
  /** A handler threw, or never returned. */
  | 'exception'
  /** There was no violation, or its cause is unknown; the run's faults are listed. */
  | 'faults'
  /** One moment of such a run. */
  | 'moment';

export interface ProblemsData {
  /** The clause that follows the verdict. */
  headline: string;
  details: string[];
  /** The sentence that introduces `yaml`. */
  instruction: string;
  /** The checks that would fail the run; empty if no gate applies. */
  yaml: string;
}

export interface DiagnosticData {
  severity: 'error' | 'warning' | 'note';
  id: string;
  text: string;
}

/** What the model of a real system covers. */
export interface ScopeData {
  system: string;
  modelled: string[];
  notModelled: string[];
}

export interface RunData {
  /** The run's name in the run selector. */
  label: string;
  scenario: string;
  /** A string, because a 64-bit seed does not fit into a JavaScript number. */
  seed: string;
  verdict: Verdict;
  /** How the verdict compares with the scenario's expectation: "as expected"; may be empty. */
  expected: string;
  /** Null unless something went wrong that no check covers. */
  problems?: ProblemsData | null;
  /** The most severe first, without those that `problems` has. */
  diagnostics?: DiagnosticData[];
  scope?: ScopeData | null;
  /** The name of the failed check; empty if none failed. */
  check: string;
  headline: string;
  /** What the scenario shows; may be empty. */
  about?: string;
  /** The command that replays the run. */
  replay: string;
  /** The command that explains it, to which a moment's option is added; may be empty. */
  explain?: string;
  opening: Opening;
  story: Story;
  /** The key moments of a run whose story has no steps, the most telling first. */
  moments?: MomentData[];
  shapes?: ShapesData;
  /** Null unless a history checker found the violation. */
  anomalies?: ReportData | null;
  /** Present if the failure was forked, by `likelihood` or by a campaign. */
  likelihood?: LikelihoodData;
  /** The command that runs the nearest passing run, if that was saved. */
  runPassing?: string | null;
  /** The command that analyses a campaign's failure as it was before shrinking. */
  forkAsFound?: string | null;
  /** Why the violated invariant matters; may be empty. */
  reason: string;
  /** The stack trace of a handler that threw; may be empty. */
  stack: string;
  /** Sentences that describe what the page omits. */
  notes: string[];
  /** Whether a schedule listed the steps, so that no figure over time means anything. */
  hasSchedule?: boolean;
  figures: FiguresData;
  summary?: SummaryData;
  /** Null without measured operations, and for a campaign's failure that they do not explain. */
  serviceLevels?: ServiceLevelData | null;
  nodes: NodeData[];
  faults: FaultData[];
  leaders: LeaderData[];
  levels: GaugeData[];
  load?: LoadData;
  /** The data of the views that only one family has. */
  families?: { callGraph?: CallGraphData };
  /** Present if the system has meters of its own. */
  measurements?: MeasurementsData | null;
  /** JSON of `NodeLogsData`, packed like `details`; null unless the nodes run programs. */
  nodeLogs?: string | null;
  checks: CheckData[];
  /** The count of each fact type, the most frequent first: [name, count]. */
  coverage: [string, number][];
  /** The end of the fault phase; the recovery phase follows. */
  measured: number;
  end: number;
  /** The number of events in the run. */
  events: number;
  /** The string table, which other tables refer to by index. */
  names: string[];
  /** Every step that was kept: see `STEPS`. */
  steps: Packed;
  /** Every lost message: see `LOST`. */
  lost: Packed;
  /** Every operation of a client: see `OPERATIONS`. */
  operations: Packed;
  /** The changes to the state that nodes expose: see `STATES`. */
  states: Packed;
  /** JSON of `Details`, deflated (zlib), in base64. */
  details: string;
}

/** The summary that the terminal prints; empty if the page omits the service levels. */
export interface SummaryData {
  /** The rows below the verdict. */
  text: string;
  /** The rows that the first screen repeats, such as the warm-up. */
  highlights: { name: string; text: string }[];
}

/** Counts of the operations that were scheduled in the fault phase, after warm-up and start-up. */
export interface FiguresData {
  due: number;
  succeeded: number;
  /** The length of the warm-up. */
  warmUp?: number;
  /** The end of the start-up, if that outlasts the warm-up. */
  startUp?: number;
}

/** Measurements per window, from the start until `measured`. */
export interface LoadData {
  /** The window length. */
  window: number;
  /** The operations scheduled in each window, for runs without a history; otherwise empty. */
  traffic: TrafficData[];
  /** The load of each group of servers that have workers. */
  curves: CurveData[];
  /** The load per server: one heat map for each measure that is worth showing. */
  maps: HeatData[];
  attempts?: AttemptsData;
  success?: SuccessData;
  /** The latency limits of the checks. */
  latencyLimits?: Label[];
  /** The outcomes of business transactions; empty for other services. */
  outcomes?: OutcomeData[];
}

export interface OutcomeData {
  key: 'completed' | 'refused' | 'compensated' | 'setAside' | 'unanswered';
  label: string;
  /** One count per window of `success`, by scheduled time. */
  counts: number[];
}

/** The success rate of the operations scheduled in each window. Heights range from 0 to 100. */
export interface SuccessData {
  /** The window length, which may differ from that of `LoadData`. */
  window: number;
  due: number[];
  succeeded: number[];
  /** The successes within the latency objective. */
  good: number[];
  /** -1 for a window without scheduled operations. */
  heights: number[];
  goodHeights: number[];
  /** Whether the scale is in nines. */
  nines: boolean;
  ticks: Label[];
  /** The availability limits of the checks. */
  limits: Label[];
}

/** Requests per second that reached servers with workers, including retries and hedges. */
export interface AttemptsData {
  values: number[];
  /** The axis maximum, which covers everything but brief peaks. */
  height: number;
}

/** The latencies cover only successes, and are 0 without any. */
export type TrafficData = Record<'due' | 'succeeded' | 'p50' | 'p99' | 'max', number>;

export type LoadMeasure = 'queue length' | 'utilisation' | 'requests/s';

export interface CurveData {
  measure: LoadMeasure;
  /** Which servers the curve covers: "mean of servers". */
  whose: string;
  values: number[];
  /** The server whose load was far above the mean, if there is one. */
  worst: ServerValues[];
}

export interface HeatData {
  measure: LoadMeasure;
  caption: string;
  /** Ascending from 0; a shade covers the range between two, including the upper one. */
  bounds: number[];
  /** At most 100; a row that several servers share has the name of the first. */
  rows: ServerValues[];
}

export interface ServerValues {
  name: string;
  values: number[];
  /** The windows in which it was down. */
  down?: number[];
}

export interface NodeData {
  /** The node's name in the scenario, or else its id. */
  name: string;
  /** The id of a named node, or the tier of an unnamed one; may be empty. */
  note?: string;
  kind: 'server' | 'client' | 'administrator';
}

export interface Story {
  /** At most 20, in time order; empty for a passing run, which lists its faults instead. */
  steps: StoryStep[];
  /** The events of the diagram, ascending, including those of the steps. */
  events: number[];
  /** The diagram's lanes from top to bottom; nodes on one side of a partition are adjacent. */
  lanes: number[];
  /** What the labelled facts are about: "entry 15"; may be empty. */
  subject: string;
  /** The values that colours stand for: "term 1", "term 3". */
  values: string[];
  marks: Mark[];
  /** The contradiction in words: "term 1 ≠ term 3"; may be empty. */
  contradiction: string;
  bars: Bar[];
  /** The intervals without progress. */
  gaps: Gap[];
  /** The faults that are relevant to it, as indexes. */
  faults: number[];
  /** The subjects of shapes that it follows, as indexes into `shapeTexts`. */
  subjects?: number[];
}

/** A part of a run with a story of its own. */
export interface MomentData {
  /** A noun: "fault", "election", "slowest success". */
  kind: string;
  title: string;
  time: number;
  /** The option of `explain` that selects it, which also identifies it: "--fault 2". */
  option: string;
  /** The index of its fault, or -1. */
  fault: number;
  /** Says what the story omits; may be empty. */
  note: string;
  story: Story;
}

export interface StoryStep {
  /** A short sentence; the page highlights node names and `values` in it. */
  text: string;
  /** The same with the fields of messages and states; empty if there are none. */
  details?: string;
  /** Its events, ascending; may be empty. The step's number is drawn at the first. */
  events: number[];
  time: number;
  /** Whether the violation shows in this step. */
  culprit: boolean;
}

/** A fact about the subject, on the lane of its node. */
export interface Mark {
  event: number;
  node: number;
  /** A short label of a few characters. */
  label: string;
  /** An index into `values`; -1 for none. */
  value: number;
  /** Whether it contradicts another fact. */
  culprit: boolean;
  /** Describes the fact, to follow the node's name: "committed entry 15 of term 1". */
  words: string;
}

/** An operation on the lane of its client. */
export interface Bar {
  node: number;
  from: number;
  to: number;
  /** Describes the operation: "put k1 = a". */
  text: string;
  /** Describes its result: "ok", "absent", "unknown". */
  result: string;
  state: OperationState;
  culprit: boolean;
}

export interface Gap {
  from: number;
  to: number;
  text: string;
}

export interface FaultData {
  /** The fault kind, as in the scenario: "partition", "crash". */
  kind: string;
  /** Describes the fault: "partition n1 n2 | n3 n4 n5". */
  label: string;
  nodes: number[];
  /** For a partition, the groups of nodes that could still reach each other; otherwise empty. */
  sides: number[][];
  from: number;
  to: number;
  /** For a `stop`, the time at which each node exited; otherwise empty. */
  exits?: number[];
  /** The event in which it began; 0 when none is known. */
  event: number;

  /** Sentences on what it destroyed: "n2 discarded 3 unsynced disk writes". */
  effects: string[];
  /** The reason why it was skipped; usually empty. */
  skipped: string;
  /** Its impact on clients; null for a skipped fault. */
  impact?: ImpactData | null;
}

export interface LeaderData {
  node: number;
  term: number;
  /** What it does, to follow its name: "leads term 3". */
  role: string;
  from: number;
  to: number;
}

/** A gauge that nodes reported over time, such as locks held or transactions in doubt. */
export interface GaugeData {
  name: string;
  /** [time, value] */
  changes: [number, number][];
}

export interface CheckData {
  name: string;
  verdict: Verdict;
  /** How many times the check was evaluated. */
  evaluations: number;
  /** What was found, measured, or missing; may be empty. */
  why: string;
  /** Why the invariant matters; may be empty. */
  reason: string;
}

/** The columns of `steps`, in order of events. */
export const STEPS = {
  event: 'growing',
  time: 'growing',
  node: 'plain',
  /** An index into `KINDS`. */
  kind: 'plain',
  /** An index into `names`: the message class, the timer name or the fault kind. */
  type: 'plain',
  /** The distance back to the causing event, such as the one that sent a message; 0 for none. */
  cause: 'plain',
  /** The number of the delivered message; 0 for none. A duplicate repeats the number. */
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
  /** The time at which it was lost. */
  time: 'growing',
  from: 'plain',
  to: 'plain',
  type: 'plain',
  /** An index into `names`: "lost", "cut", "down", … */
  why: 'plain',
  message: 'plain',
} as const;

/** The columns of `operations`, in invocation order. */
export const OPERATIONS = {
  client: 'plain',
  /** The invocation time. */
  from: 'growing',
  /** The time from invocation to completion. */
  took: 'plain',
  /** The time it was queued at its client before the invocation. */
  waited: 'plain',
  /** Its class: 0 ok, 1 failed, 2 timed out, 3 refused, 4 never started, 5 cut off. */
  state: 'plain',
  /** An index into `names`: the operation type. */
  type: 'plain',
  /** The event in which its client began it, and the one in which it ended; 0 for none. */
  begins: 'plain',
  ends: 'plain',
} as const;

/**
 * The columns of `states`, in order of events. Applying all rows up to an event in `steps`, or up
 * to the event before it, gives the state at that point. Other events have no known state.
 */
export const STATES = {
  event: 'growing',
  node: 'plain',
  /** An index into `names`. */
  field: 'plain',
  /** An index into `CHANGES`. */
  change: 'plain',
  /** An index into `stateTexts`, or the distance from the last number in this field of the node. */
  value: 'plain',
} as const;

/** `down` and `up` clear all fields of the node. */
export const CHANGES = ['down', 'up', 'not kept', 'text', 'increase', 'decrease'] as const;

/** Texts. For long runs, they are kept only around the important events. */
export interface Details {
  /** The ranges of events whose facts, contents and delays are kept: [first, last]. */
  events: [number, number][];
  /** The facts in order: event, node, type (an index into `names`) and description. */
  facts: { event: number[]; node: number[]; type: number[]; words: string[] };
  /** The contents of messages and operations, by the event that handled them. */
  contents: { event: number[]; text: string[] };
  /** The values in `states` that are not whole numbers. */
  stateTexts: string[];
  /** Delayed messages: the event that handled each, the delay, and the reason. */
  held: { event: number[]; time: number[]; why: string[] };
  /** The descriptions and results of operations, by their index in `operations`. */
  operations: { place: number[]; text: string[]; result: string[] };
  /** The subjects and the texts of cells in `shapes`. */
  shapeTexts?: string[];
  /** A story for each operation, if the run has few. */
  operationStories?: MomentData[];
  /** The effective scenario, as YAML. */
  scenario: string;
}
