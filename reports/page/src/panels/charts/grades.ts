import { type Colours, colourOf } from '../../diagram/colours.ts';
import type { Run } from '../../run.ts';
import { STATUSES } from '../words.ts';

/** The classes of operations in charts: the `STATUSES`, with slow successes apart from good ones. */
export const GOOD = 0;
export const SLOW = 1;

/** The palette index of each of the `STATUSES`. */
const PALETTE = [0, 1, 3, 2, 5, 4];

/** Returns the name of each grade; without a latency objective, every success is "ok". */
export function gradeNames({ data }: Run): string[] {
  return [data.serviceLevels?.objective ? 'good' : STATUSES[0], 'slow', ...STATUSES.slice(1)];
}

/** Returns the grade of each operation. */
export function gradesOf({ data, operations }: Run): Uint8Array {
  const objective = data.serviceLevels?.objective?.latency ?? Infinity;
  const { state, took, waited } = operations;
  return Uint8Array.from(state, (status, row) => {
    if (status > 0) return status + 1;
    return took[row] + waited[row] > objective ? SLOW : GOOD;
  });
}

export function gradeColour(colours: Colours, grade: number): string {
  return grade === SLOW ? colours.slow : colourOf(colours, PALETTE[Math.max(0, grade - 1)]);
}

/** Returns the same colour for CSS. */
export function gradeCss(grade: number): string {
  return grade === SLOW ? 'var(--slow)' : `var(--value-${PALETTE[Math.max(0, grade - 1)]})`;
}
