import 'uplot/dist/uPlot.min.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import type { Label } from '../../data.ts';
import { useAppearance } from '../../diagram/appearance.ts';
import { readColours } from '../../diagram/colours.ts';
import type { Run } from '../../run.ts';
import type { View } from '../../view.ts';
import type { Choose } from '../links.tsx';
import { count, ENDINGS, moment } from '../words.ts';
import { type Chart, ENDING_COLOURS, type Found } from './chart.ts';
import { Sheet } from './sheet.ts';

/** Room for the values beside the axis, and for the times below. */
export const BESIDE = 58;
const BELOW = 24;
/** Room for half of the last time. */
export const AFTER = 18;
/** Half a line of text above and below the ground. */
const EDGE = 7;
/** From one time on the axis to the next: 1, 2 or 5 with zeros, in microseconds. */
const STEPS = Array.from(
  { length: 36 },
  (_, place) => [1, 2, 5][place % 3] * 10 ** Math.floor(place / 3),
);
/** A cursor tells about so many pixels to both sides. */
const REACH = 10;
/** Milliseconds in which a second click may follow: choosing an event can move the page away. */
const DOUBLE_CLICK = 250;

interface Props {
  run: Run;
  chart: Chart;
  view: View;
  choose: Choose;
  width: number;
  /** Are there times below? */
  last: boolean;
}

/** One chart with its title and what it shows under the pointer. */
export function Plot(props: Props) {
  const { run, chart, view, width, last } = props;
  const ground = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const latest = useRef(props);
  latest.current = props;
  const [told, tell] = useState('');
  const appearance = useAppearance();
  useLayoutEffect(() => {
    if (!ground.current) return;
    const made = make(ground.current, latest, tell);
    plot.current = made;
    return () => made.destroy();
  }, [run, chart, width, last, appearance]);
  useLayoutEffect(() => {
    plot.current?.setScale('x', { min: view.from, max: view.to });
  }, [view.from, view.to]);
  useLayoutEffect(() => {
    plot.current?.redraw(false);
  }, [view.event]);
  return (
    <figure class="chart">
      <figcaption>
        <b>{chart.title}</b>
        {chart.endings?.map((times, ending) =>
          times === 0 ? null : (
            <span key={ending} style={{ color: `var(--value-${ENDING_COLOURS[ending]})` }}>
              {`${'●✕▲––▲'[ending]} ${count(times)} ${ENDINGS[ending]}`}
            </span>
          ),
        )}
        {chart.limits?.map(({ text }) => (
          <span key={text} class="limit">
            {text}
          </span>
        ))}
        {chart.key?.map(({ colour, text }) => (
          <span key={text} class="swatch" style={{ '--swatch': colour }}>
            {text}
          </span>
        ))}
        <output>
          <bdi>{told}</bdi>
        </output>
      </figcaption>
      <div ref={ground} />
    </figure>
  );
}

