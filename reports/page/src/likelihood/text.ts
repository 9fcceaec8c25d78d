import { clock } from '../time.ts';
import type { PointData } from './data.ts';

export function share({ failed, forks }: PointData): number {
  return failed / forks;
}

/** Formats a share with its interval, which is rounded outwards: "57 % (39–73)". */
export function shareText(point: PointData): string {
  const interval = `${Math.floor(100 * point.low)}–${Math.ceil(100 * point.high)}`;
  return `${Math.round(100 * share(point))}\u00a0% (${interval})`;
}

/** Formats a time as the rest of the page does. */
export function timeText(nanos: number): string {
  return `${clock(Math.floor(nanos / 1_000))}\u00a0s`;
}

export function place({ event, timeNanos }: PointData): string {
  return event === 0 ? 'at the start' : `at ${timeText(timeNanos)}, event ${event}`;
}
