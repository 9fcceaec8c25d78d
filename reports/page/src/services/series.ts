import { short } from '../time.ts';
import { type CallGraphData, INGRESS, type ServiceData } from './data.ts';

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
      some.reduce((sum, edge) => sum + edge.failed[index], 0),
    );
    if (peak(failed) > 0) return failed.indexOf(peak(failed));
  }
  return 0;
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
