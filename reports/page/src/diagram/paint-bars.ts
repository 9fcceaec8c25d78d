import { barText } from '../operation.ts';
import type { BarBox } from './boxes.ts';
import type { Occupancy } from './occupancy.ts';
import { font, type Pen, write } from './pen.ts';

/** Draws client operations with their results. */
export function paintBars(pen: Pen, bars: BarBox[], space: Occupancy): void {
  const { canvas, colours } = pen;
  for (const { bar, box } of bars) {
    canvas.beginPath();
    canvas.roundRect(box.x, box.y, box.width, box.height, 4);
    canvas.fillStyle = colours.soft;
    canvas.fill();
    pen.stroke({ colour: colours.faint, width: 1.5, dash: bar.state === 'unknown' ? [4, 3] : [] });
  }
  for (const each of bars) writeBar(pen, each, space);
}

/** Labels a bar: inside if the text fits, and otherwise beside it. */
function writeBar(
  { canvas, colours, vertical }: Pen,
  { bar, box }: BarBox,
  space: Occupancy,
): void {
  const text = barText(bar);
  const how = { colour: colours.text, size: 11, bold: true, align: 'center' } as const;
  canvas.font = font(11, true);
  const width = canvas.measureText(text).width + 8;
  if (width <= (vertical ? box.height : box.width)) {
    canvas.save();
    canvas.translate(box.x + box.width / 2, box.y + box.height / 2);
    if (vertical) canvas.rotate(Math.PI / 2);
    write(canvas, text, 0, 0.5, how);
    canvas.restore();
    return;
  }
  const above = { x: box.x + box.width / 2 - width / 2, y: box.y - 24, width, height: 16 };
  const below = { ...above, y: box.y + box.height + 8 };
  const places = [above, below].flatMap((each) => [
    each,
    { ...each, x: box.x - 4 },
    { ...each, x: box.x + box.width + 4 - width },
  ]);
  const free = space.takeFirst(places) ?? (bar.culprit ? space.inside(above) : undefined);
  if (!free) return;
  canvas.beginPath();
  canvas.roundRect(free.x, free.y, free.width, free.height, 3);
  canvas.fillStyle = colours.back;
  canvas.fill();
  write(canvas, text, free.x + free.width / 2, free.y + 8.5, how);
}
