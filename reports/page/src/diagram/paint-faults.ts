import type { FaultData } from '../data.ts';
import type { DowntimeBox } from './boxes.ts';
import { causesDowntime } from './downtime.ts';
import type { Frame } from './frame.ts';
import type { Box, Occupancy } from './occupancy.ts';
import { pixelRange } from './paint-lanes.ts';
import { font, type Pen, write } from './pen.ts';
import { cutOf } from './sides.ts';

/** Draws faults behind the lanes: partitions as areas with a divider, other faults as bands. */
export function paintFaultAreas(
  pen: Pen,
  frame: Frame,
  faults: FaultData[],
  space: Occupancy,
): void {
  for (const fault of faults) {
    const [from, to] = pixelRange(frame, fault);
    if (to < from || fault.skipped || causesDowntime(fault)) continue;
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
  space: Occupancy,
): void {
  const { colours } = pen;
  const { fields, dividers } = cutOf(fault.sides, frame.lanes);
  const before = (place: number) => frame.lanes[0].across + (place - 0.5) * frame.gap;
  for (const field of fields) {
    pen.area([from, before(field.from)], [to, before(field.to + 1)], colours.cut);
  }
  for (const divider of dividers) {
    pen.line(
      [
        [from, before(divider)],
        [to, before(divider)],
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
  space: Occupancy,
): void {
  const lanes = frame.lanes.filter(
    (lane) => fault.nodes.length === 0 || lane.nodes.some((node) => fault.nodes.includes(node)),
  );
  if (fault.kind !== 'partition' && lanes.length > 1 && lanes.length === frame.lanes.length) {
    paintGlobalFault(pen, frame, fault, [from, to], space);
    return;
  }
  // Isolated nodes are shaded like the sides of a partition.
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

/** Draws a fault that affects all nodes, such as message loss, as a strip at the edge. */
function paintGlobalFault(
  pen: Pen,
  frame: Frame,
  fault: FaultData,
  [from, to]: [number, number],
  space: Occupancy,
): void {
  const edge = frame.lanes[0].across - frame.gap / 2;
  pen.area([from, edge], [to, edge + 5], pen.colours.leader);
  label(pen, fault, [from, to], edge + 5, edge + 24, space);
}

/** Draws crosses for crashes and kills, squares for graceful stops, and two bars for pauses. */
export function paintDowntimes(pen: Pen, downtimes: DowntimeBox[], space: Occupancy): void {
  const stroke = { colour: pen.colours.text, width: 2.5 };
  for (const { box } of downtimes) space.take(box);
  for (const { fault, losesMemory, place } of downtimes) {
    const [at, across] = place;
    if (fault.kind === 'stop') {
      pen.area([at - 4.5, across - 4.5], [at + 4.5, across + 4.5], pen.colours.text);
      continue;
    }
    if (losesMemory) {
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
  for (const { fault, box } of downtimes) {
    if (!labelled.has(fault)) labelDowntime(pen, fault, box, space);
    labelled.add(fault);
  }
}

/** Labels a downtime marker above or below its lane, wherever there is room. */
function labelDowntime(pen: Pen, fault: FaultData, { x, y, width }: Box, space: Occupancy): void {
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

/** Labels a fault in or near its corner; with only its kind if the full label does not fit. */
function label(
  pen: Pen,
  fault: FaultData,
  [from, to]: [number, number],
  top: number,
  bottom: number,
  space: Occupancy,
): void {
  const { canvas, colours, vertical } = pen;
  const [x, y] = pen.xy([from, top]);
  const [right, low] = pen.xy([to, bottom]);
  canvas.font = font(11);
  for (const text of [fault.label, fault.kind]) {
    const width = canvas.measureText(text).width + 4;
    if (width > Math.max(right - x, vertical ? 0 : 60)) continue;
    const box = space.takeFirst(
      [0, 0.25, 0.5, 0.75, 1].map((share) => ({
        x: x + 4 + (vertical ? 0 : share * Math.max(0, right - x - width - 8)),
        y: y + 2 + (vertical ? share * Math.max(0, low - y - 18) : 0),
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
