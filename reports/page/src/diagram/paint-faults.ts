import type { FaultData } from '../data.ts';
import type { StrikeBox } from './boxes.ts';
import type { Frame } from './frame.ts';
import { stretch } from './paint-lanes.ts';
import { font, type Pen, write } from './pen.ts';
import { cutOf } from './sides.ts';
import type { Box, Space } from './space.ts';
import { isStrike } from './strikes.ts';

/** What lies under the lanes: partitions as fields with a wall, other faults as bands. */
export function paintFaultFields(pen: Pen, frame: Frame, faults: FaultData[], space: Space): void {
  for (const fault of faults) {
    const [from, to] = stretch(frame, fault);
    if (to < from || fault.skipped || isStrike(fault)) continue;
    if (to === from && (from === frame.start || from === frame.end)) continue;
    if (fault.sides.length > 1) {
      paintCut(pen, frame, fault, [from, to], space);
    } else {
      paintBand(pen, frame, fault, [from, to], space);
    }
  }
}

function paintCut(
  pen: Pen,
  frame: Frame,
  fault: FaultData,
  [from, to]: [number, number],
  space: Space,
): void {
  const { colours } = pen;
  const { fields, walls } = cutOf(fault.sides, frame.lanes);
  const before = (place: number) => frame.lanes[0].across + (place - 0.5) * frame.gap;
  for (const field of fields) {
    pen.area([from, before(field.from)], [to, before(field.to + 1)], colours.cut);
  }
  for (const wall of walls) {
    pen.line(
      [
        [from, before(wall)],
        [to, before(wall)],
      ],
      { colour: colours.text, width: 2.5 },
    );
  }
  const top = fields[0]?.from ?? 0;
  label(pen, fault, [from, to], before(top), before(top + 1), space);
}

function paintBand(
  pen: Pen,
  frame: Frame,
  fault: FaultData,
  [from, to]: [number, number],
  space: Space,
): void {
  const lanes = frame.lanes.filter(
    (lane) => fault.nodes.length === 0 || lane.nodes.some((node) => fault.nodes.includes(node)),
  );
  if (fault.kind !== 'partition' && lanes.length > 1 && lanes.length === frame.lanes.length) {
    paintEverywhere(pen, frame, fault, [from, to], space);
    return;
  }
  // Who cannot be reached is in a field like that of a partition whose sides are known.
  const half = fault.kind === 'partition' ? frame.gap / 2 : Math.min(11, frame.gap * 0.35);
  for (const lane of lanes) {
    pen.area([from, lane.across - half], [to, lane.across + half], pen.colours.cut);
  }
  const first = lanes[0];
  if (first) {
    const top = fault.kind === 'partition' ? half : half + 15;
    label(pen, fault, [from, to], first.across - top, first.across + half, space);
  }
}

/** What concerns everybody, like the loss of some messages, is a strip at the edge. */
function paintEverywhere(
  pen: Pen,
  frame: Frame,
  fault: FaultData,
  [from, to]: [number, number],
  space: Space,
): void {
  const edge = frame.lanes[0].across - frame.gap / 2;
  pen.area([from, edge], [to, edge + 5], pen.colours.leader);
  label(pen, fault, [from, to], edge + 5, edge + 24, space);
}

/** On the lanes: crosses for crashes and kills, squares for orderly stops, two bars for pauses. */
export function paintStrikes(pen: Pen, strikes: StrikeBox[], space: Space): void {
  const stroke = { colour: pen.colours.text, width: 2.5 };
  for (const { box } of strikes) space.take(box);
  for (const { fault, deadly, place } of strikes) {
    const [at, across] = place;
    if (fault.kind === 'stop') {
      pen.area([at - 4.5, across - 4.5], [at + 4.5, across + 4.5], pen.colours.text);
      continue;
    }
    if (deadly) {
      pen.cross(place, 5, stroke);
      continue;
    }
    for (const bar of [at - 2.5, at + 2.5]) {
      pen.line(
        [
          [bar, across - 6],
          [bar, across + 6],
        ],
        stroke,
      );
    }
  }
  const labelled = new Set<FaultData>();
  for (const { fault, box } of strikes) {
    if (!labelled.has(fault)) nameStrike(pen, fault, box, space);
    labelled.add(fault);
  }
}

/** Above the lane or below it, wherever nothing is in the way. */
function nameStrike(pen: Pen, fault: FaultData, { x, y, width }: Box, space: Space): void {
  const { canvas, colours } = pen;
  canvas.font = font(11);
  for (const text of [fault.label, fault.kind]) {
    const wide = canvas.measureText(text).width + 4;
    const middle = x + (width - wide) / 2;
    const box = space.takeFirst(
      [-17, 15, -27, 25].flatMap((shift) =>
        [x + 5, middle, x + width - wide].map((left) => ({
          x: left,
          y: y + shift,
          width: wide,
          height: 14,
        })),
      ),
    );
    if (box) {
      write(canvas, text, box.x + 2, box.y + 7.5, { colour: colours.faint, size: 11 });
      return;
    }
  }
}

/** Writes what a fault is into its corner, or as near as there is room; its kind alone if need be. */
function label(
  pen: Pen,
  fault: FaultData,
  [from, to]: [number, number],
  top: number,
  bottom: number,
  space: Space,
): void {
  const { canvas, colours, upright } = pen;
  const [x, y] = pen.xy([from, top]);
  const [right, low] = pen.xy([to, bottom]);
  canvas.font = font(11);
  for (const text of [fault.label, fault.kind]) {
    const width = canvas.measureText(text).width + 4;
    if (width > Math.max(right - x, upright ? 0 : 60)) continue;
    const box = space.takeFirst(
      [0, 0.25, 0.5, 0.75, 1].map((share) => ({
        x: x + 4 + (upright ? 0 : share * Math.max(0, right - x - width - 8)),
        y: y + 2 + (upright ? share * Math.max(0, low - y - 18) : 0),
        width,
        height: 14,
      })),
    );
    if (box) {
      write(canvas, text, box.x, box.y + 7.5, { colour: colours.faint, size: 11 });
      return;
    }
  }
}
