import type { Chart } from '../panels/charts/chart.ts';
import { namedLanesChart } from '../panels/charts/named-lanes.ts';
import { counted } from '../panels/words.ts';
import type { ServiceLevelData } from './data.ts';

/** Charts the outages of the worst subjects, with one lane for each; empty without outages. */
export function outageCharts(levels: ServiceLevelData | null | undefined, most: number): Chart[] {
  if (!levels?.lanes.length) return [];
  const lanes = levels.lanes.slice(0, most);
  const omitted = levels.omittedLanes + levels.lanes.length - lanes.length;
  return [
    namedLanesChart(
      omitted === 0 ? 'Outages' : `Outages (${counted(omitted, 'more subject')} not shown)`,
      lanes.map(({ name, outages }) => ({
        name,
        bars: outages.map((outage) => ({ ...outage, alarming: 1 })),
      })),
    ),
  ];
}
