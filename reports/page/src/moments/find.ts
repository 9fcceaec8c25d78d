import type { MomentData, RunData, StoryStep } from '../data.ts';
import type { Run } from '../run.ts';
import { hasOverview, isImpaired, isUnderLoad } from '../under-load.ts';
import { chainOfOperation } from './operation-chain.ts';

/** With fewer operations, charts are nearly empty. */
const MIN_CHARTED = 100;

export function operationOption(operation: number): string {
  return `--operation ${operation}`;
}

/** Returns the moment that an option selects, if the run has it. */
export function momentOf(run: Run, option: string): MomentData | undefined {
  const written = [...(run.data.moments ?? []), ...(run.details.operationStories ?? [])];
  const operation = /^--operation (\d+)$/.exec(option);
  return (
    written.find((moment) => moment.option === option) ??
    (operation ? chainOfOperation(run, Number(operation[1]), option) : undefined)
  );
}

/** A page opens with its charts if they have something to show, and else with its first moment. */
export function initialMoment(data: RunData): string {
  const opensWithCharts =
    hasOverview(data) && data.figures.due >= MIN_CHARTED && (isImpaired(data) || isUnderLoad(data));
  return opensWithCharts
    ? ''
    : (data.moments?.find(({ story }) => story.events.length > 0)?.option ?? '');
}

/** Returns the event that a moment is about; for a fault, the end of the step after it. */
export function keyEvent({ option, story, fault }: MomentData, data: RunData): number | undefined {
  const steps = story.steps.filter(({ events }) => events.length > 0);
  const ofFault = steps.findIndex(({ events }) => events.includes(data.faults[fault]?.event));
  const named = Number(/^--event (\d+)$/.exec(option)?.[1]);
  return story.events.includes(named)
    ? named
    : ((fault < 0 ? undefined : steps[ofFault + 1]) ?? steps.at(-1))?.events.at(-1);
}

/** Returns the event that selecting a step shows: for a moment, the last, after all its effects. */
export function eventOfStep({ events }: StoryStep, { opening }: RunData): number | undefined {
  return events.at(opening === 'moment' ? -1 : 0);
}
