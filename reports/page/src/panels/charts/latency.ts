import type { Label } from '../../common-data.ts';
import type { Run } from '../../run.ts';
import { duration } from '../../time.ts';
import { count, nodeName, operationText } from '../words.ts';
import type { Chart } from './chart.ts';
import { gradeColour, gradeCss, gradeNames, gradesOf } from './grades.ts';
import { unmeasured } from './lanes.ts';

/** Half the size of a marker, in pixels. */
const HALF = 3;
/** The hit radius of the pointer, in pixels. */
const NEAR = 14;

/** Plots the latency of each operation at its scheduled time. */
export function latencyChart(run: Run): Chart {
  const { operations } = run;
  const { rows, state } = operations;
  const { measured, end, figures } = run.data;
  const [grades, names] = [gradesOf(run), gradeNames(run)];
  const due = operations.from.map((from, row) => from - operations.waited[row]);
  // A latency of zero is drawn at the bottom of the logarithmic axis.
  const took = operations.took.map((took, row) => Math.max(1, took + operations.waited[row]));
  const least = took.reduce((one, other) => Math.min(one, other), Infinity);
  const most = took.reduce((one, other) => Math.max(one, other), 1);
  const limits = run.data.load?.latencyLimits ?? [];
  const range = decades(least, most, limits);
  // The counts exclude the warm-up and the recovery phase, as availability does, unless a grade
  // occurs only there.
  const before = unmeasured(figures);
  const inWarmUp = (row: number) => due[row] < before.to;
  const inRecovery = (row: number) => due[row] >= measured && measured < end;
  const legend = (grade: number) => {
    const among = (test: (row: number) => boolean) =>
      grades.reduce((sum, each, row) => sum + Number(each === grade && test(row)), 0);
    const counted = among((row) => !inWarmUp(row) && !inRecovery(row));
    if (counted > 0) return `${count(counted)} ${names[grade]}`;
    const [early, late] = [among(inWarmUp), among(inRecovery)];
    const phases = [early > 0 && before.text, late > 0 && 'recovery phase'].filter(Boolean);
    return `${count(early + late)} ${names[grade]} in the ${phases.join(' and ')}`;
  };
  return {
    title: 'Latency',
    height: 170,
    marks: [...names.keys()]
      .filter((grade) => grades.includes(grade))
      .map((grade) => ({ colour: gradeCss(grade), symbol: SYMBOLS[grade], text: legend(grade) })),
    logarithmic: true,
    limits,
    range: () => range,
    label: duration,
    paint(area) {
      // Draw only one of the markers that fall on the same pixel.
      const width = Math.ceil(area.width) + 1;
      const seen = new Uint8Array(width * (Math.ceil(area.height) + 1) * names.length);
      for (const grade of names.keys()) {
        const { pen } = area;
        pen.fillStyle = gradeColour(area.colours, grade);
        pen.strokeStyle = pen.fillStyle;
        pen.lineWidth = 1.5;
        pen.beginPath();
        for (let row = 0; row < rows; row++) {
          if (grades[row] !== grade || due[row] < area.from || due[row] > area.to) continue;
          const x = area.x(due[row]);
          const y = area.y(took[row]);
          const index = Math.round(y - area.top) * width + Math.round(x - area.left);
          if (seen[index * names.length + grade]++ === 0) MARKS[grade](pen, x, y);
        }
        pen.stroke();
      }
    },
    describe(time, reach) {
      const near = took.filter((_, row) => state[row] === 0 && Math.abs(due[row] - time) < reach);
      if (near.length === 0) return '';
      near.sort();
      return `p50 ${duration(near[near.length >> 1])} · max ${duration(near[near.length - 1])}`;
    },
    find(area, x, y) {
      let nearest = NEAR;
      let found = -1;
      for (let row = 0; row < rows; row++) {
        const aside = Math.abs(area.x(due[row]) - x);
        if (aside >= nearest) continue;
        const distance = Math.hypot(aside, area.y(took[row]) - y);
        if (distance < nearest) {
          nearest = distance;
          found = row;
        }
      }
      if (found < 0) return undefined;
      const text = operationText(run, found);
      return {
        text: `${nodeName(run, operations.client[found])} ${text.slice(0, 80)}: ${names[grades[found]]} after ${duration(took[found])}`,
        event: operations.ends[found] || operations.begins[found],
      };
    },
  };
}

/** Returns the powers of ten that enclose the latencies and the limits. */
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

/** A marker for each grade, so that failures stand out without colour. */
const MARKS = [dot, dot, cross, triangle, dash, dash, triangle];
const SYMBOLS = '●●✕▲––▲';
