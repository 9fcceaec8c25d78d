import type { Bar, FaultData, Mark } from '../data.ts';
import { tracksOf } from '../tracks.ts';
import type { Frame } from './frame.ts';
import { stretch } from './paint-lanes.ts';
import type { Place } from './pen.ts';
import type { Spot } from './scene.ts';
import { type Box, Space } from './space.ts';
import { CHIP_HEIGHT, EDGE, type Measure, markSize, spotSize } from './story-scale.ts';
import { strikesOf } from './strikes.ts';

/** A fact, and where it is drawn. */
export interface MarkBox {
  spot: Spot;
  mark: Mark;
  box: Box;
  /** With its label, or as a small square? */
  labelled: boolean;
}

/** An operation, and where its bar is drawn. */
export interface BarBox {
  bar: Bar;
  box: Box;
}

/** A crash or pause of a node, and where it is drawn. */
export interface StrikeBox {
  fault: FaultData;
  node: number;
  deadly: boolean;
  /** Its middle. */
  place: Place;
  box: Box;
}

/** How far a strike may be moved. */
const FARTHEST = 60;

export function markBoxes(
  frame: Frame,
  spots: Spot[],
  measure: Measure,
  labelled: (mark: Mark) => boolean,
): MarkBox[] {
  return spots.flatMap((spot) => {
    const lane = frame.laneOf[spot.node];
    const at = frame.scale.at(spot.time);
    if (!lane || at < frame.start || at > frame.end) return [];
    const size = spotSize(spot, measure, labelled);
    // What happened at the edge, like the end of a run, is not cut off.
    let along = Math.max(frame.start, Math.min(at - size / 2, frame.end - size - EDGE));
    return spot.marks.map((mark) => {
      const size = markSize(mark, measure, labelled);
      const middle: Place = [along + size / 2, lane.across];
      along += size;
      if (!labelled(mark)) {
        return { spot, mark, labelled: false, box: boxAround(middle, 8, 8, measure.upright) };
      }
      const text = measure.text(mark.label) + 10;
      const width = measure.upright ? Math.min(text, frame.gap - 3) : text;
      const box = boxAround(middle, width, CHIP_HEIGHT, measure.upright);
      return { spot, mark, labelled: true, box };
    });
  });
}

/** Operations that one client has open at once stand side by side in its lane. */
export function barBoxes(frame: Frame, bars: Bar[], upright: boolean): BarBox[] {
  return bars.flatMap((bar) => {
    const lane = frame.laneOf[bar.node];
    if (!lane || bar.to < frame.from || bar.from > frame.to) return [];
    const [from, to] = stretch(frame, bar);
    const length = Math.max(to - from, 4);
    const tracks = tracksOf(bars.filter((other) => other.node === bar.node));
    const thick = Math.min(24, Math.max(24, frame.gap - 4) / tracks.length);
    const edge =
      lane.across + (tracks.findIndex((track) => track.includes(bar)) - tracks.length / 2) * thick;
    const [x, y] = upright ? [edge, from] : [from, edge];
    const [width, height] = upright ? [thick, length] : [length, thick];
    return [{ bar, box: { x, y, width, height } }];
  });
}

/** A strike at the very moment of a fact stands after its label. */
export function strikeBoxes(
  frame: Frame,
  faults: FaultData[],
  marks: MarkBox[],
  upright: boolean,
): StrikeBox[] {
  // Large enough for any canvas: the edge of it is no obstacle.
  const space = new Space(1e5, 1e5);
  for (const { box } of marks) space.take(box);
  return faults.flatMap((fault) =>
    strikesOf([fault]).flatMap(({ node, from, deadly }) => {
      const lane = frame.laneOf[node];
      if (!lane || from < frame.from || from > frame.to) return [];
      const boxAt = (at: number) => boxAround([at, lane.across], 12, 12, upright);
      const start = frame.scale.at(from);
      let at = start;
      while (at < start + FARTHEST && !space.isFree(boxAt(at))) at += 2;
      // Beyond the label there may be the ring of a culprit.
      if (at > start) at += 8;
      const box = boxAt(at);
      space.take(box);
      return [{ fault, node, deadly, place: [at, lane.across] as Place, box }];
    }),
  );
}

function boxAround([along, across]: Place, width: number, height: number, upright: boolean): Box {
  const [x, y] = upright ? [across, along] : [along, across];
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The box with a margin on all sides. */
export function grown(box: Box, by: number): Box {
  return {
    x: box.x - by,
    y: box.y - by,
    width: box.width + 2 * by,
    height: box.height + 2 * by,
  };
}
