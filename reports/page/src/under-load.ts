import type { RunData } from './data.ts';

/** Returns whether charts describe a run better than its events do. */
export function isUnderLoad({ load, opening }: RunData): boolean {
  return opening === 'load' || (load !== undefined && load.maps.length + load.traffic.length > 0);
}

/** Returns whether the client-side charts would show more than uniform success. */
export function hasOverview(data: RunData): boolean {
  const { due, succeeded } = data.figures;
  const { success, outcomes = [] } = data.load ?? {};
  const limits = (success?.limits.length ?? 0) + (data.load?.latencyLimits?.length ?? 0);
  return (
    isUnderLoad(data) ||
    Boolean(data.measurements?.until) ||
    Boolean(data.measurements?.series.length) ||
    (success !== undefined && due > 0 && (succeeded < due || limits > 0 || outcomes.length > 1))
  );
}

/** Returns the end of the initial view, which omits most of a long recovery where charts matter most. */
export function initialEnd(data: RunData): number {
  // Without a history, charts have no values for the recovery phase.
  const recovery = data.operations.rows > 0 || data.measurements?.until ? data.measured / 2 : 0;
  return isUnderLoad(data) || data.measurements
    ? Math.min(data.end, data.measured + recovery)
    : data.end;
}
