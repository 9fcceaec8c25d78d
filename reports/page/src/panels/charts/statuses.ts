import type { Run } from '../../run.ts';
import { duration, short } from '../../time.ts';
import { count } from '../words.ts';
import type { Chart } from './chart.ts';
import { gradeColour, gradeNames, gradesOf } from './grades.ts';
import { type Windows, windowsOf } from './windows.ts';

/** Charts the rate of operations at their scheduled time, stacked by grade. */
export function statusChart(run: Run): Chart {
  const grades = gradesOf(run);
  let last: { from: number; to: number; windows: Windows } | undefined;
  const windows = (from: number, to: number) => {
    if (last?.from !== from || last.to !== to) {
      last = { from, to, windows: windowsOf(run, from, to, grades) };
    }
    return last.windows;
  };
  return {
    title: 'Scheduled operations per second',
    height: 90,
    range(from, to) {
      const { length, counts } = windows(from, to);
      const totals = counts[0].map((_, at) => counts.reduce((sum, each) => sum + each[at], 0));
      return [0, perSecond(Math.max(1, ...totals), length) * 1.08];
    },
    label: short,
    paint(area) {
      const { length, from, counts } = windows(area.from, area.to);
      for (let window = 0; window < counts[0].length; window++) {
        const start = from + window * length;
        let below = 0;
        counts.forEach((each, grade) => {
          if (each[window] === 0) return;
          const top = area.y(perSecond(below + each[window], length));
          const colour = gradeColour(area.colours, grade);
          area.box(
            start,
            start + length * 0.9,
            top,
            area.y(perSecond(below, length)) - top,
            colour,
          );
          below += each[window];
        });
      }
    },
    describe(time) {
      if (!last) return '';
      const { length, from, counts } = last.windows;
      const window = Math.floor((time - from) / length);
      const parts = gradeNames(run)
        .map((name, grade) => [counts[grade][window] ?? 0, name] as const)
        .filter(([times]) => times > 0)
        .map(([times, name]) => `${count(times)} ${name}`);
      return `${parts.join(' · ') || 'none'} in ${duration(length)}`;
    },
  };
}

function perSecond(operations: number, micros: number): number {
  return (operations * 1e6) / micros;
}
