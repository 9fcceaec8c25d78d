// The types that the data of several parts of the page share.

export type Verdict = 'pass' | 'violation' | 'undecided';

export type OperationState = 'ok' | 'failed' | 'unknown';

/** A label at a value of an axis. */
export interface Label {
  at: number;
  text: string;
}

/** A compressed table of numbers: see `unpack`. */
export interface Packed {
  rows: number;
  data: string;
}
