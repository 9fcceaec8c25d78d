import { type FaultData, KINDS } from './data.ts';
import { barText, eventOf } from './operation.ts';
import type { Run } from './run.ts';
import { clock } from './time.ts';

/**
 * Returns one line with an event's time, number and description.
 *
 * @param description defaults to what the story says about the event
 */
export function eventText(run: Run, event: number, description = whatHappened(run, event)): string {
  const row = run.row(event);
  return row < 0
    ? `event ${event}`
    : `${clock(run.steps.time[row])} s · event ${event} · ${description}`;
}

/** Describes an event, starting with its node: "n1 voted for n2 in term 24". */
export function whatHappened(run: Run, event: number): string {
  const row = run.row(event);
  if (row < 0) return '';
  const { steps, data } = run;
  const { marks, bars } = data.story;
  const fault = faultAction(run, row);
  if (fault !== '') return fault;
  const marked = marks.filter((mark) => mark.event === event);
  const mark = marked.find((each) => each.culprit) ?? marked[0];
  const bar = bars.find((each) => eventOf(run, each) === event);
  const node = data.nodes[mark?.node ?? steps.node[row]]?.name ?? '';
  const fact = mark?.words ?? (bar && barText(bar)) ?? factOf(run, event);
  const type = data.names[steps.type[row]];
  const kind = KINDS[steps.kind[row]];
  const actions: Partial<Record<typeof kind, string>> = {
    message: `received ${type}`,
    timer: `ran the timer '${type}'`,
    sync: 'completed a sync',
    operation: `began ${type}`,
    start: 'started',
  };
  return `${node} ${fact ?? programAction(run, row) ?? actions[kind] ?? (type || kind)}`;
}

/** Returns the fact of an event that its step states, or else its first. */
function factOf(run: Run, event: number): string | undefined {
  const facts = run.factsOf(event).map((index) => run.details.facts.words[index]);
  const step = run.data.story.steps.find(({ events }) => events.includes(event));
  return facts.find((words) => step?.text.includes(words)) ?? facts[0];
}

/** Describes the events that differ in a program: it has one timer, and syncs one file at a time. */
export function programAction({ logs, steps, data }: Run, row: number): string | undefined {
  if (!logs) return undefined;
  const kind = KINDS[steps.kind[row]];
  if (kind === 'sync') return 'completes an fsync';
  return kind === 'timer' && data.names[steps.type[row]] === 'timeout' ? 'wakes up' : undefined;
}

/** Describes a fault event: "crash n1", "end of crash n1"; empty for other events. */
export function faultAction(run: Run, row: number): string {
  const kind = KINDS[run.steps.kind[row]];
  if (!kind.startsWith('fault')) return '';
  const fault = faultOf(run, row);
  const text = fault ? faultText(fault) : run.data.names[run.steps.type[row]];
  return kind === 'fault' ? text : `end of ${text}`;
}

/** Returns the fault that began or ended in an event. */
export function faultOf(run: Run, row: number): FaultData | undefined {
  const begins = KINDS[run.steps.kind[row]] === 'fault ends' ? run.causeRow(row) : row;
  const event = run.steps.event[begins];
  return run.data.faults.find((fault) => fault.event === event);
}

/** Returns a fault's label, prefixed with its kind if necessary. */
export function faultText({ kind, label }: FaultData): string {
  return label.includes('|') && !label.includes(kind) ? `${kind} ${label}` : label;
}

/** Returns lines that describe a fault's impact on clients and servers. */
export function consequences({ impact, effects }: FaultData): string[] {
  return [...(impact?.lines ?? []), ...effects];
}
