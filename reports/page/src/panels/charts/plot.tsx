import 'uplot/dist/uPlot.min.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import type { Label } from '../../common-data.ts';
import { useAppearance } from '../../diagram/appearance.ts';
import { readColours } from '../../diagram/colours.ts';
import type { Run } from '../../run.ts';
import type { View } from '../../view.ts';
import type { Choose } from '../links.tsx';
import { moment } from '../words.ts';
import type { Chart, Found } from './chart.ts';
import { PlotArea } from './plot-area.ts';

/** The margins for the value labels and the time labels. */
export const LEFT_MARGIN = 58;
const BOTTOM_MARGIN = 24;
/** The right margin, which holds half of the last time label. */
export const RIGHT_MARGIN = 18;
/** Half a line of text, as a margin above and below the plot area. */
const EDGE = 7;
/** The possible tick intervals: 1, 2 or 5 times a power of ten, in microseconds. */
const STEPS = Array.from(
  { length: 36 },
  (_, index) => [1, 2, 5][index % 3] * 10 ** Math.floor(index / 3),
);
/** The cursor's readout covers this many pixels on each side. */
const REACH = 10;
/** A click waits this many milliseconds for a second one, because selecting may scroll the page. */
const DOUBLE_CLICK = 250;

interface Props {
  run: Run;
  chart: Chart;
  view: View;
  choose: Choose;
  width: number;
  /** Whether this is the last chart, which has the time labels. */
  last: boolean;
}

/** One chart with its title and a readout of the values under the pointer. */
export function Plot(props: Props) {
  const { run, chart, view, width, last } = props;
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const latest = useRef(props);
  latest.current = props;
  const [readout, describe] = useState('');
  const appearance = useAppearance();
  useLayoutEffect(() => {
    if (!container.current) return;
    const made = make(container.current, latest, describe);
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
        {chart.marks?.map(({ colour, symbol, text }) => (
          <span key={text}>
            <span style={{ color: colour }}>{symbol}</span> {text}
          </span>
        ))}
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
          <bdi>{readout}</bdi>
        </output>
      </figcaption>
      <div ref={container} />
    </figure>
  );
}

function make(
  container: HTMLElement,
  latest: { current: Props },
  describe: (readout: string) => void,
): uPlot {
  const { run, chart, view, width, last } = latest.current;
  const colours = readColours(container);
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
      height: chart.height + EDGE + (last ? BOTTOM_MARGIN : EDGE),
      padding: [EDGE, RIGHT_MARGIN, last ? 0 : EDGE, 0],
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
          size: last ? BOTTOM_MARGIN : 0,
          gap: 4,
          values: last ? seconds : () => [],
        },
        {
          ...axis,
          size: LEFT_MARGIN,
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
        drawClear: [(plot) => new PlotArea(plot).paint((area) => paintBackground(run, area))],
        draw: [
          (plot) =>
            new PlotArea(plot).paint((area) => {
              chart.paint(area);
              paintLimits(chart.limits ?? [], area);
              chosen(run, latest.current.view.event, area);
            }),
        ],
        setCursor: [
          (plot) => {
            const { left = -1, top = -1 } = plot.cursor;
            found = undefined;
            if (left < 0) {
              describe('');
              return;
            }
            const area = new PlotArea(plot);
            if (plot.over.matches(':hover')) {
              found = chart.find?.(area, left + area.left, top + area.top);
            }
            plot.over.style.cursor = found && found.event > 0 ? 'pointer' : 'crosshair';
            const time = plot.posToVal(left, 'x');
            const reach = (REACH * (area.to - area.from)) / area.width;
            describe(
              found?.text ??
                `${moment(time).slice(0, -3)} s: ${chart.describe(time, reach) || '–'}`,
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
    container,
  );
}

/** Draws the faults as bands, and lines where the warm-up ends and the recovery begins. */
function paintBackground({ data }: Run, area: PlotArea): void {
  for (const fault of data.faults) {
    if (fault.skipped === '') area.band(fault.from, fault.to, area.colours.cut);
  }
  const { warmUp } = data.figures;
  if (warmUp) area.band(warmUp, warmUp, area.colours.faint);
  if (data.measured < data.end) area.band(data.measured, data.measured, area.colours.faint);
}

/** Draws limits as dashed lines. The caption names them, so that no label covers the data. */
function paintLimits(limits: Label[], area: PlotArea): void {
  const { pen, colours } = area;
  const heights = limits.map(({ at }) => area.y(at));
  pen.strokeStyle = colours.alarm;
  pen.lineWidth = 1.25;
  pen.setLineDash([7, 4]);
  pen.beginPath();
  for (const y of heights) {
    pen.moveTo(area.left, y);
    pen.lineTo(area.left + area.width, y);
  }
  pen.stroke();
  pen.setLineDash([]);
}

function chosen(run: Run, event: number, area: PlotArea): void {
  const row = run.row(event);
  if (row < 0) return;
  const time = run.steps.time[row];
  area.band(time, time, area.colours.text);
}

/** Returns the powers of ten in a range. */
function powers(_: uPlot, __: number, from: number, to: number): number[] {
  const first = Math.ceil(Math.log10(from) - 1e-9);
  const last = Math.floor(Math.log10(to) + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, index) => 10 ** (first + index));
}

/** Formats times with enough decimals to distinguish them. */
function seconds(_: uPlot, splits: number[], __: number, ___: number, step: number): string[] {
  const digits = Math.max(0, 6 - Math.floor(Math.log10(step) + 1e-9));
  return splits.map((time) => `${(time / 1e6).toFixed(digits)} s`);
}
