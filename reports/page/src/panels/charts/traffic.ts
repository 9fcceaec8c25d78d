import type { AttemptsData, Label, TrafficData } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { duration, short } from '../../time.ts';
import { count } from '../words.ts';
import { type Chart, ENDING_COLOURS } from './chart.ts';
import { decades } from './latency.ts';
import type { Steps } from './steps.ts';

/** With their places in the palette; the slowest is grey. */
const QUANTILES = [
  ['slowest', -1],
  ['p99', 5],
  ['median', 0],
] as const;

/** How long operations took that were only counted. */
export function quantilesChart(traffic: TrafficData[], steps: Steps, limits: Label[] = []): Chart {
  const lines = QUANTILES.map(([name]) =>
    traffic.map((window) => (window.succeeded > 0 ? Math.max(1, window[name]) : Number.NaN)),
  );
  const all = lines.flat().filter((value) => value > 0);
  return {
    title: 'Latency',
    height: 130,
    logarithmic: true,
    key: QUANTILES.map(([text, place]) => ({
      text,
      colour: `var(--value-${place}, var(--faint))`,
    })),
    range: () => decades(Math.min(...all), Math.max(1, ...all), limits),
    limits,
    label: duration,
    paint(sheet) {
      for (const [place, line] of lines.entries())
        steps.line(sheet, line, colourOf(sheet.colours, QUANTILES[place][1]));
    },
    tell(time) {
      const window = steps.at(traffic, time);
      return window?.succeeded
        ? QUANTILES.map(([name]) => `${name} ${duration(window[name])}`).join(' · ')
        : '';
    },
  };
}

/** How many of them were due, how many of these succeeded, and how many attempts they became. */
export function goodputChart(
  traffic: TrafficData[],
  steps: Steps,
  attempts: AttemptsData = { values: [], height: 0 },
): Chart {
  const due = traffic.map((window, place) => steps.perSecond(window.due, place));
  const succeeded = traffic.map((window, place) => steps.perSecond(window.succeeded, place));
  return {
    title: 'Operations due a second',
    height: attempts.values.length > 0 ? 100 : 70,
    key: [
      ...['succeeded', 'did not'].map((text, place) => ({
        text,
        colour: `var(--value-${ENDING_COLOURS[place]})`,
      })),
      ...(attempts.values.length > 0
        ? [{ text: 'attempts at servers', colour: 'var(--faint)' }]
        : []),
    ],
    range: () => [0, Math.max(1, attempts.height, ...due) * 1.08],
    label: short,
    paint(sheet) {
      steps.area(sheet, due, colourOf(sheet.colours, ENDING_COLOURS[1]));
      steps.area(sheet, succeeded, colourOf(sheet.colours, ENDING_COLOURS[0]));
      steps.line(sheet, attempts.values, colourOf(sheet.colours, -1));
    },
    tell(time) {
      const window = steps.at(traffic, time);
      const rate = steps.at(attempts.values, time);
      const arrived = rate === undefined ? '' : ` · ${count(Math.round(rate))} attempts/s`;
      return window ? `${count(window.succeeded)} of ${count(window.due)} succeeded${arrived}` : '';
    },
  };
}
