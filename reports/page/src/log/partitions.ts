import type { Colours } from '../diagram/colours.ts';
import type { Chart } from '../panels/charts/chart.ts';
import type { PlotArea } from '../panels/charts/plot-area.ts';
import type { LogData, Segment } from './data.ts';

/** A row has the partition's name above its bars, because the axis has no room for it. */
const NAME = 14;
const BAR = 15;
const ROW = NAME + BAR + 2;

/** From the best to the worst, which is painted last so that it shows even if it is short. */
const STATES: {
  health: Segment['health'];
  text: string;
  css: string;
  fill(all: Colours): string;
}[] = [
  { health: 'IN_SYNC', text: 'all in sync', css: 'leader', fill: (all) => all.leader },
  {
    health: 'UNDER_REPLICATED',
    text: 'under-replicated',
    css: 'value-3',
    fill: (all) => all.values[3],
  },
  { health: 'BELOW_MIN_ISR', text: 'below min ISR', css: 'value-1', fill: (all) => all.values[1] },
  { health: 'NO_LEADER', text: 'no leader', css: 'alarm', fill: (all) => all.alarm },
];

/** Charts the leader and the in-sync replicas of each partition as a lane. */
export function partitionsChart({ lanes, aboutLanes }: LogData): Chart {
  return {
    title: `Leaders and in-sync replicas of ${aboutLanes}`,
    height: lanes.length * ROW,
    fixedHeight: true,
    key: STATES.map(({ css, text }) => ({ colour: `var(--${css})`, text })),
    range: () => [0, 1],
    paint(area) {
      area.pen.font = '11px system-ui, sans-serif';
      area.pen.textAlign = 'left';
      area.pen.textBaseline = 'middle';
      lanes.forEach(({ name, segments }, row) => {
        const top = area.top + row * ROW;
        area.pen.fillStyle = area.colours.faint;
        area.pen.fillText(name, area.left, top + NAME / 2);
        for (const { health, fill } of STATES) {
          for (const segment of segments) {
            if (segment.health === health) paint(area, segment, top + NAME, fill(area.colours));
          }
        }
      });
    },
    describe(time) {
      const now = lanes.flatMap(({ segments }) =>
        segments.filter(({ from, to }) => from <= time && time < to),
      );
      return STATES.flatMap(({ health, text }) => {
        const { length } = now.filter((segment) => segment.health === health);
        return length > 0 ? [`${text}: ${length}`] : [];
      }).join(' · ');
    },
    find(area, x, y) {
      const lane = lanes[Math.floor((y - area.top) / ROW)];
      const found = lane?.segments.find(({ from, to }) => area.x(from) <= x && x <= area.x(to));
      return found && { text: `${lane.name}: ${found.labels[0]}`, event: 0 };
    },
  };
}

function paint(area: PlotArea, segment: Segment, top: number, fill: string): void {
  if (segment.to < area.from || segment.from > area.to) return;
  const { pen, colours } = area;
  // The gap shows a change between two states of the same colour.
  const pixel = (area.to - area.from) / area.width;
  const [left, width] = area.box(segment.from, segment.to - pixel, top, BAR, fill);
  const text = segment.labels.find((each) => pen.measureText(each).width < width - 8);
  pen.fillStyle = segment.health === 'IN_SYNC' ? colours.text : colours.onValue;
  if (text) pen.fillText(text, left + 5, top + BAR / 2 + 0.5);
}
