import type { MarkBox } from './boxes.ts';
import { colourOf } from './colours.ts';
import type { Frame } from './frame.ts';
import type { Box } from './occupancy.ts';
import { font, type Pen, write } from './pen.ts';
import type { LanePoint } from './scene.ts';

/** Draws a dot for each event that has no label. */
export function paintDots(pen: Pen, frame: Frame, spots: LanePoint[]): void {
  for (const spot of spots) {
    const lane = frame.laneOf[spot.node];
    const at = frame.scale.at(spot.time);
    if (!lane || spot.downtime || spot.marks.length > 0) continue;
    if (at < frame.start || at > frame.end) continue;
    pen.dot([at, lane.across], 4.5, pen.colours.back);
    pen.dot([at, lane.across], 3, pen.colours.text);
  }
}

/** Draws facts as labels in the colour of their value. */
export function paintMarks(pen: Pen, marks: MarkBox[]): void {
  const { canvas, colours } = pen;
  for (const { mark, box, labelled } of marks) {
    fillBox(pen, box, mark.value);
    if (!labelled) continue;
    const colour = mark.value < 0 ? colours.text : colours.onValue;
    canvas.font = font(11, true);
    const text = shortened(canvas, mark.label, box.width - 4);
    write(canvas, text, box.x + box.width / 2, box.y + box.height / 2 + 0.5, {
      colour,
      size: 11,
      bold: true,
      align: 'center',
    });
  }
}

function fillBox({ canvas, colours }: Pen, box: Box, value: number): void {
  canvas.beginPath();
  canvas.roundRect(box.x, box.y, box.width, box.height, 3);
  canvas.fillStyle = value < 0 ? colours.back : colourOf(colours, value);
  canvas.fill();
  canvas.strokeStyle = value < 0 ? colours.faint : colours.back;
  canvas.lineWidth = 1;
  canvas.stroke();
}

/** Truncates a text to a width. */
function shortened(canvas: CanvasRenderingContext2D, text: string, width: number): string {
  if (canvas.measureText(text).width <= width) return text;
  let length = text.length - 1;
  while (length > 0 && canvas.measureText(`${text.slice(0, length)}…`).width > width) length--;
  return length > 0 ? `${text.slice(0, length)}…` : '';
}
