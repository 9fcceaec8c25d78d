import { KINDS } from '../data.ts';
import { faultAction, programAction } from '../event-text.ts';
import type { Run } from '../run.ts';

/** Formats a time in seconds, "1.794358": events are often less than a millisecond apart. */
export function moment(micros: number): string {
  return (micros / 1e6).toFixed(6);
}

/** Groups the digits: 200000 becomes "200 000". */
export function count(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, '\u202f');
}

/** Formats a count with its noun: "1 event", "2 events". */
export function counted(value: number, thing: string): string {
  return `${count(value)} ${thing}${value === 1 ? '' : 's'}`;
}

/** Returns the kind of a step, as `KINDS` names it. */
export function kindOf(run: Run, row: number): (typeof KINDS)[number] {
  return KINDS[run.steps.kind[row]];
}

export function nodeName(run: Run, node: number): string {
  return run.data.nodes[node]?.name ?? '';
}

/** Returns the node that handled an event; empty for a fault, whose label names its nodes. */
export function actor(run: Run, row: number): string {
  return kindOf(run, row).startsWith('fault') ? '' : nodeName(run, run.steps.node[row]);
}

/** Describes what a node handled, to follow its name: "Vote from n3". */
export function action(run: Run, row: number): string {
  const type = run.data.names[run.steps.type[row]];
  const cause = run.causeRow(row);
  switch (kindOf(run, row)) {
    case 'start':
      return 'starts';
    case 'message':
      return cause < 0 ? type : `${type} from ${nodeName(run, run.steps.node[cause])}`;
    case 'timer':
      return programAction(run, row) ?? (SIGNALS.includes(type) ? type : `timer: ${type}`);
    case 'sync':
      return programAction(run, row) ?? 'its writes are durable';
    case 'sync failed':
      return 'a sync failed';
    case 'operation':
      return `asked: ${run.contentOf(run.steps.event[row]).slice(0, 200) || type}`;
    case 'fault':
    case 'fault ends':
      return faultAction(run, row);
  }
}

/** The names of the operation statuses, indexed by `state` in `operations`. */
export const STATUSES = [
  'ok',
  'failed',
  'timed out',
  'refused',
  'never started',
  'cut off',
] as const;

/** Describes an event's results: facts, completed operations and lost messages. */
export function outcomes(run: Run, event: number): string[] {
  const { details, operations } = run;
  return [
    ...run.factsOf(event).map((index) => details.facts.words[index]),
    ...run
      .operationsOf(event)
      .filter((index) => operations.ends[index] === event)
      .map((index) => `${operationText(run, index)}: ${STATUSES[operations.state[index]]}`),
    ...run.lostOf(event).map((index) => lostMessage(run, index)),
  ];
}

/** Describes an operation: "put k1 = a", or only "Put" if its text was not kept. */
export function operationText(run: Run, index: number): string {
  return run.wordsOf(index).text || run.data.names[run.operations.type[index]];
}

/** Describes a lost message: "Vote to n3 got lost". */
export function lostMessage(run: Run, index: number): string {
  return `${run.data.names[run.lost.type[index]]} to ${nodeName(run, run.lost.to[index])} got lost`;
}

/** Operating-system signals, which a run records as timer events. */
const SIGNALS = ['stop signal', 'connection refused', 'connection lost'];

const WHY_LOST: Record<string, string> = {
  lost: 'at random',
  dropped: 'a fault dropped it',
  cut: 'the link was cut',
  down: 'the receiver was down',
  refused: 'the connection was refused',
  disconnected: 'its connection broke',
  corrupt: 'damaged on its way',
};

/** Describes why a message was lost. */
export function whyLost(why: string): string {
  return WHY_LOST[why] ?? why;
}

/** Capitalises the first letter. */
export function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
