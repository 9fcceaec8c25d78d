import { useMemo, useRef } from 'preact/hooks';
import { Numbers } from './diagram/numbers.tsx';
import { useSize } from './diagram/size.ts';
import type { Chart } from './panels/charts/chart.ts';
import { overviewOf } from './panels/charts/index.tsx';
import { AFTER, BESIDE, Plot } from './panels/charts/plot.tsx';
import type { Run } from './run.ts';
import { firstUntil } from './under-load.ts';
import type { View } from './view.ts';

/** Pixels around each chart, and for numbers above and times below all of them. */
const AROUND = 40;
const ENDS = 54;

/** What clients saw and where requests waited, on the first screen. */
export function Overview({ run, view, fitted }: { run: Run; view: View; fitted: boolean }) {
  const around = useRef<HTMLDivElement>(null);
  const [width, height] = useSize(around);
  const room = fitted ? height : 0;
  const charts = useMemo(
    () => (room > 0 ? fit(overviewOf(run), room) : overviewOf(run)),
    [run, room],
  );
  const [start, end] = [BESIDE, width - AFTER];
  const last = Math.max(view.to, firstUntil(run.data));
  const places = run.data.story.steps.map(
    ({ time }) =>
      start + ((Math.min(time, last) - view.from) / (view.to - view.from)) * (end - start),
  );
  return (
    <div ref={around} class="overview">
      {width > 0 && (
        <Numbers run={run} view={view} upright={false} places={places} range={[start, end]} />
      )}
      {width > 0 &&
        charts.map((chart, place) => (
          <Plot
            key={place}
            {...{ run, chart, view, width }}
            choose={view.choose}
            last={place === charts.length - 1}
          />
        ))}
    </div>
  );
}

function fit(charts: Chart[], room: number): Chart[] {
  const sum = (some: Chart[]) => some.reduce((all, chart) => all + chart.height, 0);
  const rigid = sum(charts.filter((chart) => chart.rigid));
  const factor = Math.max(
    0.5,
    (room - ENDS - charts.length * AROUND - rigid) / (sum(charts) - rigid),
  );
  return charts.map((chart) =>
    chart.rigid ? chart : { ...chart, height: Math.floor(chart.height * factor) },
  );
}
