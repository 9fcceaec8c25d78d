import type { RunData } from '../data.ts';
import type { Frame } from './frame.ts';
import type { Occupancy } from './occupancy.ts';
import { pixelRange } from './paint-lanes.ts';
import { font, type Pen, write } from './pen.ts';
import { runsOf } from './sides.ts';

/** Shades the intervals without progress on the client lanes, or on all if there are none. */
export function paintGaps(
  pen: Pen,
  frame: Frame,
  { nodes, story }: RunData,
  space: Occupancy,
): void {
  const { colours } = pen;
  const waits = frame.lanes.map((lane) => nodes[lane.nodes[0]].kind === 'client');
  const fields = runsOf(waits.includes(true) ? waits : waits.map(() => true));
  const before = (place: number) => frame.lanes[0].across + (place - 0.5) * frame.gap;
  for (const gap of story.gaps) {
    const [from, to] = pixelRange(frame, gap);
    if (to <= from) continue;
    for (const field of fields) {
      const [top, bottom] = [before(field.from) + 1, before(field.to + 1) - 1];
      pen.area([from, top], [to, bottom], colours.alarmSoft, 3);
      pen.frame([from, top], [to, bottom], { colour: colours.alarm, width: 2 }, 3);
    }
    label(pen, gap.text, [(from + to) / 2, before(fields[0].from) + 4], space);
  }
}

function label(pen: Pen, text: string, at: [number, number], space: Occupancy): void {
  const { canvas, colours, vertical } = pen;
  canvas.font = font(13, true);
  const width = canvas.measureText(text).width + 12;
  const [x, y] = pen.xy(at);
  const box = space.inside(
    vertical ? { x, y: y - 10, width, height: 20 } : { x: x - width / 2, y, width, height: 20 },
  );
  space.take(box);
  canvas.beginPath();
  canvas.roundRect(box.x, box.y, box.width, box.height, 4);
  canvas.fillStyle = colours.alarm;
  canvas.fill();
  write(canvas, text, box.x + 6, box.y + 10.5, { colour: colours.onAlarm, size: 13, bold: true });
}
