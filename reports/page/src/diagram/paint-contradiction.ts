import { grown, type MarkBox } from './boxes.ts';
import type { Box, Occupancy } from './occupancy.ts';
import { font, type Pen, write } from './pen.ts';

/** The rings around conflicting items, the lines between them, and a caption. */
export interface Contradiction {
  rings: Box[];
  /** The boxes that the lines connect. */
  ends: Box[];
  lines: Curve[];
  words: string;
  /** The position of the caption, if there is one. */
  box?: Box;
}

/** Lays out the contradiction and reserves its space, so that other labels avoid it. */
export function contradictionOf(
  { canvas, vertical }: Pen,
  bars: Box[],
  facts: MarkBox[],
  words: string,
  space: Occupancy,
): Contradiction {
  const along = (box: Box) => (vertical ? box.y : box.x);
  const rings = [...bars, ...facts.filter(({ mark }) => mark.culprit).map(({ box }) => box)];
  const ends = [...rings, ...(rings.length === 1 && words ? opposite(facts) : [])];
  ends.sort((a, b) => along(a) - along(b));
  const lines = ends.slice(1).map((end, place) => curve(ends[place], end, vertical));
  for (const ring of rings) space.take(grown(ring, 7));
  const longest = lines.reduce<Curve | undefined>(
    (best, line) => (best && length(best) >= length(line) ? best : line),
    undefined,
  );
  canvas.font = font(13, true);
  const box =
    words && longest ? placeOn(longest, canvas.measureText(words).width + 10, space) : undefined;
  for (const line of lines) takeLine(line, space);
  return { rings, ends, lines, words, box };
}

export function paintContradiction(pen: Pen, { rings, ends, lines, words, box }: Contradiction) {
  const { canvas, colours } = pen;
  canvas.save();
  clipOut(pen, ends);
  for (const line of lines) {
    canvas.beginPath();
    canvas.moveTo(...line[0]);
    canvas.bezierCurveTo(...line[1], ...line[2], ...line[3]);
    pen.stroke({ colour: colours.alarm, width: 2, dash: [2, 4] });
  }
  canvas.restore();
  for (const ring of rings) {
    const { x, y, width, height } = grown(ring, 5);
    canvas.beginPath();
    canvas.roundRect(x, y, width, height, 9);
    pen.stroke({ colour: colours.alarm, width: 3 });
  }
  if (!box) return;
  canvas.beginPath();
  canvas.roundRect(box.x, box.y, box.width, box.height, 4);
  canvas.fillStyle = colours.back;
  canvas.fill();
  write(canvas, words, box.x + 5, box.y + 10.5, { colour: colours.alarm, size: 13, bold: true });
}

/** Finds the last earlier fact with another value than the culprit's, on its node if possible. */
function opposite(facts: MarkBox[]): Box[] {
  const culprit = facts.find(({ mark }) => mark.culprit);
  const others = facts.filter(
    ({ spot, mark }) =>
      culprit && spot.time < culprit.spot.time && mark.value !== culprit.mark.value,
  );
  const own = others.filter(({ spot }) => spot.node === culprit?.spot.node);
  return (own.length > 0 ? own : others).slice(-1).map(({ box }) => box);
}

/** Clips the boxes out of the drawing area, so that lines do not cover them. */
function clipOut({ canvas }: Pen, boxes: Box[]): void {
  canvas.beginPath();
  canvas.rect(0, 0, canvas.canvas.width, canvas.canvas.height);
  for (const box of boxes) {
    const { x, y, width, height } = grown(box, 5);
    canvas.rect(x, y, width, height);
  }
  canvas.clip('evenodd');
}

type Point = [number, number];
type Curve = [Point, Point, Point, Point];

function curve(from: Box, to: Box, vertical: boolean): Curve {
  const middle = (box: Box): Point => [box.x + box.width / 2, box.y + box.height / 2];
  const [a, b] = [middle(from), middle(to)];
  const level = vertical ? Math.abs(a[0] - b[0]) < 4 : Math.abs(a[1] - b[1]) < 4;
  if (level) {
    // A line between two points on one lane bends away from the lane, to stay visible.
    const out = 44;
    return vertical
      ? [a, [a[0] - out, a[1] + 20], [b[0] - out, b[1] - 20], b]
      : [a, [a[0] + 20, a[1] - out], [b[0] - 20, b[1] - out], b];
  }
  return vertical
    ? [a, [a[0], (a[1] + b[1]) / 2], [b[0], (a[1] + b[1]) / 2], b]
    : [a, [(a[0] + b[0]) / 2, a[1]], [(a[0] + b[0]) / 2, b[1]], b];
}

function length(line: Curve): number {
  return Math.hypot(line[3][0] - line[0][0], line[3][1] - line[0][1]);
}

function pointOn([a, b, c, d]: Curve, t: number): Point {
  const s = 1 - t;
  const at = (axis: 0 | 1) =>
    s * s * s * a[axis] + 3 * s * s * t * b[axis] + 3 * s * t * t * c[axis] + t * t * t * d[axis];
  return [at(0), at(1)];
}

/** Finds a free position for a caption on or near a line. */
function placeOn(line: Curve, width: number, space: Occupancy): Box {
  const boxes = [0.5, 0.42, 0.58, 0.34, 0.66, 0.25, 0.75, 0.15, 0.85].flatMap((t) =>
    [0, -18, 18, -34, 34].map((shift) => {
      const [x, y] = pointOn(line, t);
      return space.inside({ x: x - width / 2, y: y - 10 + shift, width, height: 20 });
    }),
  );
  return space.takeFirst(boxes) ?? boxes[0];
}

function takeLine(line: Curve, space: Occupancy): void {
  const pieces = Math.ceil(length(line) / 8);
  for (let piece = 0; piece <= pieces; piece++) {
    const [x, y] = pointOn(line, piece / pieces);
    space.take({ x: x - 4, y: y - 4, width: 8, height: 8 });
  }
}
