import type { LeaderData } from '../data.ts';
import { colourOf } from './colours.ts';
import type { Downtime } from './downtime.ts';
import type { Frame } from './frame.ts';
import type { Pen } from './pen.ts';

/** Draws the lanes: thick while a node leads, and dotted while it is down. */
export function paintLanes(
  pen: Pen,
  frame: Frame,
  leaders: LeaderData[],
  downtimes: Downtime[],
  values: string[],
): void {
  const { colours } = pen;
  for (const lane of frame.lanes) {
    pen.line(
      [
        [frame.start, lane.across],
        [frame.end, lane.across],
      ],
      {
        colour: colours.faint,
        width: 1.5,
      },
    );
  }
  for (const leader of leaders) {
    const across = frame.laneOf[leader.node]?.across;
    const [from, to] = pixelRange(frame, leader);
    if (across === undefined || to <= from) continue;
    const value = values.indexOf(`term ${leader.term}`);
    const colour = value < 0 ? colours.leader : colourOf(colours, value);
    pen.area([from, across - 5], [to, across + 5], colour);
  }
  for (const downtime of downtimes) {
    // A shared lane is not interrupted when one of its nodes is down.
    const lane = frame.laneOf[downtime.node];
    const across = lane?.nodes.length === 1 ? lane.across : undefined;
    const [from, to] = pixelRange(frame, downtime);
    if (across === undefined || to <= from) continue;
    pen.area([from, across - 6], [to, across + 6], colours.back);
    pen.line(
      [
        [from, across],
        [to, across],
      ],
      { colour: colours.faint, width: 1.5, dash: [1, 5] },
    );
  }
}

/** Returns the pixel range of a time span, clamped to the visible range. */
export function pixelRange(frame: Frame, span: { from: number; to: number }): [number, number] {
  const { scale, from, to, start, end } = frame;
  const place = (time: number) => (time <= from ? start : time >= to ? end : scale.at(time));
  return [place(span.from), place(span.to)];
}
