import { after, type Table } from '../table.ts';
import { SHAPE_CHANGES, type SHAPE_COLUMNS, TONES } from './data.ts';

export interface Log {
  /** The epoch at each index; it has holes where the log has gaps. */
  entries: number[];
  commit: number;
  snapshot: number;
}

export interface Cell {
  text: string;
  tone: (typeof TONES)[number];
  /** The event that set it. */
  event: number;
}

/** Replays the changes of a run's shapes up to any event. */
export class ShapeHistory {
  private readonly positions: Float64Array;
  /** The rows of each shape and subject. */
  private readonly rows = new Map<string, number[]>();
  private readonly clears: number[] = [];

  constructor(
    private readonly table: Table<typeof SHAPE_COLUMNS>,
    readonly texts: string[],
  ) {
    const last: number[] = [];
    this.positions = table.position.map((zigzag, row) => {
      const node = table.node[row];
      last[node] = (last[node] ?? 0) + (zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2);
      return last[node];
    });
    for (let row = 0; row < table.rows; row++) {
      const key = `${table.shape[row]} ${table.subject[row]}`;
      if (SHAPE_CHANGES[table.change[row]] === 'clear') this.clears.push(row);
      else if (!this.rows.get(key)?.push(row)) this.rows.set(key, [row]);
    }
  }

  private rowsOf(shape: number, subject: number): number[] {
    return this.rows.get(`${shape} ${subject}`) ?? [];
  }

  /** Returns the nodes that have a part in a shape at any time, in ascending order. */
  nodesOf(shape: number, subject: number): number[] {
    const nodes = new Set(this.rowsOf(shape, subject).map((row) => this.table.node[row]));
    return [...nodes].sort((a, b) => a - b);
  }

  /** Returns the distinct epochs of a log over the whole run, in ascending order. */
  epochsOf(shape: number): number[] {
    const epochs = new Set(this.rowsOf(shape, 0).map((row) => this.table.number[row]));
    return [...epochs].filter((epoch) => epoch > 0).sort((a, b) => a - b);
  }

  /** Returns each node's log after an event. */
  logsAt(shape: number, event: number): Map<number, Log> {
    const { table } = this;
    const logs = new Map<number, Log>();
    for (const row of this.rowsOf(shape, 0)) {
      if (table.event[row] > event) break;
      const log = logs.get(table.node[row]) ?? { entries: [], commit: 0, snapshot: 0 };
      logs.set(table.node[row], log);
      const [change, index] = [SHAPE_CHANGES[table.change[row]], this.positions[row]];
      if (change === 'entry') log.entries[index] = table.number[row];
      else if (change === 'truncate') log.entries.length = Math.min(log.entries.length, index + 1);
      else if (change === 'commit') log.commit = index;
      else log.snapshot = index;
    }
    return logs;
  }

  /** Returns a subject's cells after an event, by node and then by column or step. */
  cellsAt(shape: number, subject: number, event: number): Map<number, Cell[]> {
    const { table } = this;
    const cells = new Map<number, Cell[]>();
    const clears = this.clears.filter((row) => table.shape[row] === shape);
    for (const row of [...this.rowsOf(shape, subject), ...clears].sort((a, b) => a - b)) {
      if (table.event[row] > event) break;
      const isClear = SHAPE_CHANGES[table.change[row]] === 'clear';
      const own = (isClear ? undefined : cells.get(table.node[row])) ?? [];
      cells.set(table.node[row], own);
      if (isClear) continue;
      own[this.positions[row]] = {
        text: this.texts[table.text[row]],
        tone: TONES[table.number[row]],
        event: table.event[row],
      };
    }
    return cells;
  }

  /** Returns whether a shape is drawn once, instead of once for each subject. */
  isSingle(shape: number): boolean {
    return this.rowsOf(shape, 0).length > 0;
  }

  /** Returns the subjects of a shape that these events changed. */
  subjectsIn(shape: number, events: number[]): number[] {
    const { table } = this;
    const found = events.flatMap((event) => {
      const [from, to] = [after(table.event, event - 1), after(table.event, event)];
      return [...table.subject.subarray(from, to)].filter(
        (subject, row) => subject > 0 && table.shape[from + row] === shape,
      );
    });
    return [...new Set(found)];
  }

  /**
   * Returns the subject that changed last up to an event, or else the one that changes first; 0 if
   * there is none.
   *
   * @param among the candidates; all if it is empty
   */
  subjectAt(shape: number, event: number, among: number[]): number {
    const { table } = this;
    const fits = (row: number) =>
      table.shape[row] === shape &&
      table.subject[row] > 0 &&
      (among.length === 0 || among.includes(table.subject[row]));
    const next = after(table.event, event);
    for (let row = next - 1; row >= 0; row--) if (fits(row)) return table.subject[row];
    for (let row = next; row < table.rows; row++) if (fits(row)) return table.subject[row];
    return 0;
  }
}
