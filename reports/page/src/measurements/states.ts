import type { Colours } from '../diagram/colours.ts';
import type { Chart } from '../panels/charts/chart.ts';
import type { PlotArea } from '../panels/charts/plot-area.ts';
import type { TimelineData } from './data.ts';
import { labelWithLane, timelineChart } from './timeline.ts';

/** A row has the lane's name above its bars, because the axis has no room for it. */
const NAME = 14;
const BAR = 15;
const ROW = NAME + BAR + 2;

const SEVERITIES: { css: string; fill(all: Colours): string }[] = [
  { css: 'leader', fill: (all) => all.leader },
  { css: 'value-3', fill: (all) => all.values[3] },
  { css: 'value-1', fill: (all) => all.values[1] },
  { css: 'alarm', fill: (all) => all.alarm },
];

type Interval = TimelineData['intervals'][0];

/** Returns a state timeline, whose bars have their labels and are coloured by severity. */
export function statesChart(timeline: TimelineData, severities: number[]): Chart {
  const { title, kinds, lanes, intervals } = timeline;
  // The worst states are painted last, so that they show even if they are short.
  const worstLast = [...intervals].sort((one, other) => one.kind - other.kind);
  return {
    title,
    height: lanes.reduce((sum, lane) => sum + lane.rows, 0) * ROW,
    fixedHeight: true,
    key: kinds.map((text, kind) => ({
      colour: `var(--${SEVERITIES[severities[kind]].css})`,
      text,
    })),
    range: () => [0, 1],
    paint(area) {
      area.pen.font = '11px system-ui, sans-serif';
      area.pen.textAlign = 'left';
      area.pen.textBaseline = 'middle';
      area.pen.fillStyle = area.colours.faint;
      for (const { name, firstRow } of lanes) {
        area.pen.fillText(name, area.left, area.top + firstRow * ROW + NAME / 2);
      }
      for (const interval of worstLast) paint(area, interval, severities[interval.kind]);
    },
    describe: timelineChart(timeline).describe,
    find(area, x, y) {
      const row = Math.floor((y - area.top) / ROW);
      const found = [...worstLast]
        .reverse()
        .find((each) => each.row === row && area.x(each.from) - 2 <= x && x <= area.x(each.to) + 2);
      return found && { text: labelWithLane(timeline, found), event: 0 };
    },
  };
}

function paint(area: PlotArea, { row, from, to, label }: Interval, severity: number): void {
  if (to < area.from || from > area.to) return;
  const { pen, colours } = area;
  const top = area.top + row * ROW + NAME;
  // The gap shows a change between two states of the same colour.
  const pixel = (area.to - area.from) / area.width;
  const until = Math.max(to - pixel, from + 2 * pixel);
  const [left, width] = area.box(from, until, top, BAR, SEVERITIES[severity].fill(colours));
  const text = [label, label.split(' · ')[0]].find(
    (each) => pen.measureText(each).width < width - 8,
  );
  pen.fillStyle = severity === 0 ? colours.text : colours.onValue;
  if (text) pen.fillText(text, left + 5, top + BAR / 2 + 0.5);
}
