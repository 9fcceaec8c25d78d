import { short } from '../time.ts';
import { type CallGraphData, type EdgeData, INGRESS, type ServiceData } from './data.ts';

/** The windows of the edges' series. The last one is shorter if the series end within it. */
export class Windows {
  readonly count: number;

  constructor(
    readonly length: number,
    readonly end: number,
  ) {
    this.count = Math.max(1, Math.ceil(end / length));
  }

  from(index: number): number {
    return index * this.length;
  }

  to(index: number): number {
    return Math.min(this.end, (index + 1) * this.length);
  }

  at(time: number): number {
    return Math.max(0, Math.min(this.count - 1, Math.floor(time / this.length)));
  }

  /** Converts the count of one window to a rate per second. */
  rate(counts: number[], index: number): number {
    return counts[index] ? (counts[index] * 1e6) / (this.to(index) - this.from(index)) : 0;
  }

  rates(counts: number[]): number[] {
    return counts.map((_, index) => this.rate(counts, index));
  }
}

/** With fewer calls in a window, an edge's rate and share of failures are mostly noise. */
const MIN_CALLS = 10;
const MIN_WINDOWS = 10;

/** Merges the windows of a run under light load, until the median edge has enough calls in each. */
export function coarsened(graph: CallGraphData): CallGraphData {
  const count = graph.edges[0]?.calls.length ?? 0;
  const means = graph.edges
    .map((edge) => sum(edge.calls) / count)
    .filter((mean) => mean > 0)
    .sort((a, b) => a - b);
  const median = means[means.length >> 1] ?? MIN_CALLS;
  const possible = [1, 2, 5, 10].filter((factor) => factor === 1 || count / factor >= MIN_WINDOWS);
  const factor = possible.find((each) => each * median >= MIN_CALLS) ?? peak(possible);
  const merged = (counts: number[]) =>
    Array.from({ length: Math.ceil(count / factor) }, (_, index) =>
      sum(counts.slice(index * factor, (index + 1) * factor)),
    );
  return {
    ...graph,
    window: graph.window * factor,
    edges: graph.edges.map((edge) => ({
      ...edge,
      calls: merged(edge.calls),
      failed: merged(edge.failed),
      attempts: merged(edge.attempts),
    })),
  };
}

function sum(values: number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Formats the share of failed calls, so that neither 0 % nor 100 % results from rounding. */
export function failedShare(failed: number, calls: number): string {
  const share = (100 * failed) / calls;
  if (failed > 0 && share < 0.1) return '< 0.1 %';
  return `${short(failed < calls ? Math.min(99.9, Number(share.toFixed(1))) : 100)} %`;
}

export function peak(values: number[]): number {
  return values.reduce((most, value) => Math.max(most, value), 0);
}

/** Returns the first window with the most failed requests, or else with the most failed calls. */
export function worstWindow({ edges }: CallGraphData): number {
  for (const some of [edges.filter((edge) => edge.from === INGRESS), edges]) {
    const failed = (some[0]?.failed ?? []).map((_, index) =>
      sum(some.map((edge) => edge.failed[index])),
    );
    if (peak(failed) > 0) return failed.indexOf(peak(failed));
  }
  return 0;
}

/** Returns the first edge with the most failed calls in a window; one of the ingress if it has any. */
export function worstEdge({ edges }: CallGraphData, at: number): EdgeData | undefined {
  const failing = edges.filter((edge) => edge.failed[at] > 0);
  const entries = failing.filter((edge) => edge.from === INGRESS);
  const some = entries.length > 0 ? entries : failing;
  return some.sort((a, b) => b.failed[at] - a.failed[at])[0] ?? edges[0];
}

/** Returns whether a service had the same pods, all of them ready, throughout the run. */
export function isSteady({ replicas }: ServiceData): boolean {
  return replicas.every(([, ready, desired]) => ready === desired && ready === replicas[0][1]);
}

/** Returns a service's pods at the moment of an interval at which the fewest were ready. */
export function fewestReady({ replicas }: ServiceData, from: number, to: number) {
  const during = replicas.filter(
    ([time], index) => time < to && (replicas[index + 1]?.[0] ?? Infinity) > from,
  );
  const [, ready, desired] = during.sort((a, b) => a[1] - b[1])[0] ?? [0, 0, 0];
  return { ready, desired };
}

/** Returns the SVG path of the area under a step function, with y pointing down from 0. */
export function stepArea(steps: [x: number, y: number][], end: number): string {
  return `M${steps[0]?.[0] ?? 0} 0${steps.map(([x, y]) => `H${x}V${-y}`).join('')}H${end}V0Z`;
}
