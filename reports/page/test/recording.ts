import { deflateSync } from 'node:zlib';
import type { OperationState } from '../src/common-data.ts';
import {
  CHANGES,
  type Details,
  type FaultData,
  type FiguresData,
  KINDS,
  LOST,
  type Mark,
  type NodeData,
  OPERATIONS,
  type RunData,
  STATES,
  STEPS,
} from '../src/data.ts';
import { pack } from './pack.ts';

/** How the clients of samples fared. */
export const FIGURES: FiguresData = { due: 1_200, succeeded: 1_197 };

/** Something that happened; its number is known once all of the run is. */
export interface Happening {
  event: number;
  readonly time: number;
  readonly node: number;
  readonly kind: (typeof KINDS)[number];
  readonly type: string;
  readonly cause?: Happening;
  readonly message: number;
  readonly facts: [string, string][];
  readonly state: Record<string, string>;
  readonly down?: boolean;
  readonly content?: string;
  /** What held the message back, and for how long. */
  readonly held?: [number, string];
}

interface Operation {
  client: number;
  begins: Happening;
  ends?: Happening;
  to: number;
  type: string;
  text: string;
  state: OperationState;
  result: string;
}

const OPERATION_STATES: OperationState[] = ['ok', 'failed', 'unknown'];

/** Writes down a made-up run, in any order, and packs it as the program does. */
export class Recording {
  readonly nodes: NodeData[];
  private readonly happenings: Happening[] = [];
  private readonly losses: {
    cause: Happening;
    time: number;
    to: number;
    type: string;
    why: string;
  }[] = [];
  private readonly operations: Operation[] = [];
  private readonly names = new Map<string, number>([['', 0]]);
  private messages = 0;

  constructor(servers: number, clients: number) {
    const named = (prefix: string, kind: NodeData['kind'], count: number) =>
      Array.from({ length: count }, (_, place) => ({ name: `${prefix}${place + 1}`, kind }));
    this.nodes = [...named('c', 'client', clients), ...named('n', 'server', servers)];
  }

  node(name: string): number {
    return this.nodes.findIndex((node) => node.name === name);
  }

  /** An event of a node that is no arrival. */
  event(
    time: number,
    node: string,
    kind: Happening['kind'],
    type: string,
    more: Partial<Happening> = {},
  ): Happening {
    const happening: Happening = {
      event: 0,
      time,
      node: this.node(node),
      kind,
      type,
      message: 0,
      facts: [],
      state: {},
      ...more,
    };
    this.happenings.push(happening);
    return happening;
  }

  /** A message that arrives after so many microseconds. */
  send(
    cause: Happening,
    to: string,
    type: string,
    took: number,
    more: Partial<Happening> = {},
  ): Happening {
    const message = ++this.messages;
    return this.event(cause.time + took, to, 'message', type, { cause, message, ...more });
  }

  lose(cause: Happening, to: string, type: string, took: number, why: string): void {
    this.losses.push({ cause, time: cause.time + took, to: this.node(to), type, why });
  }

  operation(
    begins: Happening,
    ends: Happening | number,
    text: string,
    result: string,
    state: OperationState = 'ok',
  ): void {
    this.operations.push({
      client: begins.node,
      begins,
      ends: typeof ends === 'number' ? undefined : ends,
      to: typeof ends === 'number' ? ends : ends.time,
      type: text.split(' ')[0],
      text,
      state,
      result,
    });
  }

  /** A fact to look at, which its event reported. */
  mark(of: Happening, label: string, value: number, words: string, culprit = false): () => Mark {
    return () => ({ event: of.event, node: of.node, label, value, culprit, words });
  }

  /** Numbers the events and packs them; details are kept of the last ones only. */
  finish(
    keepDetailsOf = 20_000,
  ): Pick<
    RunData,
    'nodes' | 'names' | 'steps' | 'lost' | 'operations' | 'states' | 'details' | 'events' | 'end'
  > {
    this.happenings.sort((a, b) => a.time - b.time);
    this.happenings.forEach((happening, place) => {
      happening.event = place + 1;
    });
    const steps = this.happenings.map((each) => [
      each.event,
      each.time,
      each.node,
      KINDS.indexOf(each.kind),
      this.name(each.type),
      each.cause ? each.event - each.cause.event : 0,
      each.message,
    ]);
    this.losses.sort((a, b) => a.time - b.time);
    const lost = this.losses.map(({ cause, time, to, type, why }) => [
      cause.event,
      time,
      cause.node,
      to,
      this.name(type),
      this.name(why),
      ++this.messages,
    ]);
    this.operations.sort((a, b) => a.begins.time - b.begins.time);
    const operations = this.operations.map((each) => [
      each.client,
      each.begins.time,
      each.to - each.begins.time,
      0,
      OPERATION_STATES.indexOf(each.state),
      this.name(each.type),
      each.begins.event,
      each.ends?.event ?? 0,
    ]);
    const details = this.details(keepDetailsOf);
    const states = this.happenings.flatMap(({ event, node, down, state }) =>
      down
        ? [[event, node, 0, CHANGES.indexOf('down'), 0]]
        : Object.entries(state).map(([field, value]) => [
            ...[event, node, this.name(field), CHANGES.indexOf('text')],
            details.stateTexts.push(value) - 1,
          ]),
    );
    return {
      nodes: this.nodes,
      names: [...this.names.keys()],
      steps: pack(STEPS, steps),
      lost: pack(LOST, lost),
      operations: pack(OPERATIONS, operations),
      states: pack(STATES, states),
      details: deflateSync(JSON.stringify(details)).toString('base64'),
      events: this.happenings.length,
      end: this.happenings[this.happenings.length - 1].time,
    };
  }

  private details(last: number): Details {
    const details: Details = {
      events: [[Math.max(1, this.happenings.length - last + 1), this.happenings.length]],
      facts: { event: [], node: [], type: [], words: [] },
      contents: { event: [], text: [] },
      stateTexts: [],
      held: { event: [], time: [], why: [] },
      operations: { place: [], text: [], result: [] },
      scenario: 'name: sample\nseed: 1\nabout: </script><b>no markup</b>\n',
    };
    const { facts, contents } = details;
    for (const each of this.happenings) {
      const { event, node } = each;
      if (event <= this.happenings.length - last) continue;
      for (const [type, words] of each.facts) {
        facts.event.push(event);
        facts.node.push(node);
        facts.type.push(this.name(type));
        facts.words.push(words);
      }
      if (each.content) {
        contents.event.push(event);
        contents.text.push(each.content);
      }
      if (each.held) {
        details.held.event.push(event);
        details.held.time.push(each.held[0]);
        details.held.why.push(each.held[1]);
      }
    }
    this.operations.forEach(({ text, result }, place) => {
      if (place < this.operations.length - last) return;
      details.operations.place.push(place);
      details.operations.text.push(text);
      details.operations.result.push(result);
    });
    return details;
  }

  private name(text: string): number {
    const known = this.names.get(text);
    if (known !== undefined) return known;
    this.names.set(text, this.names.size);
    return this.names.size - 1;
  }
}

/** A fault with what most have in common. */
export function fault(
  kind: string,
  label: string,
  nodes: number[],
  from: number,
  to: number,
  more: Partial<FaultData> = {},
): FaultData {
  return {
    kind,
    label,
    nodes,
    sides: [],
    from,
    to,
    event: 0,
    effects: [],
    skipped: '',
    ...more,
  };
}
