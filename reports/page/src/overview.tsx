import { useMemo, useRef } from 'preact/hooks';
import { StepNumbers } from './diagram/numbers.tsx';
import { useSize } from './diagram/size.ts';
import { operationOption } from './moments/find.ts';
import type { Chart } from './panels/charts/chart.ts';
import { overviewOf } from './panels/charts/index.tsx';
import { LEFT_MARGIN, Plot, RIGHT_MARGIN } from './panels/charts/plot.tsx';
import type { Run } from './run.ts';
import { initialEnd } from './under-load.ts';
import type { View } from './view.ts';

/** The pixels around each chart, and those for the step numbers and the time axis. */
const CHART_MARGIN = 40;
const OUTER_MARGIN = 54;

/** The charts on the first screen: client-side results and server queues. */
export function Overview({ run, view, fitted }: { run: Run; view: View; fitted: boolean }) {
  const container = useRef<HTMLDivElement>(null);
  const [width, height] = useSize(container);
  const room = fitted ? height : 0;
  const charts = useMemo(
    () => (room > 0 ? fit(overviewOf(run), room) : overviewOf(run)),
    [run, room],
  );
  const [start, end] = [LEFT_MARGIN, width - RIGHT_MARGIN];
  const last = Math.max(view.to, initialEnd(run.data));
  const places = run.data.story.steps.map(
    ({ time }) =>
      start + ((Math.min(time, last) - view.from) / (view.to - view.from)) * (end - start),
  );
  // A point of the latency chart stands for an operation.
  const choose = (event: number) => {
    const [operation] = run.operationsOf(event);
    const fault = run.data.moments?.find((each) => run.data.faults[each.fault]?.event === event);
    if (operation !== undefined) view.tell(operationOption(operation));
    else if (fault) view.tell(fault.option);
    else view.choose(event);
  };
  return (
    <div ref={container} class="overview">
      {width > 0 && (
        <StepNumbers run={run} view={view} vertical={false} places={places} range={[start, end]} />
      )}
      {width > 0 &&
        charts.map((chart, index) => (
          <Plot
            key={index}
            {...{ run, chart, view, width }}
            choose={choose}
            last={index === charts.length - 1}
          />
        ))}
    </div>
  );
}

function fit(charts: Chart[], room: number): Chart[] {
  const sum = (some: Chart[]) => some.reduce((all, chart) => all + chart.height, 0);
  const fixedHeight = sum(charts.filter((chart) => chart.fixedHeight));
  const factor = Math.max(
    0.5,
    (room - OUTER_MARGIN - charts.length * CHART_MARGIN - fixedHeight) /
      (sum(charts) - fixedHeight),
  );
  return charts.map((chart) =>
    chart.fixedHeight ? chart : { ...chart, height: Math.floor(chart.height * factor) },
  );
}
