import type { OperationState, Verdict } from '../common-data.ts';

/** The data of the page that `faultline check` writes. */
export interface HistoryPageData {
  format: 1;
  program: string;
  title: string;
  history: {
    file: string;
    /** The worst verdict of the reports. */
    verdict: Verdict;
    command: string;
    reports: ReportData[];
    notes: Note[];
  };
}

/** The result for one consistency model. */
export interface ReportData {
  model: string;
  verdict: Verdict;
  findings: FindingData[];
  notes: Note[];
}

export interface Note {
  label: string;
  text: string;
}

/** An example of an anomaly. The Java record `AnomalyView` documents the fields. */
export interface FindingData {
  title: string;
  frequency: string;
  summary: string;
  operations: Vertex[];
  edges: Edge[];
  conclusion: string;
  omission: string;
}

export interface Vertex {
  label: string;
  process: string;
  place: string;
  outcome: OperationState;
  steps: string[];
  /** Ranks in real-time order, from 0. */
  from: number;
  to: number;
}

export type Relation = 'ww' | 'wr' | 'rw' | 'process' | 'realtime' | 'path';

export interface Edge {
  /** Indexes into `operations`. */
  from: number;
  to: number;
  relation: Relation;
  detail: string;
  sentence: string;
}
