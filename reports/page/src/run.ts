import { type Details, LOST, OPERATIONS, type RunData, STATES, STEPS, type Story } from './data.ts';
import type { NodeLogsData } from './node-logs/data.ts';
import { NodeStates, type State } from './node-states.ts';
import { SHAPE_COLUMNS } from './shapes/data.ts';
import { ShapeHistory } from './shapes/history.ts';
import { after, type Table, unpack, unpackJson } from './table.ts';

/** A decompressed run, with lookups for the content, cause and effects of each event. */
export class Run {
  private omitted?: { from: number; to: number }[];
  private effects?: { from: Int32Array; rows: Int32Array };
  private lostBy?: Map<number, number[]>;
  private begunBy?: Map<number, number[]>;
  private endedBy?: Map<number, number[]>;

  private constructor(
    readonly data: RunData,
    readonly steps: Table<typeof STEPS>,
    readonly lost: Table<typeof LOST>,
    readonly operations: Table<typeof OPERATIONS>,
    private readonly states: NodeStates,
    readonly details: Details,
    readonly logs: NodeLogsData | null,
    /** Null if the system draws no state. */
    readonly shapes: ShapeHistory | null,
  ) {}

  static async load(data: RunData): Promise<Run> {
    const [steps, lost, operations, changes, details, logs, drawn] = await Promise.all([
      unpack(data.steps, STEPS),
      unpack(data.lost, LOST),
      unpack(data.operations, OPERATIONS),
      unpack(data.states, STATES),
      unpackJson<Details>(data.details),
      data.nodeLogs ? unpackJson<NodeLogsData>(data.nodeLogs) : null,
      data.shapes?.changes.rows ? unpack(data.shapes.changes, SHAPE_COLUMNS) : null,
    ]);
    const states = new NodeStates(data, changes, details.stateTexts);
    const shapes = drawn && new ShapeHistory(drawn, details.shapeTexts ?? []);
    return new Run(data, steps, lost, operations, states, details, logs, shapes);
  }

  /** Returns the same run with the story of a moment. */
  telling(story: Story): Run {
    const { steps, lost, operations, states, details, logs, shapes } = this;
    // A story of one key or transaction has no use for the leaders of others.
    const leaders = story.subjects?.length ? [] : this.data.leaders;
    const data: RunData = { ...this.data, story, leaders, opening: 'moment' };
    return new Run(data, steps, lost, operations, states, details, logs, shapes);
  }

  /** Returns the row of an event, or -1 if it was omitted. */
  row(event: number): number {
    // Most runs keep all events, and then the event's number gives the row directly.
    const guess = event - this.steps.event[0];
    if (this.steps.event[guess] === event) return guess;
    const row = this.rowUntil(event);
    return this.steps.event[row] === event ? row : -1;
  }

  /** Returns the row of the last kept event up to this one, or -1. */
  rowUntil(event: number): number {
    return after(this.steps.event, event) - 1;
  }

  /** Returns the row of the last event up to a time, or -1. */
  rowAt(time: number): number {
    return after(this.steps.time, time) - 1;
  }

  /** Returns the row of a step's cause, or -1. */
  causeRow(row: number): number {
    const distance = this.steps.cause[row];
    return distance ? this.row(this.steps.event[row] - distance) : -1;
  }

  /** Returns the rows that a step caused, such as its messages' deliveries and its timers. */
  effectRows(row: number): Int32Array {
    this.effects ??= this.effectsByCause();
    const { from, rows } = this.effects;
    return rows.subarray(from[row], from[row + 1]);
  }

  /** Builds an adjacency list: all effects grouped by cause, and the offset of each group. */
  private effectsByCause(): { from: Int32Array; rows: Int32Array } {
    const causes = Int32Array.from(this.steps.cause, (_, row) => this.causeRow(row));
    const from = new Int32Array(causes.length + 1);
    for (const cause of causes) {
      if (cause >= 0) from[cause + 1]++;
    }
    for (let row = 0; row < causes.length; row++) from[row + 1] += from[row];
    const next = from.slice();
    const rows = new Int32Array(from[causes.length]);
    causes.forEach((cause, row) => {
      if (cause >= 0) rows[next[cause]++] = row;
    });
    return { from, rows };
  }

  /** Returns the indexes of an event's facts in `details.facts`. */
  factsOf(event: number): number[] {
    return places(this.details.facts.event, event);
  }

  /** Returns the content of an event's message or operation, if it was kept. */
  contentOf(event: number): string {
    const [index] = places(this.details.contents.event, event);
    return index === undefined ? '' : this.details.contents.text[index];
  }

  /** Returns the indexes of an event's delays in `details.held`. */
  heldOf(event: number): number[] {
    return places(this.details.held.event, event);
  }

  /** Returns the indexes in `lost` of the messages that an event sent. */
  lostOf(event: number): number[] {
    this.lostBy ??= group(this.lost.event);
    return this.lostBy.get(event) ?? [];
  }

  /** Returns the indexes of the operations that began or ended in an event. */
  operationsOf(event: number): number[] {
    this.begunBy ??= group(this.operations.begins);
    this.endedBy ??= group(this.operations.ends);
    return [...(this.begunBy.get(event) ?? []), ...(this.endedBy.get(event) ?? [])];
  }

  /** Returns an operation's description and result; both are empty if they were not kept. */
  wordsOf(operation: number): { text: string; result: string } {
    const [index] = places(this.details.operations.place, operation);
    const { text, result } = this.details.operations;
    return { text: text[index] ?? '', result: result[index] ?? '' };
  }

  /** Returns whether the facts, the content and the delays of an event were kept. */
  hasDetails(event: number): boolean {
    return this.details.events.some(([first, last]) => first <= event && event <= last);
  }

  /** Returns whether every text of every event on the page was kept. */
  hasAllDetails(): boolean {
    const { events, operations } = this.details;
    return (
      events.some(([first]) => first <= 1) &&
      events.every(([first], index) => index === 0 || first === events[index - 1][1] + 1) &&
      operations.place.length === this.operations.rows
    );
  }

  /** Returns the intervals of time whose events were omitted. */
  omittedTimes(): { from: number; to: number }[] {
    if (this.omitted) return this.omitted;
    const { event, time, rows } = this.steps;
    this.omitted = [];
    for (let row = 0; row <= rows; row++) {
      if ((event[row] ?? this.data.events + 1) > (event[row - 1] ?? 0) + 1)
        this.omitted.push({ from: time[row - 1] ?? 0, to: time[row] ?? this.data.end });
    }
    return this.omitted;
  }

  /**
   * Returns the state of each node after an event, by node index. It is known only for the events
   * on the page, and for the event before each of them.
   */
  statesAt(event: number): State[] | undefined {
    if (this.row(event) < 0 && this.row(event + 1) < 0) return undefined;
    return this.states.after(after(this.states.table.event, event));
  }
}

/** Maps each non-zero value to its indexes. */
function group(values: ArrayLike<number>): Map<number, number[]> {
  const groups = new Map<number, number[]>();
  for (let index = 0; index < values.length; index++) {
    const value = values[index];
    if (value === 0) continue;
    const found = groups.get(value);
    if (found) {
      found.push(index);
    } else {
      groups.set(value, [index]);
    }
  }
  return groups;
}

/** Returns all indexes of a value in an ascending array. */
function places(values: ArrayLike<number>, value: number): number[] {
  const last = after(values, value);
  const found: number[] = [];
  for (let index = last - 1; index >= 0 && values[index] === value; index--) {
    found.unshift(index);
  }
  return found;
}
