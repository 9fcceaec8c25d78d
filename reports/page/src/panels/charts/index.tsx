import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useAppearance } from '../../diagram/appearance.ts';
import { useSize } from '../../diagram/size.ts';
import { measuredCharts, measuredOverview } from '../../measurements/charts.ts';
import { MeasuredPlot } from '../../measurements/plot.tsx';
import type { Run } from '../../run.ts';
import { outageCharts } from '../../service-levels/charts.ts';
import { serviceCharts } from '../../services/charts.ts';
import { hasOverview, isImpaired } from '../../under-load.ts';
import type { View } from '../../view.ts';
import type { Choose } from '../links.tsx';
import { moment } from '../words.ts';
import type { Chart } from './chart.ts';
import { gaugeChart } from './gauges.ts';
import { lanesChart } from './lanes.ts';
import { latencyChart } from './latency.ts';
import { outcomesChart } from './outcomes.ts';
import { Plot } from './plot.tsx';
import { withRecoveryNote } from './recovery-note.ts';
import { curveChart, heatChart } from './servers.ts';
import { statusChart } from './statuses.ts';
import { Steps } from './steps.ts';
import { successChart } from './success.ts';
import { goodputChart, quantilesChart } from './traffic.ts';

/** The printable width of A4 or Letter paper. */
const PAPER = 690;
/** The most lanes in a chart of outages, alerts or pods, and the most on the first screen. */
const MAX_LANES = 20;
const MAX_OVERVIEW_LANES = 3;

/** Returns all charts of a run, from top to bottom; empty if there is nothing to chart. */
export function chartsOf(run: Run): Chart[] {
  if (run.data.hasSchedule) return [];
  const { success, business, clients, curves, maps, lanes } = chartsByTopic(run);
  const levels = run.data.levels
    .filter(({ changes }) => changes.some(([, value]) => value !== 0))
    .map((level) => gaugeChart(level, run.data.end));
  return [
    ...success,
    ...outageCharts(run.data.serviceLevels, MAX_LANES),
    ...business,
    ...clients,
    ...measuredCharts(run.data),
    ...levels,
    ...curves,
    ...maps,
    ...serviceCharts(run.data, MAX_LANES),
    ...lanes,
  ];
}

/** Returns the charts that the first screen does not have, or only in part. */
export function chartsBesideOverview(run: Run): Chart[] {
  const all = chartsOf(run);
  if (!hasOverview(run.data)) return all;
  const first = overviewOf(run);
  return all.filter(
    (chart) => !first.some(({ title, height }) => title === chart.title && height === chart.height),
  );
}

/** Returns the few charts that best show what clients observed. */
export function overviewOf(run: Run): Chart[] {
  const { success, business, clients, maps, lanes } = chartsByTopic(run);
  // A constant success rate of 100 % is omitted, unless a check sets a limit on it.
  const share = success.filter((chart) => isImpaired(run.data) || chart.limits?.length);
  const outages = outageCharts(run.data.serviceLevels, MAX_OVERVIEW_LANES);
  const own = measuredOverview(run.data);
  // Operation rates give way to business outcomes, and to outages if the screen is full.
  const omitsRates = business.length > 0 || (outages.length > 0 && own.length > 0);
  return [
    ...share,
    ...outages,
    ...business,
    ...(omitsRates ? clients.slice(0, 1) : clients),
    ...own,
    ...maps.slice(0, 1).map(limitHeight),
    ...serviceCharts(run.data, MAX_OVERVIEW_LANES),
    ...lanes,
  ];
}

/** Limits a heat map to about a quarter of the first screen, which is mainly about clients. */
function limitHeight(map: Chart): Chart {
  return { ...map, height: Math.min(map.height, 100) };
}

