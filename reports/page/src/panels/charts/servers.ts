import type { CurveData, HeatData, LoadMeasure } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { short } from '../../time.ts';
import { sentence } from '../words.ts';
import type { Chart } from './chart.ts';
import type { Steps } from './steps.ts';

/** The palette index of each measure. */
const COLOURS: Record<LoadMeasure, number> = { 'queue length': 1, utilisation: 0, 'requests/s': 2 };
/** The height that a row's name needs, in pixels. */
const NAME = 14;
/** The colour of a server that is down; it is visible in both colour schemes. */
const DOWN = '#9a9a9a';

/** Charts the load of a group, and that of an outlier which the mean would hide. */
export function curveChart({ measure, whose, values, worst }: CurveData, steps: Steps): Chart {
  const most = Math.max(1, ...values, ...worst.flatMap((server) => server.values));
  return {
    title: sentence(measure),
    height: 60,
    key: [
      { text: whose, colour: 'var(--leader)' },
      ...worst.map(({ name }) => ({ text: name, colour: `var(--value-${COLOURS[measure]})` })),
    ],
    range: () => [0, most * 1.08],
    label: (value) => print(measure, value),
    paint(area) {
      steps.area(area, values, area.colours.leader);
      for (const server of worst)
        steps.line(area, server.values, colourOf(area.colours, COLOURS[measure]));
    },
    describe: (time) =>
      [{ name: whose, values }, ...worst]
        .map((each) => `${each.name} ${print(measure, steps.at(each.values, time))}`)
        .join(' · '),
  };
}

/** Draws a heat map of servers over time, the first at the top; stronger colour is more load. */
export function heatChart({ measure, caption, bounds, rows }: HeatData, steps: Steps): Chart {
  const uppers = bounds.slice(1);
  const strength = (shade: number) => 0.04 + 0.96 * (shade / (uppers.length - 1)) ** 1.5;
  const strengths = rows.map((row) =>
    row.values.map((value) => strength(uppers.filter((upper) => upper < value).length)),
  );
  const down = rows.map((row) => row.values.map((_, index) => row.down?.includes(index) ?? false));
  const words = (row: number, time: number) =>
    `${rows[row].name} ${steps.at(down[row], time) ? 'down' : print(measure, steps.at(rows[row].values, time))}`;
  return {
    title: sentence(caption),
    height: Math.min(200, rows.length * 18),
    key: [
      ...uppers.map((upper, shade) => ({
        text: `${shade === 0 ? 'up to ' : ''}${print(measure, upper)}`,
        colour: `color-mix(in srgb, var(--value-${COLOURS[measure]}) ${100 * strength(shade)}%, transparent)`,
      })),
      ...(down.flat().includes(true) ? [{ text: 'down', colour: DOWN }] : []),
    ],
    range: () => [0, rows.length],
    ticks(height) {
      const every = [1, 2, 5, 10, 20].find((step) => step * height >= NAME * rows.length) ?? 50;
      return [...rows.keys()]
        .filter((row) => row % every === 0)
        .map((row) => rows.length - row - 0.5);
    },
    label: (value) => rows[Math.floor(rows.length - value)]?.name ?? '',
    paint(area) {
      // Cover the faults and grid lines, which would show through and change the shades.
      area.band(area.from, area.to, area.colours.back);
      const colour = colourOf(area.colours, COLOURS[measure]);
      const high = area.height / rows.length;
      strengths.forEach((cells, row) => {
        // Adjacent rows compute their shared edge identically, or rounding would leave a seam.
        const [top, bottom] = [row, row + 1].map((edge) => area.top + edge * high);
        cells.forEach((alpha, index) => {
          area.pen.fillStyle = down[row][index] ? DOWN : colour;
          area.pen.globalAlpha = down[row][index] ? 1 : alpha;
          steps.cell(area, index, top, bottom);
        });
      });
      area.pen.globalAlpha = 1;
    },
    describe(time) {
      const column = rows.map((row) => steps.at(row.values, time) ?? 0);
      const most = Math.max(...column);
      return most > 0 ? words(column.indexOf(most), time) : '';
    },
    find(area, x, y) {
      const row = Math.floor(((y - area.top) / area.height) * rows.length);
      const time = area.from + ((x - area.left) / area.width) * (area.to - area.from);
      return row in rows ? { text: words(row, time), event: 0 } : undefined;
    },
  };
}

function print(measure: LoadMeasure, value: number | undefined): string {
  if (value === undefined) return '–';
  return measure === 'utilisation' ? `${Math.round(100 * value)} %` : short(value);
}
