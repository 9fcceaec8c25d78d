import type { Lane } from './frame.ts';

/** An inclusive range of lane indexes. */
export interface LaneRange {
  from: number;
  to: number;
}

/** The lane ranges that a partition isolates, and the lanes that have a divider before them. */
export interface Cut {
  fields: LaneRange[];
  dividers: number[];
}

/**
 * Treats the largest side as the main network, and all other sides as isolated from it. Of equal
 * sides it is the last, because a fault that isolates nodes lists them first.
 */
export function cutOf(sides: number[][], lanes: Lane[]): Cut {
  const largest = sides.reduce((a, b) => (b.length >= a.length ? b : a), []);
  const sideOf = lanes.map((lane) =>
    sides.findIndex((side) => lane.nodes.some((node) => side.includes(node))),
  );
  const dividers: number[] = [];
  lanes.forEach((_, place) => {
    const [above, here] = [sideOf[place - 1] ?? -1, sideOf[place]];
    if (above >= 0 && here >= 0 && above !== here) dividers.push(place);
  });
  return { fields: runsOf(sideOf.map((side) => side >= 0 && sides[side] !== largest)), dividers };
}

/** Returns the ranges of consecutive true values. */
export function runsOf(places: boolean[]): LaneRange[] {
  const runs: LaneRange[] = [];
  places.forEach((here, place) => {
    if (!here) return;
    const last = runs[runs.length - 1];
    if (last?.to === place - 1) {
      last.to = place;
    } else {
      runs.push({ from: place, to: place });
    }
  });
  return runs;
}
