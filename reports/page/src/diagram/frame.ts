import type { Scale } from './compress-time.ts';

/** A lane's position and the nodes that it shows. */
export interface Lane {
  name: string;
  nodes: number[];
  across: number;
}

/** The geometry of a diagram. */
export interface Frame {
  scale: Scale;
  /** The visible time range. */
  from: number;
  to: number;
  /** The pixel positions of `from` and `to`. */
  start: number;
  end: number;
  lanes: Lane[];
  /** The distance between adjacent lanes. */
  gap: number;
  /** The lane of each node, by node index; undefined for nodes that are not shown. */
  laneOf: (Lane | undefined)[];
}

export function frameOf(
  scale: Scale,
  [from, to]: [number, number],
  [start, end]: [number, number],
  [top, bottom]: [number, number],
  rows: { name: string; nodes: number[] }[],
): Frame {
  const gap = (bottom - top) / Math.max(1, rows.length);
  const lanes = rows.map((row, place) => ({ ...row, across: top + (place + 0.5) * gap }));
  const laneOf: Frame['laneOf'] = [];
  for (const lane of lanes) {
    for (const node of lane.nodes) laneOf[node] = lane;
  }
  return { scale, from, to, start, end, lanes, gap, laneOf };
}
