import type { LeaderData } from '../data.ts';
import { colourOf } from './colours.ts';
import type { Frame } from './frame.ts';
import type { Pen } from './pen.ts';
import type { Strike } from './strikes.ts';

/** Thin lines, thick where a node leads, dotted where it is down. */
export function paintLanes(
  pen: Pen,
  frame: Frame,
  leaders: LeaderData[],
  rests: Strike[],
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
    const [from, to] = stretch(frame, leader);
    if (across === undefined || to <= from) continue;
    const value = values.indexOf(`term ${leader.term}`);
    const colour = value < 0 ? colours.leader : colourOf(colours, value);
    pen.area([from, across - 5], [to, across + 5], colour);
  }
  for (const rest of rests) {
    // A shared lane goes on while one of its nodes is down.
    const lane = frame.laneOf[rest.node];
    const across = lane?.nodes.length === 1 ? lane.across : undefined;
    const [from, to] = stretch(frame, rest);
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

/** From where to where something lasts, as far as it is seen. */
export function stretch(frame: Frame, span: { from: number; to: number }): [number, number] {
  const { scale, from, to, start, end } = frame;
  const place = (time: number) => (time <= from ? start : time >= to ? end : scale.at(time));
  return [place(span.from), place(span.to)];
}
