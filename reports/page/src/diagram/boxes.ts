import type { Bar, FaultData, Mark } from '../data.ts';
import { tracksOf } from '../tracks.ts';
import { downtimesOf } from './downtime.ts';
import type { Frame } from './frame.ts';
import { type Box, Occupancy } from './occupancy.ts';
import { pixelRange } from './paint-lanes.ts';
import type { Place } from './pen.ts';
import type { LanePoint } from './scene.ts';
import { CHIP_HEIGHT, EDGE, type Measure, markSize, spotSize } from './story-scale.ts';

/** A fact, and where it is drawn. */
export interface MarkBox {
  spot: LanePoint;
  mark: Mark;
  box: Box;
  /** Whether it is drawn with its label instead of as a small square. */
  labelled: boolean;
}

/** An operation, and where its bar is drawn. */
export interface BarBox {
  bar: Bar;
  box: Box;
}

/** A crash or pause of a node, and where it is drawn. */
export interface DowntimeBox {
  fault: FaultData;
  node: number;
  losesMemory: boolean;
  /** Its centre. */
  place: Place;
  box: Box;
}

/** How far a downtime marker may be moved to avoid a label. */
const MAX_SHIFT = 60;

export function markBoxes(
  frame: Frame,
  spots: LanePoint[],
  measure: Measure,
  labelled: (mark: Mark) => boolean,
): MarkBox[] {
  return spots.flatMap((spot) => {
    const lane = frame.laneOf[spot.node];
    const at = frame.scale.at(spot.time);
    if (!lane || at < frame.start || at > frame.end) return [];
    const size = spotSize(spot, measure, labelled);
    // Markers at the edge, such as at the end of a run, are moved inside.
    let along = Math.max(frame.start, Math.min(at - size / 2, frame.end - size - EDGE));
    return spot.marks.map((mark) => {
      const size = markSize(mark, measure, labelled);
      const middle: Place = [along + size / 2, lane.across];
      along += size;
      if (!labelled(mark)) {
        return { spot, mark, labelled: false, box: boxAround(middle, 8, 8, measure.vertical) };
      }
      const text = measure.text(mark.label) + 10;
      const width = measure.vertical ? Math.min(text, frame.gap - 3) : text;
      const box = boxAround(middle, width, CHIP_HEIGHT, measure.vertical);
      return { spot, mark, labelled: true, box };
    });
  });
}

/** Lays out operation bars; a client's concurrent operations go side by side in its lane. */
export function barBoxes(frame: Frame, bars: Bar[], vertical: boolean): BarBox[] {
  return bars.flatMap((bar) => {
    const lane = frame.laneOf[bar.node];
    if (!lane || bar.to < frame.from || bar.from > frame.to) return [];
    const [from, to] = pixelRange(frame, bar);
    const length = Math.max(to - from, 4);
    const tracks = tracksOf(bars.filter((other) => other.node === bar.node));
    const thick = Math.min(24, Math.max(24, frame.gap - 4) / tracks.length);
    const edge =
      lane.across + (tracks.findIndex((track) => track.includes(bar)) - tracks.length / 2) * thick;
    const [x, y] = vertical ? [edge, from] : [from, edge];
    const [width, height] = vertical ? [thick, length] : [length, thick];
    return [{ bar, box: { x, y, width, height } }];
  });
}

/** Lays out downtime markers; one that coincides with a fact is moved past the fact's label. */
export function downtimeBoxes(
  frame: Frame,
  faults: FaultData[],
  marks: MarkBox[],
  vertical: boolean,
): DowntimeBox[] {
  // The area is larger than any canvas, so that the edge is never an obstacle.
  const space = new Occupancy(1e5, 1e5);
  for (const { box } of marks) space.take(box);
  return faults.flatMap((fault) =>
    downtimesOf([fault]).flatMap(({ node, from, losesMemory }) => {
      const lane = frame.laneOf[node];
      if (!lane || from < frame.from || from > frame.to) return [];
      const boxAt = (at: number) => boxAround([at, lane.across], 12, 12, vertical);
      const start = frame.scale.at(from);
      let at = start;
      while (at < start + MAX_SHIFT && !space.isFree(boxAt(at))) at += 2;
      // Leave room for the ring that may surround the label.
      if (at > start) at += 8;
      const box = boxAt(at);
      space.take(box);
      return [{ fault, node, losesMemory, place: [at, lane.across] as Place, box }];
    }),
  );
}

function boxAround([along, across]: Place, width: number, height: number, vertical: boolean): Box {
  const [x, y] = vertical ? [across, along] : [along, across];
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Returns the box, enlarged by a margin on all sides. */
export function grown(box: Box, by: number): Box {
  return {
    x: box.x - by,
    y: box.y - by,
    width: box.width + 2 * by,
    height: box.height + 2 * by,
  };
}
