import type { Chart } from '../panels/charts/chart.ts';
import type { PlotArea } from '../panels/charts/plot-area.ts';
import { duration } from '../time.ts';
import type { TimelineData } from './data.ts';

const COLOURS = 6;
const LANE_HEIGHT = 16;
const STACKED_ROW_HEIGHT = 8;
const MAX_HEIGHT = 420;

/** Longer names of lanes do not fit beside the axis, and are painted inside the plot. */
const MAX_AXIS_CHARACTERS = 6;

interface LaneName {
  name: string;
  /** Pixels below the top of the plot. */
  y: number;
}

/** Returns a Gantt chart, whose rows get thinner if there are many. */
export function timelineChart(timeline: TimelineData): Chart {
  const { title, kinds, lanes, intervals } = timeline;
  const rows = lanes.reduce((sum, lane) => sum + lane.rows, 0);
  const height = Math.min(
    MAX_HEIGHT,
    Math.max(lanes.length * LANE_HEIGHT, rows * STACKED_ROW_HEIGHT),
  );
  const pitch = height / rows;
  const names = namesThatFit(lanes, pitch);
  const onAxis = lanes.every(({ name }) => name.length <= MAX_AXIS_CHARACTERS);
  // Short intervals are painted last and found first.
  const shortestFirst = [...intervals].sort((a, b) => a.to - a.from - (b.to - b.from));
  const longestFirst = [...shortestFirst].reverse();
  return {
    title,
    height,
    fixedHeight: true,
    key: kinds.map((text, index) => ({ colour: `var(--value-${index % COLOURS})`, text })),
    range: () => [0, height],
    ...(onAxis && {
      ticks: () => names.map(({ y }) => height - y),
      label: (value) => names.find(({ y }) => height - y === value)?.name ?? '',
    }),
    paint(area) {
      // The last pixel stays empty, which separates consecutive intervals of one kind.
      const pixel = (area.to - area.from) / (area.x(area.to) - area.x(area.from));
      for (const { row, kind, from, to } of longestFirst) {
        if (to < area.from || from > area.to) continue;
        area.box(
          from,
          Math.max(from, to - pixel),
          area.top + row * pitch,
          Math.max(1, 0.85 * pitch),
          area.colours.values[kind % COLOURS],
        );
      }
      if (!onAxis && names.length === lanes.length) paintNames(area, names);
    },
    describe(time) {
      const now = intervals.filter(({ from, to }) => from <= time && time < to);
      return kinds
        .flatMap((name, kind) => {
          const { length } = now.filter((each) => each.kind === kind);
          return length > 0 ? [`${name}: ${length}`] : [];
        })
        .join(' · ');
    },
    find(area, x, y) {
      const found = shortestFirst.find(
        ({ row, from, to }) =>
          Math.abs(area.top + (row + 0.5) * pitch - y) <= Math.max(1, pitch / 2) &&
          area.x(from) - 1 <= x &&
          x <= area.x(to) + 1,
      );
      return (
        found && {
          text: `${labelWithLane(timeline, found)} for ${duration(found.to - found.from)}`,
          event: 0,
        }
      );
    },
  };
}

export function labelWithLane(
  { lanes }: TimelineData,
  { row, label }: TimelineData['intervals'][0],
): string {
  return `${lanes.find(({ firstRow, rows }) => row < firstRow + rows)?.name}: ${label}`;
}

function namesThatFit(lanes: TimelineData['lanes'], pitch: number): LaneName[] {
  const names: LaneName[] = [];
  for (const { name, firstRow, rows } of lanes) {
    const y = (firstRow + rows / 2) * pitch;
    if (y - (names.at(-1)?.y ?? -LANE_HEIGHT) >= 0.8 * LANE_HEIGHT) names.push({ name, y });
  }
  return names;
}

function paintNames({ pen, colours, left, top }: PlotArea, names: LaneName[]): void {
  pen.font = '11px system-ui, sans-serif';
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  pen.fillStyle = colours.text;
  for (const { name, y } of names) pen.fillText(name, left + 2, top + y);
}
