import type { Run } from '../run.ts';
import { after } from '../table.ts';

/** Up to this many events are drawn individually; more would be unreadable and slow. */
const MAX_INDIVIDUAL_EVENTS = 600;

/** The events in a time range, and the level of detail at which to draw them. */
export interface VisibleRows {
  /** The visible rows; `last` is exclusive. */
  first: number;
  last: number;
  /** Whether events are drawn individually instead of as a histogram. */
  single: boolean;
}

export function visibleRows(run: Run, from: number, to: number): VisibleRows {
  const first = after(run.steps.time, from - 1);
  const last = after(run.steps.time, to);
  return { first, last, single: last - first <= MAX_INDIVIDUAL_EVENTS };
}

/**
 * Counts the events of each lane per pixel column.
 *
 * @param laneOf the lane index of each node, or -1
 */
export function densities(
  run: Run,
  { first, last }: VisibleRows,
  laneOf: Int32Array,
  lanes: number,
  from: number,
  to: number,
  columns: number,
): Uint32Array[] {
  const counts = Array.from({ length: lanes }, () => new Uint32Array(columns));
  const { time, node } = run.steps;
  const scale = columns / (to - from || 1);
  for (let row = first; row < last; row++) {
    const lane = laneOf[node[row]];
    if (lane < 0) continue;
    counts[lane][Math.min(columns - 1, ((time[row] - from) * scale) | 0)]++;
  }
  return counts;
}
