import type { Label } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import type { Run } from '../../run.ts';
import { duration } from '../../time.ts';
import { ENDINGS, nodeName, operationText } from '../words.ts';
import { type Chart, ENDING_COLOURS } from './chart.ts';

/** Half the size of a mark. */
const HALF = 3;
/** The pointer finds marks that are so near. */
const NEAR = 14;

/** How long operations took, a mark for each at the moment it was due. */
export function latencyChart(run: Run): Chart {
  const { operations } = run;
  const { rows, state } = operations;
  const { measured, end } = run.data;
  const due = operations.from.map((from, row) => from - operations.waited[row]);
  // What took no time at all stands at the bottom of the axis.
  const took = operations.took.map((took, row) => Math.max(1, took + operations.waited[row]));
  const least = took.reduce((one, other) => Math.min(one, other), Infinity);
  const most = took.reduce((one, other) => Math.max(one, other), 1);
  const limits = run.data.load?.latencyLimits ?? [];
  const range = decades(least, most, limits);
  return {
    title: 'Latency',
    height: 170,
    // As in the summary: without the operations of the recovery.
    endings: ENDINGS.map((_, ending) =>
      state.reduce(
        (sum, each, row) => sum + +(each === ending && (due[row] < measured || measured === end)),
        0,
      ),
    ),
    logarithmic: true,
    limits,
    range: () => range,
    label: duration,
    paint(sheet) {
      // Many marks fall on the same pixel: one is enough.
      const width = Math.ceil(sheet.width) + 1;
      const seen = new Uint8Array(width * (Math.ceil(sheet.height) + 1) * ENDINGS.length);
      for (const ending of ENDINGS.keys()) {
        const { pen } = sheet;
        pen.fillStyle = colourOf(sheet.colours, ENDING_COLOURS[ending]);
        pen.strokeStyle = pen.fillStyle;
        pen.lineWidth = 1.5;
        pen.beginPath();
        for (let row = 0; row < rows; row++) {
          if (state[row] !== ending || due[row] < sheet.from || due[row] > sheet.to) continue;
          const x = sheet.x(due[row]);
          const y = sheet.y(took[row]);
          const place = Math.round(y - sheet.top) * width + Math.round(x - sheet.left);
          if (seen[place * ENDINGS.length + ending]++ === 0) MARKS[ending](pen, x, y);
        }
        pen.stroke();
      }
    },
    tell(time, reach) {
      const near = took.filter((_, row) => state[row] === 0 && Math.abs(due[row] - time) < reach);
      if (near.length === 0) return '';
      near.sort();
      return `median ${duration(near[near.length >> 1])} · slowest ${duration(near[near.length - 1])}`;
    },
    find(sheet, x, y) {
      let nearest = NEAR;
      let found = -1;
      for (let row = 0; row < rows; row++) {
        const aside = Math.abs(sheet.x(due[row]) - x);
        if (aside >= nearest) continue;
        const distance = Math.hypot(aside, sheet.y(took[row]) - y);
        if (distance < nearest) {
          nearest = distance;
          found = row;
        }
      }
      if (found < 0) return undefined;
      const text = operationText(run, found);
      return {
        text: `${nodeName(run, operations.client[found])} ${text.slice(0, 80)}: ${ENDINGS[state[found]]} after ${duration(took[found])}`,
        event: operations.ends[found] || operations.begins[found],
      };
    },
  };
}

/** The powers of ten around some latencies and their limits. */
export function decades(fastest: number, slowest: number, limits: Label[] = []): [number, number] {
  const values = limits.map(({ at }) => Math.max(1, at));
  const [least, most] = [Math.min(fastest, ...values), Math.max(slowest, ...values)];
  return [
    10 ** Math.floor(Math.log10(Math.min(least, most))),
    10 ** Math.ceil(Math.log10(most + 1)),
  ];
}

type Marker = (pen: CanvasRenderingContext2D, x: number, y: number) => void;

const dot: Marker = (pen, x, y) => pen.fillRect(x - 1.25, y - 1.25, 2.5, 2.5);

const cross: Marker = (pen, x, y) => {
  pen.moveTo(x - HALF, y - HALF);
  pen.lineTo(x + HALF, y + HALF);
  pen.moveTo(x - HALF, y + HALF);
  pen.lineTo(x + HALF, y - HALF);
};

const triangle: Marker = (pen, x, y) => {
  pen.moveTo(x, y - HALF);
  pen.lineTo(x + HALF, y + HALF);
  pen.lineTo(x - HALF, y + HALF);
  pen.closePath();
};

const dash: Marker = (pen, x, y) => {
  pen.moveTo(x - HALF, y);
  pen.lineTo(x + HALF, y);
};

/** One for each of the `ENDINGS`, so that success is told from the rest without colours. */
const MARKS = [dot, cross, triangle, dash, dash, triangle];
