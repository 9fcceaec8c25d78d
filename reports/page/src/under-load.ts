import type { RunData } from './data.ts';

/** Do charts tell more of a run than its events? */
export function isUnderLoad({ load, opening }: RunData): boolean {
  return opening === 'load' || (load !== undefined && load.maps.length + load.traffic.length > 0);
}

/** Is there more to chart about clients than that all went well? */
export function hasOverview(data: RunData): boolean {
  const { due, succeeded } = data.figures;
  const { success, outcomes = [] } = data.load ?? {};
  const limits = (success?.limits.length ?? 0) + (data.load?.latencyLimits?.length ?? 0);
  return (
    isUnderLoad(data) ||
    (success !== undefined && due > 0 && (succeeded < due || limits > 0 || outcomes.length > 1))
  );
}

/** Until when a run is shown at first: a recovery under load may be many times the rest. */
export function firstUntil(data: RunData): number {
  // Without a history, charts have no values for it.
  const recovery = data.operations.rows > 0 ? data.measured / 2 : 0;
  return isUnderLoad(data) ? Math.min(data.end, data.measured + recovery) : data.end;
}
