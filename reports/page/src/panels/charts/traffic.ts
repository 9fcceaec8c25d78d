import type { AttemptsData, Label, TrafficData } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { duration, short } from '../../time.ts';
import { count } from '../words.ts';
import { type Chart, STATUS_COLOURS } from './chart.ts';
import { decades } from './latency.ts';
import type { Steps } from './steps.ts';

/** The quantiles with their palette indexes; -1 is grey. */
const QUANTILES = [
  ['slowest', -1],
  ['p99', 5],
  ['median', 0],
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

/** Charts the scheduled and successful operations, and the attempts that reached servers. */
export function goodputChart(
  traffic: TrafficData[],
  steps: Steps,
  attempts: AttemptsData = { values: [], height: 0 },
): Chart {
  const due = traffic.map((window, index) => steps.perSecond(window.due, index));
  const succeeded = traffic.map((window, index) => steps.perSecond(window.succeeded, index));
  return {
    title: 'Scheduled operations per second',
    height: attempts.values.length > 0 ? 100 : 70,
    key: [
      ...['succeeded', 'did not'].map((text, index) => ({
        text,
        colour: `var(--value-${STATUS_COLOURS[index]})`,
      })),
      ...(attempts.values.length > 0
        ? [{ text: 'attempts at servers', colour: 'var(--faint)' }]
        : []),
    ],
    range: () => [0, Math.max(1, attempts.height, ...due) * 1.08],
    label: short,
    paint(area) {
      steps.area(area, due, colourOf(area.colours, STATUS_COLOURS[1]));
      steps.area(area, succeeded, colourOf(area.colours, STATUS_COLOURS[0]));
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
