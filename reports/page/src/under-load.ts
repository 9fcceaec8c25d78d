import type { RunData } from './data.ts';

/** Do charts tell more of a run than its events? */
export function isUnderLoad({ load, opening }: RunData): boolean {
  return opening === 'load' || (load !== undefined && load.maps.length + load.traffic.length > 0);
}

/** Until when a run is shown at first: a recovery under load may be many times the rest. */
export function firstUntil(data: RunData): number {
  // Without a history, charts have no values for it.
  const recovery = data.operations.rows > 0 ? data.measured / 2 : 0;
  return isUnderLoad(data) ? Math.min(data.end, data.measured + recovery) : data.end;
}
