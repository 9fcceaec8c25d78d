import { colourOf } from '../../diagram/colours.ts';
import type { Chart } from './chart.ts';
import type { PlotArea } from './plot-area.ts';

export interface Lane {
  name: string;
  /** In order of time. */
  bars: LaneBar[];
}

export interface LaneBar {
  from: number;
  to: number;
  text: string;
  /** A short text that is written on the bar, if it fits. */
  label?: string;
  /** The share of the lane's height that is blue, from the bottom. */
  normal?: number;
  /** The share of the lane's height that has the alarm colour, above the blue part. */
  alarming: number;
}

const LANE = 19;
const BAR = LANE - 3;
const PADDING = 5;

/** Charts intervals in lanes, each of which has its name written on it. */
export function namedLanesChart(title: string, lanes: Lane[]): Chart {
  return {
    title,
    height: lanes.length * LANE + 2,
    fixedHeight: true,
    range: () => [0, 1],
    paint(area) {
      for (const [index, lane] of lanes.entries()) paint(area, lane, area.top + 2 + index * LANE);
    },
    describe: (time) =>
      lanes
        .flatMap(({ bars }) => bars.filter(({ from, to }) => from <= time && time < to))
        .map(({ text }) => text)
        .join(' · '),
    find(area, x, y) {
      const { bars = [] } = lanes[Math.floor((y - area.top) / LANE)] ?? {};
      const within = (reach: number) =>
        bars.find(({ from, to }) => area.x(from) - reach <= x && x <= area.x(to) + reach);
      const bar = within(0) ?? within(3);
      return bar && { text: bar.text, event: 0 };
    },
  };
}

function paint(area: PlotArea, { name, bars }: Lane, top: number): void {
  const { pen, colours } = area;
  const visible = bars.filter(({ from, to }) => to >= area.from && from <= area.to);
  for (const { from, to, normal = 0, alarming } of visible) {
    const boundary = top + BAR * (1 - normal);
    // The bands of faults must not show through, and the bar must be pale enough for its texts.
    pen.globalAlpha = 1;
    area.box(from, to, top, BAR, colours.back);
    pen.globalAlpha = 0.4;
    area.box(from, to, boundary, BAR * normal, colourOf(colours, 0));
    area.box(from, to, boundary - BAR * alarming, BAR * alarming, colours.alarm);
  }
  pen.globalAlpha = 1;
  pen.fillStyle = colours.text;
  pen.font = '11px system-ui, sans-serif';
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  const width = pen.measureText(name).width + 2 * PADDING;
  const left = Math.max(area.left, nameLeft(area, visible, width));
  const middle = top + BAR / 2 + 0.5;
  pen.fillText(name, left + PADDING, middle);
  for (const { from, to, label = '' } of visible) {
    const start = Math.max(area.x(from), left + width) + PADDING;
    const end = Math.min(area.x(to), area.left + area.width);
    if (start + pen.measureText(label).width < end) pen.fillText(label, start, middle);
  }
}

/** Puts a name on the first bar if that is long enough, and otherwise beside it. */
function nameLeft(area: PlotArea, bars: LaneBar[], width: number): number {
  // Pods have a bar at all times.
  if (bars.length === 0 || bars[0].normal !== undefined) return area.left;
  const [from, to] = [area.x(bars[0].from), area.x(bars[0].to)];
  const last = area.left + area.width - width;
  if (to - from >= width) return Math.min(from, last);
  return from - width >= area.left ? from - width : Math.min(to, last);
}
