import type { RunData } from '../data.ts';
import type { Chart } from '../panels/charts/chart.ts';
import type { PlotArea } from '../panels/charts/plot-area.ts';
import { after } from '../table.ts';
import type { SeriesData, TimelineData } from './data.ts';
import { statesChart } from './states.ts';
import { timelineChart } from './timeline.ts';

const MAX_OVERVIEW_LANES = 4;

/** Returns the charts over time of a system's own meters. */
export function measuredCharts({ measurements, end }: RunData): Chart[] {
  if (!measurements) return [];
  return [
    ...measurements.series.map((series) => seriesChart(series, end)),
    ...measurements.timelines.map(anyTimelineChart),
  ];
}

/** Returns the first series and the first timeline, if that has few lanes of states. */
export function measuredOverview({ measurements, end }: RunData): Chart[] {
  if (!measurements) return [];
  return [
    ...measurements.series.slice(0, 1).map((series) => seriesChart(series, end)),
    ...measurements.timelines
      .slice(0, 1)
      .filter(({ severities, lanes }) => severities && lanes.length <= MAX_OVERVIEW_LANES)
      .map(anyTimelineChart),
  ];
}

function anyTimelineChart(timeline: TimelineData): Chart {
  return timeline.severities ? statesChart(timeline, timeline.severities) : timelineChart(timeline);
}

function seriesChart({ title, ticks, lines }: SeriesData, end: number): Chart {
  const named = lines.filter(({ colour }) => colour >= 0);
  const others = lines.filter(({ colour }) => colour < 0);
  const times = named.map(({ points }) => points.map(([time]) => time));
  const key = named.map(({ name, colour }) => ({ colour: `var(--value-${colour})`, text: name }));
  if (others.length > 0) key.push({ colour: 'var(--leader)', text: `${others.length} more` });
  return {
    title,
    height: 100,
    key,
    range: () => [0, 1],
    ticks: () => ticks.map(({ at }) => at),
    label: (value) => ticks.find(({ at }) => at === value)?.text ?? '',
    paint(area) {
      for (const line of [...others, ...named]) paintLine(area, line, end);
    },
    describe: (time) =>
      named
        .map(
          ({ name, points }, line) => `${name} ${points[after(times[line], time) - 1]?.[2] ?? '–'}`,
        )
        .join(' · '),
  };
}

function paintLine(area: PlotArea, { points, colour }: SeriesData['lines'][0], end: number): void {
  const { pen, colours } = area;
  pen.beginPath();
  points.forEach(([time, position], index) => {
    if (position === undefined) return;
    const y = area.y(position);
    if (points[index - 1]?.[1] === undefined) pen.moveTo(area.x(time), y);
    pen.lineTo(area.x(time), y);
    pen.lineTo(area.x(points[index + 1]?.[0] ?? end), y);
  });
  pen.strokeStyle = colours.values[colour] ?? colours.leader;
  pen.lineWidth = colour < 0 ? 0.75 : 1.5;
  pen.stroke();
}
