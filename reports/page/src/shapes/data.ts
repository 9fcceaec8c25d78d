import type { Packed } from '../common-data.ts';

/** The state that a system draws through its `StateView`. */
export interface ShapesData {
  all: ShapeData[];
  /** See `SHAPE_COLUMNS`. */
  changes: Packed;
}

export interface ShapeData {
  kind: 'log' | 'table' | 'steps';
  title: string;
  /** The columns of a table, the steps of a row, or the name of a log's epochs. */
  labels: string[];
  /** Fields of the nodes' states: shown beside a log, and as queues in a table. */
  fields: string[];
}

/** The columns of `changes`, in order of events. */
export const SHAPE_COLUMNS = {
  event: 'growing',
  shape: 'plain',
  /** An index into `SHAPE_CHANGES`. */
  change: 'plain',
  /** An index into `shapeTexts`; 0 for none. */
  subject: 'plain',
  node: 'plain',
  /** The log index, column or step, as the zigzag-encoded distance from the node's previous one. */
  position: 'plain',
  /** The epoch of an entry, or an index into `TONES`. */
  number: 'plain',
  /** An index into `shapeTexts`. */
  text: 'plain',
} as const;

export const SHAPE_CHANGES = ['entry', 'truncate', 'commit', 'snapshot', 'cell', 'clear'] as const;

export const TONES = ['neutral', 'pending', 'good', 'bad'] as const;
