import { CHANGES, type RunData, type STATES } from './data.ts';
import type { Table } from './table.ts';

/** The value of a field; null if the page did not keep it. */
export type Value = string | null;

/** The state that a node exposes, by field name; null while the node is down. */
export type State = Map<string, Value> | null;

/** All states are snapshotted after this many changes, so that any event is reached quickly. */
const CHANGES_PER_SNAPSHOT = 2_000;

/** Replays the table of state changes. */
export class NodeStates {
  private readonly snapshots: State[][];
  /** The number that each increase or decrease leads to. */
  private readonly numbers: Float64Array;

  constructor(
    private readonly data: RunData,
    readonly table: Table<typeof STATES>,
    private readonly texts: string[],
  ) {
    this.snapshots = [data.nodes.map(() => null)];
    const last = new Map<number, number>();
    this.numbers = table.value.map((distance, row) => {
      const change = CHANGES[table.change[row]];
      if (change !== 'increase' && change !== 'decrease') return 0;
      const key = table.node[row] * data.names.length + table.field[row];
      const number = (last.get(key) ?? 0) + (change === 'increase' ? distance : -distance);
      last.set(key, number);
      return number;
    });
  }

  /** Returns the state of each node after a number of rows. */
  after(rows: number): State[] {
    const wanted = Math.floor(rows / CHANGES_PER_SNAPSHOT);
    while (this.snapshots.length <= wanted) {
      const made = this.snapshots.length;
      this.snapshots.push(
        this.changed(
          this.snapshots[made - 1],
          (made - 1) * CHANGES_PER_SNAPSHOT,
          made * CHANGES_PER_SNAPSHOT,
        ),
      );
    }
    return this.changed(this.snapshots[wanted], wanted * CHANGES_PER_SNAPSHOT, rows);
  }

  private changed(before: State[], from: number, to: number): State[] {
    const result = before.map((state) => state && new Map(state));
    const { table } = this;
    for (let row = from; row < to; row++) {
      const node = table.node[row];
      const change = CHANGES[table.change[row]];
      if (change === 'down' || change === 'up') {
        result[node] = change === 'up' ? new Map() : null;
      } else {
        result[node] ??= new Map();
        result[node].set(this.data.names[table.field[row]], this.value(row));
      }
    }
    return result;
  }

  private value(row: number): Value {
    const change = CHANGES[this.table.change[row]];
    if (change === 'not kept') return null;
    return change === 'text' ? this.texts[this.table.value[row]] : String(this.numbers[row]);
  }
}