function chartsByTopic(run: Run) {
  const { window = 1, traffic = [], curves = [], maps = [], attempts } = run.data.load ?? {};
  const { success, latencyLimits, outcomes = [] } = run.data.load ?? {};
  const steps = new Steps(window, run.data.measured);
  const lostWord = run.data.measurements?.lostOperations ?? 'lost';
  const counted =
    traffic.length > 0
      ? [
          quantilesChart(traffic, steps, latencyLimits),
          goodputChart(traffic, success?.good ?? [], steps, lostWord, attempts),
        ]
      : [];
  const lanes = lanesChart(run);
  const noted = (chart: Chart) => withRecoveryNote(chart, run.data.measured);
  return {
    success: success?.due.some((due) => due > 0)
      ? [successChart(success, run.data.measured, run.data.serviceLevels?.objective?.text)].map(
          noted,
        )
      : [],
    business:
      success && outcomes.length > 0
        ? [outcomesChart(outcomes, new Steps(success.window, run.data.measured))].map(noted)
        : [],
    clients: run.operations.rows > 0 ? [latencyChart(run), statusChart(run)] : counted.map(noted),
    curves: curves.map((curve) => noted(curveChart(curve, steps))),
    maps: maps.map((map) => noted(heatChart(map, steps))),
    lanes: lanes ? [lanes] : [],
  };
}

/** The charts section; all charts show the same time range. */
export function Charts({
  run,
  charts,
  view,
  choose,
}: {
  run: Run;
  charts: Chart[];
  view: View;
  choose: Choose;
}) {
  const container = useRef<HTMLElement>(null);
  const [room] = useSize(container);
  const { printing } = useAppearance();
  const width = printing ? PAPER : room;
  // Off-screen charts are not redrawn while the user pans or zooms elsewhere.
  const shown = useRef(view);
  if (useInView(container) || printing) shown.current = view;
  const drawn = shown.current;
  return useMemo(
    () =>
      charts.length === 0 && !run.data.measurements?.plots.length ? null : (
        <section ref={container} class="charts" aria-labelledby="charts">
          <h2 id="charts">{hasOverview(run.data) ? 'More charts' : 'Charts'}</h2>
          <Zoom end={run.data.end} view={drawn} />
          {width > 0 &&
            charts.map((chart, index) => (
              <Plot
                key={index}
                run={run}
                chart={chart}
                view={drawn}
                choose={choose}
                width={width}
                last={index === charts.length - 1}
              />
            ))}
          {width > 0 &&
            run.data.measurements?.plots.map((plot, index) => (
              <MeasuredPlot key={index} plot={plot} width={width} />
            ))}
        </section>
      ),
    [run, charts, drawn, choose, width],
  );
}

/** Returns whether an element is on or near the screen. */
function useInView(element: { current: HTMLElement | null }): boolean {
  const [seen, see] = useState(false);
  useEffect(() => {
    if (!element.current) return;
    const observer = new IntersectionObserver(
      (entries) => see(entries[entries.length - 1].isIntersecting),
      { rootMargin: '100px' },
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return seen;
}

/** Zoom buttons, for users who cannot drag with a mouse. */
export function Zoom({ end, view }: { end: number; view: View }) {
  const { from, to } = view;
  const whole = from <= 0 && to >= end;
  const scale = (factor: number) => () => {
    const half = ((to - from) * factor) / 2;
    const middle = Math.min(Math.max((from + to) / 2, half), Math.max(half, end - half));
    view.zoom(Math.max(0, middle - half), Math.min(end, middle + half));
  };
  return (
    <div class="stretch">
      <button type="button" aria-label="Show less time" onClick={scale(0.5)}>
        +
      </button>
      <button type="button" aria-label="Show more time" disabled={whole} onClick={scale(2)}>
        −
      </button>
      <button type="button" disabled={whole} onClick={() => view.zoom(0, end)}>
        Whole run
      </button>
      <span class={whole ? 'faint hint' : 'faint'}>
        {whole
          ? 'Drag over a chart to see a part of it'
          : `${moment(from).slice(0, -3)} – ${moment(to).slice(0, -3)} s`}
      </span>
    </div>
  );
}
