import type { Bar } from '../data.ts';
import type { Frame } from './frame.ts';
import type { Pen } from './pen.ts';
import type { Arrow } from './scene.ts';

/** The gap between an arrow's tip and its lane, without and with an operation bar there. */
const TIP_GAP = 10;
const TIP_GAP_AT_BAR = 15;
/** Narrower arrows are omitted, because they show no direction in time. */
const NARROW = 3;
const HEAD = 7;

/** Draws the causal chain in black, context in grey, and lost messages ending in a cross. */
export function paintArrows(pen: Pen, frame: Frame, arrows: Arrow[], bars: Bar[]): void {
  const order = ['lost', 'context', 'cause'];
  const sorted = [...arrows].sort((a, b) => order.indexOf(a.role) - order.indexOf(b.role));
  for (const arrow of sorted) {
    const from = frame.laneOf[arrow.from.node];
    const to = frame.laneOf[arrow.to.node];
    if (!from || !to || !isDrawn(frame, arrow)) continue;
    const [begins, ends] = [frame.scale.at(arrow.from.time), frame.scale.at(arrow.to.time)];
    const { node, time } = arrow.to;
    const onBar = bars.some((bar) => bar.node === node && bar.from <= time && time <= bar.to);
    const steep =
      Math.abs(to.across - from.across) / Math.hypot(ends - begins, to.across - from.across);
    const short = (onBar ? TIP_GAP_AT_BAR : TIP_GAP) / steep;
    paintArrow(pen, pen.xy([begins, from.across]), pen.xy([ends, to.across]), arrow.role, short);
  }
}

export function isDrawn({ laneOf, scale }: Frame, { from, to }: Arrow): boolean {
  const [one, other] = [laneOf[from.node], laneOf[to.node]];
  return !!one && !!other && one !== other && scale.at(to.time) - scale.at(from.time) >= NARROW;
}

function paintArrow(
  pen: Pen,
  [x, y]: [number, number],
  [toX, toY]: [number, number],
  role: Arrow['role'],
  before: number,
): void {
  const { canvas, colours } = pen;
  const length = Math.hypot(toX - x, toY - y);
  const [alongX, alongY] = [(toX - x) / length, (toY - y) / length];
  const short = Math.min(length * 0.4, role === 'lost' ? 16 : before);
  const [endX, endY] = [toX - alongX * short, toY - alongY * short];
  const colour = role === 'cause' ? colours.text : colours.faint;
  const width = role === 'cause' ? 2 : 1;
  canvas.beginPath();
  canvas.moveTo(x, y);
  canvas.lineTo(endX, endY);
  pen.stroke({ colour, width, dash: role === 'lost' ? [4, 3] : [] });
  canvas.beginPath();
  if (role === 'lost') {
    canvas.moveTo(endX - 4, endY - 4);
    canvas.lineTo(endX + 4, endY + 4);
    canvas.moveTo(endX - 4, endY + 4);
    canvas.lineTo(endX + 4, endY - 4);
    pen.stroke({ colour, width: 2 });
    return;
  }
  const tip: [number, number] = [endX + alongX * 2, endY + alongY * 2];
  const [backX, backY] = [tip[0] - alongX * HEAD, tip[1] - alongY * HEAD];
  canvas.moveTo(...tip);
  canvas.lineTo(backX - alongY * HEAD * 0.45, backY + alongX * HEAD * 0.45);
  canvas.lineTo(backX + alongY * HEAD * 0.45, backY - alongX * HEAD * 0.45);
  canvas.fillStyle = colour;
  canvas.fill();
}
