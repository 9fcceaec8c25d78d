import type { RunData } from './data.ts';

/** Returns whether charts describe a run better than its events do. */
export function isUnderLoad({ load, opening, hasSchedule }: RunData): boolean {
  if (hasSchedule) return false;
  return opening === 'load' || (load !== undefined && load.maps.length + load.traffic.length > 0);
}

/** Returns whether operations were lost, or slow after the start-up, or a subject had an outage. */
export function isImpaired({ figures, load, serviceLevels }: RunData): boolean {
  const { good = [], succeeded = [] } = load?.success ?? {};
  const started = good.findIndex((count, window) => count > 0 && count === succeeded[window]);
  return (
    figures.succeeded < figures.due ||
    good.some((count, window) => window > started && count < succeeded[window]) ||
    Boolean(serviceLevels?.lanes.length)
  );
}

/** Returns whether the client-side charts would show more than uniform success. */
export function hasOverview(data: RunData): boolean {
  if (data.hasSchedule) return false;
  const { success, outcomes = [] } = data.load ?? {};
  const limits = (success?.limits.length ?? 0) + (data.load?.latencyLimits?.length ?? 0);
  return (
    isUnderLoad(data) ||
    Boolean(data.measurements?.until) ||
    Boolean(data.measurements?.series.length) ||
    (success !== undefined &&
      data.figures.due > 0 &&
      (isImpaired(data) || limits > 0 || outcomes.length > 1))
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
