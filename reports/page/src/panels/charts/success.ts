import type { SuccessData } from '../../data.ts';
import { count } from '../words.ts';
import type { Chart } from './chart.ts';
import { GOOD, gradeColour, gradeCss, SLOW } from './grades.ts';
import { Steps } from './steps.ts';

/** The height that a tick label needs, in pixels. */
const TICK = 12;

/** Charts the success rate on the same scale as the availability chart, and its slow part. */
export function successChart(success: SuccessData, until: number, objective?: string): Chart {
  const { window, due, succeeded, good, nines, ticks, limits } = success;
  const steps = new Steps(window, until);
  const [heights, goodHeights] = [success.heights, success.goodHeights].map((all) =>
    all.map((height) => (height < 0 ? Number.NaN : height)),
  );
  const hasSlow = good.some((each, index) => each < succeeded[index]);
  return {
    title: nines ? 'Success share, in nines' : 'Success share',
    height: 130,
    limits,
    key: hasSlow
      ? [
          { text: 'good', colour: `color-mix(in srgb, ${gradeCss(GOOD)} 18%, transparent)` },
          { text: `slow (over ${objective})`, colour: gradeCss(SLOW) },
        ]
      : [],
    range: () => [0, 103],
    ticks(height) {
      let free = Infinity;
      return [...ticks]
        .reverse()
        .map(({ at }) => at)
        .filter((at) => {
          if (at > free) return false;
          free = at - (100 * TICK) / height;
          return true;
        })
        .reverse();
    },
    label: (value) => ticks.find(({ at }) => at === value)?.text ?? '',
    paint(area) {
      const colour = gradeColour(area.colours, GOOD);
      area.pen.globalAlpha = 0.18;
      steps.area(area, goodHeights, colour);
      area.pen.globalAlpha = 0.75;
      steps.area(area, heights, gradeColour(area.colours, SLOW), goodHeights);
      area.pen.globalAlpha = 1;
      steps.line(area, heights, colour);
    },
    describe(time) {
      const [all = 0, ok = 0, fast = 0] = [due, succeeded, good].map((each) =>
        steps.at(each, time),
      );
      const slow = ok > fast ? `, ${count(ok - fast)} of them slow` : '';
      return all === 0 ? '' : `${percent(ok, all)}, ${count(ok)} of ${count(all)}${slow}`;
    },
  };
}

/** Formats a fraction as a percentage, rounded down. */
function percent(part: number, whole: number): string {
  return `${Math.floor((10_000 * part) / whole) / 100} %`;
}
