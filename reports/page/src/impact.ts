import type { FaultData, ImpactData, TimeData } from './data.ts';
import { count } from './panels/words.ts';
import { duration } from './time.ts';

/** Formats a fraction as a percentage, rounded down. */
export function percent(part: number, whole: number): string {
  return `${Math.floor((10_000 * part) / whole) / 100} %`;
}

/** Returns lines that describe a fault's impact on clients and servers. */
export function consequences(
  { impact = [], effects }: Pick<FaultData, 'impact' | 'effects'>,
  fate = 'lost',
): string[] {
  return [...impact.map((each) => impactText(each, fate)).filter(Boolean), ...effects];
}

function impactText(impact: ImpactData, fate: string): string {
  const { served, lost, outage, twice, writesLost } = impact;
  if (served + lost === 0) return '';
  return [
    `${percent(served, served + lost)} served`,
    outage > 0 && `${duration(outage)} of outage`,
    timeText('detected', impact.detect),
    timeText('recovered', impact.recover),
    lost > 0 && `${count(lost)} ${fate}`,
    twice > 0 && `${count(twice)} executed twice`,
    writesLost > 0 && `acknowledged writes lost: ${count(writesLost)}`,
    impact.overlaps && 'overlaps another fault',
  ]
    .filter(Boolean)
    .join(', ');
}

function timeText(done: string, { kind, after }: TimeData): string {
  switch (kind) {
    case 'untold':
      return '';
    case 'measured':
      return `${done} after ${duration(after)}`;
    case 'cut short':
      return `not ${done} within ${duration(after)}`;
    case 'never':
      return `never ${done}`;
    case 'no dip':
    case 'unnoticed':
      return kind;
  }
}
