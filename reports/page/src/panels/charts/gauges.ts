import type { GaugeData } from '../../data.ts';
import { after } from '../../table.ts';
import { count } from '../words.ts';
import type { Chart } from './chart.ts';

/** Charts a gauge, which keeps its value until the next report. */
export function gaugeChart({ name, changes }: GaugeData, end: number): Chart {
  const times = changes.map(([time]) => time);
  const most = changes.reduce((one, [, value]) => Math.max(one, value), 1);
  const least = changes.reduce((one, [, value]) => Math.min(one, value), 0);
  return {
    title: name,
    height: 60,
    range: () => [least, most * 1.08],
    label: (value) => (Number.isInteger(value) || most < 4 ? count(value) : ''),
    paint(area) {
      const baseline = area.y(Math.max(0, least));
      changes.forEach(([time, value], index) => {
        const until = times[index + 1] ?? end;
        if (until < area.from || time > area.to) return;
        const top = Math.min(area.y(value), baseline);
        area.box(time, until, top, Math.abs(area.y(value) - baseline), area.colours.leader);
        area.box(time, until, area.y(value) - 0.75, 1.5, area.colours.text);
      });
    },
    describe: (time) => count(changes[after(times, time) - 1]?.[1] ?? 0),
  };
}
