import type { Label } from '../../common-data.ts';
import type { AttemptsData, TrafficData } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { duration, short } from '../../time.ts';
import { count } from '../words.ts';
import type { Chart } from './chart.ts';
import { GOOD, gradeColour, gradeCss, SLOW } from './grades.ts';
import { decades } from './latency.ts';
import type { Steps } from './steps.ts';

/** The quantiles with their palette indexes; -1 is grey. */
const QUANTILES = [
  ['max', -1],
  ['p99', 5],
  ['p50', 0],
] as const;

/** Charts latency quantiles per window, for runs without a history. */
export function quantilesChart(traffic: TrafficData[], steps: Steps, limits: Label[] = []): Chart {
  const lines = QUANTILES.map(([name]) =>
    traffic.map((window) => (window.succeeded > 0 ? Math.max(1, window[name]) : Number.NaN)),
  );
  const all = lines.flat().filter((value) => value > 0);
  return {
    title: 'Latency',
    height: 130,
    logarithmic: true,
    key: QUANTILES.map(([text, index]) => ({
      text,
      colour: `var(--value-${index}, var(--faint))`,
    })),
    range: () => decades(Math.min(...all), Math.max(1, ...all), limits),
    limits,
    label: duration,
    paint(area) {
      for (const [index, line] of lines.entries())
        steps.line(area, line, colourOf(area.colours, QUANTILES[index][1]));
    },
    describe(time) {
      const window = steps.at(traffic, time);
      return window?.succeeded
        ? QUANTILES.map(([name]) => `${name} ${duration(window[name])}`).join(' · ')
        : '';
    },
  };
}

/** The palette index of lost operations. */
const LOST = 1;

/** Charts the good, slow and lost operations, and the attempts that reached servers. */
export function goodputChart(
  traffic: TrafficData[],
  good: number[],
  steps: Steps,
  lostWord: string,
  attempts: AttemptsData = { values: [], height: 0 },
): Chart {
  const due = traffic.map((window, index) => steps.perSecond(window.due, index));
  const succeeded = traffic.map((window, index) => steps.perSecond(window.succeeded, index));
  const fast = good.map((each, index) => steps.perSecond(each, index));
  const hasSlow = good.some((each, index) => each < traffic[index].succeeded);
  return {
    title: 'Scheduled operations per second',
    height: attempts.values.length > 0 ? 100 : 70,
    key: [
      { text: hasSlow ? 'good' : 'succeeded', colour: gradeCss(GOOD) },
      ...(hasSlow ? [{ text: 'slow', colour: gradeCss(SLOW) }] : []),
      { text: lostWord, colour: `var(--value-${LOST})` },
      ...(attempts.values.length > 0
        ? [{ text: 'attempts at servers', colour: 'var(--faint)' }]
        : []),
    ],
    range: () => [0, Math.max(1, attempts.height, ...due) * 1.08],
    label: short,
    paint(area) {
      steps.area(area, due, colourOf(area.colours, LOST));
      steps.area(area, succeeded, gradeColour(area.colours, SLOW));
      steps.area(area, fast, gradeColour(area.colours, GOOD));
      steps.line(area, attempts.values, colourOf(area.colours, -1));
    },
    describe(time) {
      const window = steps.at(traffic, time);
      const rate = steps.at(attempts.values, time);
      const arrived = rate === undefined ? '' : ` · ${count(Math.round(rate))} attempts/s`;
      return window ? `${count(window.succeeded)} of ${count(window.due)} succeeded${arrived}` : '';
    },
  };
}