function make(
  ground: HTMLElement,
  latest: { current: Props },
  tell: (told: string) => void,
): uPlot {
  const { run, chart, view, width, last } = latest.current;
  const colours = readColours(ground);
  const axis: uPlot.Axis = {
    stroke: colours.faint,
    font: '11px system-ui, sans-serif',
    grid: { stroke: colours.line, width: 1 },
    ticks: { show: false },
  };
  let found: Found | undefined;
  let clicked: ReturnType<typeof setTimeout> | undefined;
  return new uPlot(
    {
      width,
      height: chart.height + EDGE + (last ? BELOW : EDGE),
      padding: [EDGE, AFTER, last ? 0 : EDGE, 0],
      legend: { show: false },
      scales: {
        x: { time: false },
        y: {
          distr: chart.logarithmic ? 3 : 1,
          range: () => chart.range(latest.current.view.from, latest.current.view.to),
        },
      },
      series: [{}, { show: true, stroke: 'transparent', points: { show: false } }],
      axes: [
        {
          ...axis,
          incrs: STEPS,
          size: last ? BELOW : 0,
          gap: 4,
          values: last ? seconds : () => [],
        },
        {
          ...axis,
          size: BESIDE,
          splits: chart.logarithmic ? powers : chart.ticks?.(chart.height),
          space: chart.height < 100 ? 24 : 30,
          grid: { ...axis.grid, show: chart.label !== undefined },
          values: (_, splits) =>
            splits.map((value) => (value === null ? '' : (chart.label?.(value) ?? ''))),
        },
      ],
      cursor: {
        y: false,
        points: { show: false },
        drag: { x: true, y: false, setScale: false },
        sync: {
          key: 'run',
          filters: { pub: (type) => type !== 'mouseup' && type !== 'mousedown' },
        },
        bind: {
          dblclick: () => () => {
            clearTimeout(clicked);
            latest.current.view.zoom(0, run.data.end);
            return null;
          },
        },
      },
      hooks: {
        ready: [
          (plot) =>
            plot.over.addEventListener('click', () => {
              const event = found?.event ?? 0;
              clearTimeout(clicked);
              if (event > 0) clicked = setTimeout(() => latest.current.choose(event), DOUBLE_CLICK);
            }),
        ],
        drawClear: [(plot) => new Sheet(plot).paint((sheet) => backdrop(run, sheet))],
        draw: [
          (plot) =>
            new Sheet(plot).paint((sheet) => {
              chart.paint(sheet);
              paintLimits(chart.limits ?? [], sheet);
              chosen(run, latest.current.view.event, sheet);
            }),
        ],
        setCursor: [
          (plot) => {
            const { left = -1, top = -1 } = plot.cursor;
            found = undefined;
            if (left < 0) {
              tell('');
              return;
            }
            const sheet = new Sheet(plot);
            if (plot.over.matches(':hover')) {
              found = chart.find?.(sheet, left + sheet.left, top + sheet.top);
            }
            plot.over.style.cursor = found && found.event > 0 ? 'pointer' : 'crosshair';
            const time = plot.posToVal(left, 'x');
            const reach = (REACH * (sheet.to - sheet.from)) / sheet.width;
            tell(
              found?.text ?? `${moment(time).slice(0, -3)} s: ${chart.tell(time, reach) || '–'}`,
            );
          },
        ],
        setSelect: [
          (plot) => {
            const { left, width } = plot.select;
            if (width < 3) return;
            latest.current.view.zoom(plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x'));
            plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
          },
        ],
      },
    },
    [
      [view.from, view.to],
      [null, null],
    ],
    ground,
  );
}

/** Faults stand behind everything, and lines end the warm-up and begin the recovery. */
function backdrop({ data }: Run, sheet: Sheet): void {
  for (const fault of data.faults) {
    if (fault.skipped === '') sheet.band(fault.from, fault.to, sheet.colours.cut);
  }
  const { warmUp } = data.figures;
  if (warmUp) sheet.band(warmUp, warmUp, sheet.colours.faint);
  if (data.measured < data.end) sheet.band(data.measured, data.measured, sheet.colours.faint);
}

/** Dashed lines; the caption names them, where no label covers the data. */
function paintLimits(limits: Label[], sheet: Sheet): void {
  const { pen, colours } = sheet;
  const heights = limits.map(({ at }) => sheet.y(at));
  pen.strokeStyle = colours.alarm;
  pen.lineWidth = 1.25;
  pen.setLineDash([7, 4]);
  pen.beginPath();
  for (const y of heights) {
    pen.moveTo(sheet.left, y);
    pen.lineTo(sheet.left + sheet.width, y);
  }
  pen.stroke();
  pen.setLineDash([]);
}

function chosen(run: Run, event: number, sheet: Sheet): void {
  const row = run.row(event);
  if (row < 0) return;
  const time = run.steps.time[row];
  sheet.band(time, time, sheet.colours.text);
}

/** Each power of ten between two others. */
function powers(_: uPlot, __: number, from: number, to: number): number[] {
  const first = Math.ceil(Math.log10(from) - 1e-9);
  const last = Math.floor(Math.log10(to) + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, place) => 10 ** (first + place));
}

/** Times with as many digits as tell them apart. */
function seconds(_: uPlot, splits: number[], __: number, ___: number, step: number): string[] {
  const digits = Math.max(0, 6 - Math.floor(Math.log10(step) + 1e-9));
  return splits.map((time) => `${(time / 1e6).toFixed(digits)} s`);
}
