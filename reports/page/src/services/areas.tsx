import { useMemo } from 'preact/hooks';
import type { EdgeData, ServiceData } from './data.ts';
import { peak, stepArea, type Windows } from './series.ts';

type Steps = [time: number, value: number][];

/** Draws step functions over the time axis, each in front of the previous; the keys are classes. */
function Areas({ series, end }: { series: Record<string, Steps>; end: number }) {
  const top = peak(Object.values(series).flatMap((steps) => steps.map(([, value]) => value))) || 1;
  // Browsers clamp large SVG coordinates, so the axes are scaled to a thousand units.
  const scaled = (steps: Steps): Steps =>
    steps.map(([time, value]) => [
      Math.round((1e4 * time) / end) / 10,
      Math.round((1e4 * value) / top) / 10,
    ]);
  return (
    <svg class="areas" viewBox="0 -1000 1000 1000" preserveAspectRatio="none" aria-hidden="true">
      {Object.entries(series).map(([name, steps]) => (
        <path key={name} class={name} d={stepArea(scaled(steps), 1000)} />
      ))}
    </svg>
  );
}

/** The attempts, calls and failed calls of an edge per second. */
export function CallAreas({ edge, windows }: { edge: EdgeData; windows: Windows }) {
  return useMemo(() => {
    const steps = (counts: number[]): Steps =>
      windows.rates(counts).map((rate, index) => [windows.from(index), rate]);
    const series = {
      attempts: steps(edge.attempts),
      calls: steps(edge.calls),
      failed: steps(edge.failed),
    };
    return <Areas series={series} end={windows.end} />;
  }, [edge, windows]);
}

/** The desired and the ready pods of a service. */
export function PodAreas({ service, end }: { service: ServiceData; end: number }) {
  return useMemo(() => {
    const desired: Steps = service.replicas.map(([time, , desired]) => [time, desired]);
    const ready: Steps = service.replicas.map(([time, ready]) => [time, ready]);
    return <Areas series={{ desired, ready }} end={end} />;
  }, [service, end]);
}

/** Returns the style that places an element over an interval of an axis from 0 to `end`. */
export function over(from: number, to: number, end: number) {
  const share = (time: number) => (100 * Math.min(time, end)) / (end || 1);
  return { left: `${share(from)}%`, width: `${share(to) - share(from)}%` };
}
