import type { RunData } from '../data.ts';
import type { Chart } from '../panels/charts/chart.ts';
import { gaugeChart } from '../panels/charts/gauges.ts';
import type { GroupData } from './data.ts';
import { partitionsChart } from './partitions.ts';

/** The palette index of rebalances, and the height of their bars in pixels. */
const REBALANCE = 5;
const BAR = 8;

/** Returns the charts of a partitioned log; none for other systems. */
export function logCharts({ log, end }: RunData): Chart[] {
  if (!log) return [];
  const counter = (name: string, changes: GroupData['lag']) =>
    changes.length > 0 ? [gaugeChart({ name, changes }, end)] : [];
  return [
    ...log.groups.flatMap((group) => [
      lagChart(group, log.aboutGroups, end),
      ...counter(`Unassigned partitions of ${group.name}`, group.unassigned),
    ]),
    ...counter('Partitions without a leader', log.leaderless),
    ...(log.lanes.length > 0 ? [partitionsChart(log)] : []),
  ];
}

/** Returns the lag of each charted group, for the first screen. */
export function logOverview({ log, end }: RunData): Chart[] {
  return log?.groups.map((group) => lagChart(group, log.aboutGroups, end)) ?? [];
}

function lagChart(group: GroupData, selection: string, end: number): Chart {
  const name = `Lag of ${group.name} (${group.protocol})${selection && `, one of ${selection}`}`;
  const lag = gaugeChart({ name, changes: group.lag }, end);
  return {
    ...lag,
    height: 120,
    key: [{ colour: `var(--value-${REBALANCE})`, text: 'rebalance' }],
    paint(area) {
      lag.paint(area);
      const shortest = (3 * (area.to - area.from)) / area.width;
      for (const { from, to } of group.rebalances) {
        area.box(
          from,
          Math.max(to, from + shortest),
          area.top - BAR / 2,
          BAR,
          area.colours.values[REBALANCE],
        );
      }
    },
    describe: (time, reach) =>
      [
        `lag ${lag.describe(time, reach)}`,
        ...group.rebalances
          .filter(({ from, to }) => from - reach <= time && time <= to + reach)
          .map(({ reason }) => `rebalance: ${reason}`),
      ].join(' · '),
  };
}
