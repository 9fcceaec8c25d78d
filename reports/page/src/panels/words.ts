import { KINDS } from '../data.ts';
import { faultDeed } from '../event-text.ts';
import type { Run } from '../run.ts';

/** A moment of the run in seconds, "1.794358": events are often less than a millisecond apart. */
export function moment(micros: number): string {
  return (micros / 1e6).toFixed(6);
}

/** 200000: "200 000". */
export function count(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, '\u202f');
}

/** "1 event", "2 events". */
export function counted(value: number, thing: string): string {
  return `${count(value)} ${thing}${value === 1 ? '' : 's'}`;
}

/** The kind of a step, as `KINDS` names it. */
export function kindOf(run: Run, row: number): (typeof KINDS)[number] {
  return KINDS[run.steps.kind[row]];
}

export function nodeName(run: Run, node: number): string {
  return run.data.nodes[node]?.name ?? '';
}

/** The node that handled an event; a fault says itself whom it hits. */
export function actor(run: Run, row: number): string {
  return kindOf(run, row).startsWith('fault') ? '' : nodeName(run, run.steps.node[row]);
}

/** What a node handled, to be read after its name: "Vote from n3". */
export function deed(run: Run, row: number): string {
  const type = run.data.names[run.steps.type[row]];
  const cause = run.causeRow(row);
  switch (kindOf(run, row)) {
    case 'start':
      return 'starts';
    case 'message':
      return cause < 0 ? type : `${type} from ${nodeName(run, run.steps.node[cause])}`;
    case 'timer':
      return SIGNALS.includes(type) ? type : `timer: ${type}`;
    case 'sync':
      return 'its writes are durable';
    case 'sync failed':
      return 'a sync failed';
    case 'operation':
      return `asked: ${run.contentOf(run.steps.event[row]).slice(0, 200) || type}`;
    case 'fault':
    case 'fault ends':
      return faultDeed(run, row);
  }
}

/** How operations end, by their number in `operations`. */
export const ENDINGS = [
  'ok',
  'failed',
  'timed out',
  'refused',
  'never started',
  'cut off',
] as const;

/** What came of an event: facts, operations that ended in it, and messages that got lost. */
export function outcomes(run: Run, event: number): string[] {
  const { details, operations } = run;
  return [
    ...run.factsOf(event).map((place) => details.facts.words[place]),
    ...run
      .operationsOf(event)
      .filter((place) => operations.ends[place] === event)
      .map((place) => `${operationText(run, place)}: ${ENDINGS[operations.state[place]]}`),
    ...run.lostOf(event).map((place) => lostMessage(run, place)),
  ];
}

/** What a client wanted: "put k1 = a", or only "Put". */
export function operationText(run: Run, place: number): string {
  return run.wordsOf(place).text || run.data.names[run.operations.type[place]];
}

/** A message that reached nobody: "Vote to n3 got lost". */
export function lostMessage(run: Run, place: number): string {
  return `${run.data.names[run.lost.type[place]]} to ${nodeName(run, run.lost.to[place])} got lost`;
}

/** News from the operating system, which a run keeps as events of the kind of timers. */
const SIGNALS = ['stop signal', 'connection refused', 'connection lost'];

const WHY_LOST: Record<string, string> = {
  lost: 'by chance',
  dropped: 'a fault dropped it',
  cut: 'the link was cut',
  down: 'the receiver was down',
  refused: 'the connection was refused',
  disconnected: 'its connection broke',
  corrupt: 'damaged on its way',
};

/** Why a message reached nobody. */
export function whyLost(why: string): string {
  return WHY_LOST[why] ?? why;
}
