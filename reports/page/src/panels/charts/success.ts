import type { SuccessData } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { percent } from '../../impact.ts';
import { count } from '../words.ts';
import { type Chart, STATUS_COLOURS } from './chart.ts';
import { Steps } from './steps.ts';

/** The height that a tick label needs, in pixels. */
const TICK = 12;

/** Charts the success rate, on the same scale as the availability chart. */
export function successChart(success: SuccessData, until: number): Chart {
  const { window, due, succeeded, nines, ticks, limits } = success;
  const steps = new Steps(window, until);
  const heights = success.heights.map((height) => (height < 0 ? Number.NaN : height));
  return {
    title: nines ? 'Success share, in nines' : 'Success share',
    height: 130,
    limits,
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
      const colour = colourOf(area.colours, STATUS_COLOURS[0]);
      area.pen.globalAlpha = 0.18;
      steps.area(area, heights, colour);
      area.pen.globalAlpha = 1;
      steps.line(area, heights, colour);
    },
    describe(time) {
      const [all = 0, good = 0] = [steps.at(due, time), steps.at(succeeded, time)];
      return all === 0 ? '' : `${percent(good, all)}, ${count(good)} of ${count(all)}`;
    },
  };
}
