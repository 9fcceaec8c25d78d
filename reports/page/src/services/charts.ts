import type { RunData } from '../data.ts';
import type { Chart } from '../panels/charts/chart.ts';
import { type Lane, namedLanesChart } from '../panels/charts/named-lanes.ts';
import { counted } from '../panels/words.ts';
import type { AlertData, ServiceData } from './data.ts';
import { isSteady } from './series.ts';

/** Charts the alerts that fired and the ready pods that changed, in at most `most` lanes each. */
export function serviceCharts({ families, end }: RunData, most: number): Chart[] {
  const { alerts, services = [] } = families?.callGraph ?? {};
  const chart = (title: string, lanes: Lane[], noun: string) => {
    const omitted = lanes.length - most;
    const note = omitted > 0 ? ` (${counted(omitted, `more ${noun}`)} not shown)` : '';
    return lanes.length === 0 ? [] : [namedLanesChart(title + note, lanes.slice(0, most))];
  };
  const pods = services
    .filter((service) => !isSteady(service))
    .sort((one, other) => lowestShare(one) - lowestShare(other))
    .map((service) => podLane(service, end));
  return [
    ...chart('Firing alerts', alertLanes(alerts ?? []), 'alert'),
    ...chart('Ready pods, as the control plane sees them', pods, 'service').map((each) => ({
      ...each,
      key: POD_KEY,
    })),
  ];
}

const POD_KEY = [
  { text: 'ready', colour: 'color-mix(in srgb, var(--value-0) 40%, transparent)' },
  { text: 'not ready', colour: 'color-mix(in srgb, var(--alarm) 40%, transparent)' },
];

export function alertName({ pages, name }: AlertData): string {
  return `${pages ? 'page' : 'ticket'}: ${name}`;
}

/** Returns a lane for each alert, those that page first. */
function alertLanes(alerts: AlertData[]): Lane[] {
  const pagesFirst = [...alerts].sort((one, other) => Number(other.pages) - Number(one.pages));
  return [...new Set(pagesFirst.map(alertName))].map((name) => ({
    name,
    bars: alerts
      .filter((alert) => alertName(alert) === name)
      .map(({ from, to }) => ({ from, to, text: `${name} is firing`, alarming: 1 })),
  }));
}

function lowestShare({ replicas }: ServiceData): number {
  return replicas.reduce((least, [, ready, desired]) => Math.min(least, ready / desired || 0), 1);
}

function podLane({ name, replicas }: ServiceData, end: number): Lane {
  const most = replicas.reduce((all, [, ready, desired]) => Math.max(all, ready, desired), 1);
  return {
    name,
    bars: replicas.map(([from, ready, desired], index) => ({
      from,
      to: replicas[index + 1]?.[0] ?? end,
      text: `${name}: ${ready} of ${desired} ready`,
      label: `${ready} of ${desired}`,
      normal: ready / most,
      alarming: Math.max(0, desired - ready) / most,
    })),
  };
}
