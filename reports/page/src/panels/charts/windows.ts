import type { Run } from '../../run.ts';
import { gradeNames, gradesOf } from './grades.ts';

/** The maximum number of windows in the visible range. */
const MAX_WINDOWS = 100;

/** The operations, counted by window and grade. */
export interface Windows {
  /** The window length: 1, 2 or 5 times a power of ten. */
  length: number;
  /** The start of the first window, which is a multiple of the length. */
  from: number;
  /** For each grade, the count per window. */
  counts: Int32Array[];
}

/** Counts the operations scheduled in a time range; a shorter range has shorter windows. */
export function windowsOf(run: Run, from: number, to: number, grades = gradesOf(run)): Windows {
  const length = round((to - from) / MAX_WINDOWS);
  const first = Math.floor(from / length);
  const count = Math.max(1, Math.ceil(to / length) - first);
  const counts = gradeNames(run).map(() => new Int32Array(count));
  const { rows, from: began, waited } = run.operations;
  for (let row = 0; row < rows; row++) {
    const window = Math.floor((began[row] - waited[row]) / length) - first;
    if (window >= 0 && window < count) counts[grades[row]][window]++;
  }
  return { length, from: first * length, counts };
}

/** Rounds up to 1, 2 or 5 times a power of ten. */
function round(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [1, 2, 5, 10].map((step) => step * power).find((step) => step >= value) ?? 1;
}
