import type { CurveData, HeatData, LoadMeasure } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { short } from '../../time.ts';
import type { Chart } from './chart.ts';
import type { Steps } from './steps.ts';

/** The place of each in the palette of the page. */
const COLOURS: Record<LoadMeasure, number> = { 'queue length': 1, utilisation: 0, 'requests/s': 2 };
/** Pixels that the name of a row needs. */
const NAME = 14;
/** Of a server that is down; it stands out on a light and on a dark page. */
const DOWN = '#9a9a9a';

/** The load of a group, and that of the server which its mean hides. */
export function curveChart({ measure, whose, values, worst }: CurveData, steps: Steps): Chart {
  const most = Math.max(1, ...values, ...worst.flatMap((server) => server.values));
  return {
    title: capital(measure),
    height: 60,
    key: [
      { text: whose, colour: 'var(--leader)' },
      ...worst.map(({ name }) => ({ text: name, colour: `var(--value-${COLOURS[measure]})` })),
    ],
    range: () => [0, most * 1.08],
    label: (value) => print(measure, value),
    paint(sheet) {
      steps.area(sheet, values, sheet.colours.leader);
      for (const server of worst)
        steps.line(sheet, server.values, colourOf(sheet.colours, COLOURS[measure]));
    },
    tell: (time) =>
      [{ name: whose, values }, ...worst]
        .map((each) => `${each.name} ${print(measure, steps.at(each.values, time))}`)
        .join(' · '),
  };
}

/** Servers over time, the first at the top: the more load, the stronger the colour. */
export function heatChart({ measure, caption, bounds, rows }: HeatData, steps: Steps): Chart {
  const uppers = bounds.slice(1);
  const strength = (shade: number) => 0.04 + 0.96 * (shade / (uppers.length - 1)) ** 1.5;
  const strengths = rows.map((row) =>
    row.values.map((value) => strength(uppers.filter((upper) => upper < value).length)),
  );
  const down = rows.map((row) => row.values.map((_, place) => row.down?.includes(place) ?? false));
  const words = (row: number, time: number) =>
    `${rows[row].name} ${steps.at(down[row], time) ? 'down' : print(measure, steps.at(rows[row].values, time))}`;
  return {
    title: capital(caption),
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
    paint(sheet) {
      // Faults and grid lines would shine through and change the shades.
      sheet.band(sheet.from, sheet.to, sheet.colours.back);
      const colour = colourOf(sheet.colours, COLOURS[measure]);
      const high = sheet.height / rows.length;
      strengths.forEach((cells, row) => {
        // The same sum for both sides of an edge, or rounding leaves a seam between rows.
        const [top, bottom] = [row, row + 1].map((edge) => sheet.top + edge * high);
        cells.forEach((alpha, place) => {
          sheet.pen.fillStyle = down[row][place] ? DOWN : colour;
          sheet.pen.globalAlpha = down[row][place] ? 1 : alpha;
          steps.cell(sheet, place, top, bottom);
        });
      });
      sheet.pen.globalAlpha = 1;
    },
    tell(time) {
      const column = rows.map((row) => steps.at(row.values, time) ?? 0);
      const most = Math.max(...column);
      return most > 0 ? words(column.indexOf(most), time) : '';
    },
    find(sheet, x, y) {
      const row = Math.floor(((y - sheet.top) / sheet.height) * rows.length);
      const time = sheet.from + ((x - sheet.left) / sheet.width) * (sheet.to - sheet.from);
      return row in rows ? { text: words(row, time), event: 0 } : undefined;
    },
  };
}

function print(measure: LoadMeasure, value: number | undefined): string {
  if (value === undefined) return '–';
  return measure === 'utilisation' ? `${Math.round(100 * value)} %` : short(value);
}

function capital(text: string): string {
  return text[0].toUpperCase() + text.slice(1);
}
