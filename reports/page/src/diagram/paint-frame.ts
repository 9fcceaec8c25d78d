import type { RunData } from '../data.ts';
import type { Frame } from './frame.ts';
import { font, type Pen, write } from './pen.ts';
import { MARGINS } from './story-layout.ts';

/** The width for lane names, and the lane distance at which a note fits below a name. */
const NAME_ROOM = MARGINS.left - 13;
const TWO_LINES = 30;
const SMALLEST = 9;

/** Fits a name into a width: first with a smaller font, then by truncating it. */
function fitted(canvas: Pen['canvas'], name: string, room: number, largest: number) {
  canvas.font = font(largest, true);
  const width = (text: string) => canvas.measureText(text).width / largest;
  const size = Math.max(SMALLEST, Math.min(largest, Math.floor(room / width(name))));
  let text = name;
  for (let length = name.length - 1; length > 1 && width(text) * size > room; length--) {
    text = `${name.slice(0, length)}…`;
  }
  return { text, size };
}

/** Draws the name of each lane. */
export function paintNames({ canvas, colours, vertical }: Pen, data: RunData, frame: Frame): void {
  for (const { name, nodes, across } of frame.lanes) {
    const node = data.nodes[nodes[0]];
    const note = node.name === name ? (node.note ?? '') : '';
    if (vertical) {
      const { text, size } = fitted(canvas, name, frame.gap - 4, 13);
      write(canvas, text, across, 12, { colour: colours.text, size, bold: true, align: 'center' });
      continue;
    }
    const { text, size } = fitted(canvas, name, NAME_ROOM, 14);
    write(canvas, text, 10, across, { colour: colours.text, size, bold: true });
    if (note !== '' && frame.gap >= TWO_LINES) {
      const below = fitted(canvas, note, NAME_ROOM, 10);
      write(canvas, below.text, 10, across + 13, { colour: colours.faint, size: below.size });
    }
    if (node.kind === 'client' && node.name === name) {
      const after = 14 + canvas.measureText(name).width;
      write(canvas, 'client', after, across + 1, {
        colour: colours.faint,
        size: 11,
      });
    }
  }
}

/** Draws a line at the time that the state table shows. */
export function paintMoment(pen: Pen, frame: Frame, at: number): void {
  if (at < frame.start || at > frame.end) return;
  const first = frame.lanes[0]?.across ?? 0;
  const last = frame.lanes[frame.lanes.length - 1]?.across ?? 0;
  pen.line(
    [
      [at, first - frame.gap / 2],
      [at, last + frame.gap / 2],
    ],
    { colour: pen.colours.text, width: 1, dash: [2, 3] },
  );
}

/** Draws the ticks of a linear time axis as thin labelled lines. */
export function paintTicks(
  pen: Pen,
  frame: Frame,
  ticks: { time: number; text: string }[],
  edge: number,
): void {
  const { canvas, colours, vertical } = pen;
  for (const { time, text } of ticks) {
    const at = frame.scale.at(time);
    pen.line(
      [
        [at, vertical ? 40 : 30],
        [at, edge],
      ],
      { colour: colours.line },
    );
    const [x, y] = pen.xy([at, vertical ? 4 : edge + 9]);
    write(canvas, text, x, y, {
      colour: colours.faint,
      size: 11,
      align: vertical ? 'left' : 'center',
    });
  }
}
