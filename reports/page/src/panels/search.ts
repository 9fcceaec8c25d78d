import { type FaultData, KINDS, type RunData } from '../data.ts';
import { faultText } from '../event-text.ts';
import type { Run } from '../run.ts';
import { after } from '../table.ts';
import { action, kindOf, lostMessage } from './words.ts';

/** A filter for the event table. */
export interface Filter {
  /** A case-insensitive search in all texts of an event. */
  text: string;
  /** An index into `nodes`, or -1. */
  node: number;
  /** Kind and type of a step as `typeKey` gives them, or -1. */
  type: number;
  /** A fact type, as an index into `names`, or -1. */
  fact: number;
}

export const NO_FILTER: Filter = { text: '', node: -1, type: -1, fact: -1 };

/** A pseudo-kind for lost messages, which match the events that sent them. */
export const LOST_KIND = KINDS.length;

/** Encodes a step's kind and type as one number, since a message and a timer may share a name. */
export function typeKey(kind: number, type: number): number {
  return type * (KINDS.length + 1) + kind;
}

/** Decodes the type from a `typeKey`, as an index into `names`. */
export function typeOf(key: number): number {
  return Math.floor(key / (KINDS.length + 1));
}

/** A filter with names in place of indexes, which holds in any run. */
export interface NamedFilter {
  text: string;
  node?: string;
  kind: number;
  type?: string;
  fact?: string;
}

export function namedFilter({ text, node, type, fact }: Filter, data: RunData): NamedFilter {
  return {
    text,
    node: data.nodes[node]?.name,
    kind: type - typeKey(0, typeOf(type)),
    type: data.names[typeOf(type)],
    fact: data.names[fact],
  };
}

/** Returns the filter for a run, without the conditions on names that the run lacks. */
export function indexedFilter(named: NamedFilter, { nodes, names }: RunData): Filter {
  const index = (name: string | undefined) => (name === undefined ? -1 : names.indexOf(name));
  return {
    text: named.text,
    node: nodes.findIndex((node) => node.name === named.node),
    type: index(named.type) < 0 ? -1 : typeKey(named.kind, index(named.type)),
    fact: index(named.fact),
  };
}

export interface Choice {
  key: number;
  label: string;
  count: number;
}

/** Returns the types of the steps of one kind, the most frequent first. */
export function typesOf(run: Run, kind: (typeof KINDS)[number]): Choice[] {
  const index = KINDS.indexOf(kind);
  const types = new Map<number, number>();
  for (let row = 0; row < run.steps.rows; row++) {
    if (run.steps.kind[row] === index) add(types, run.steps.type[row]);
  }
  return choices(run, types).map((choice) => ({ ...choice, key: typeKey(index, choice.key) }));
}

/** Returns the types of lost messages whose sending event was kept, the most frequent first. */
export function lostTypesOf(run: Run): Choice[] {
  const types = new Map<number, number>();
  run.lost.type.forEach((type, index) => {
    if (run.row(run.lost.event[index]) >= 0) add(types, type);
  });
  return choices(run, types).map((choice) => ({ ...choice, key: typeKey(LOST_KIND, choice.key) }));
}

/** Returns the searchable fact types, the most frequent first. */
export function factsOf(run: Run): Choice[] {
  const types = new Map<number, number>();
  for (const type of run.details.facts.type) add(types, type);
  return choices(run, types);
}

export function add(counts: Map<number, number>, key: number): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function choices(run: Run, counts: Map<number, number>): Choice[] {
  return [...counts]
    .map(([key, count]) => ({ key, label: run.data.names[key], count }))
    .sort((one, other) => other.count - one.count || one.label.localeCompare(other.label));
}

/** Returns the rows that match a filter, ascending. */
export function find(run: Run, filter: Filter): Int32Array {
  const { steps } = run;
  const text = filter.text.trim().toLowerCase();
  const texts = text === '' ? null : rowsContaining(run, text);
  const facts = filter.fact < 0 ? null : rowsWithFact(run, filter.fact);
  const types = filter.type < 0 ? null : rowsOfType(run, filter.type);
  const nodes = filter.node < 0 ? null : rowsOfNode(run, filter.node);
  const found = new Int32Array(steps.rows);
  let hits = 0;
  for (let row = 0; row < steps.rows; row++) {
    if (texts && !texts[row]) continue;
    if (facts && !facts[row]) continue;
    if (types && !types[row]) continue;
    if (nodes && !nodes[row]) continue;
    found[hits++] = row;
  }
  return found.subarray(0, hits);
}

/** Returns the text that a matching row should show first: the query, or the lost message. */
export function searchText(run: Run, { text, type }: Filter): string {
  const lost = type >= 0 && type % (KINDS.length + 1) === LOST_KIND;
  return (text.trim() || (lost ? run.data.names[typeOf(type)] : '')).toLowerCase();
}

/** Returns a row's index among the matches, or -1. */
export function matchIndex(found: Int32Array, row: number): number {
  const index = after(found, row) - 1;
  return index >= 0 && found[index] === row ? index : -1;
}

/** Returns the next or previous match, wrapping around at the ends. */
export function neighbour(found: Int32Array, row: number, step: 1 | -1): number {
  const until = after(found, row);
  const index = step > 0 ? until : until - (found[until - 1] === row ? 2 : 1);
  return found[(index + found.length) % found.length];
}

function rowsContaining(run: Run, text: string): Uint8Array {
  const { details, lost } = run;
  const matches = (each: string) => each.toLowerCase().includes(text);
  const rows = rowsByAction(run, matches);
  const look = (texts: { event: number[] }, words: string[]) =>
    texts.event.forEach((event, index) => {
      if (matches(words[index])) mark(run, rows, event);
    });
  look(details.facts, details.facts.words);
  look(details.contents, details.contents.text);
  look(details.held, details.held.why);
  const facts = run.data.names.map(matches);
  details.facts.event.forEach((event, index) => {
    if (facts[details.facts.type[index]]) mark(run, rows, event);
  });
  details.operations.place.forEach((operation, index) => {
    if (matches(details.operations.text[index])) mark(run, rows, run.operations.ends[operation]);
  });
  for (let index = 0; index < lost.rows; index++) {
    if (matches(lostMessage(run, index))) mark(run, rows, lost.event[index]);
  }
  for (const fault of run.data.faults) {
    if (matches(faultText(fault))) markFault(run, rows, fault);
  }
  return rows;
}

/** The text of these kinds varies per event, so only their type is matched here. */
const VARIABLE_TEXT_KINDS = new Set(['operation', 'fault', 'fault ends']);

/** Marks the rows whose action matches. Few actions are distinct, so results are cached. */
function rowsByAction(run: Run, wanted: (action: string) => boolean): Uint8Array {
  const { steps, data } = run;
  const known = new Map<number, boolean>();
  return Uint8Array.from({ length: steps.rows }, (_, row) => {
    const sender = steps.node[run.causeRow(row)] ?? -1;
    const type = typeKey(steps.kind[row], steps.type[row]);
    const key = type * (data.nodes.length + 2) + sender + 1;
    let hit = known.get(key);
    if (hit === undefined) {
      const name = data.names[steps.type[row]];
      hit = wanted(
        VARIABLE_TEXT_KINDS.has(kindOf(run, row)) ? name : `${name} ${action(run, row)}`,
      );
      known.set(key, hit);
    }
    return Number(hit);
  });
}

function rowsWithFact(run: Run, type: number): Uint8Array {
  const { facts } = run.details;
  const rows = new Uint8Array(run.steps.rows);
  facts.event.forEach((event, index) => {
    if (facts.type[index] === type) mark(run, rows, event);
  });
  return rows;
}

function mark(run: Run, rows: Uint8Array, event: number): void {
  const row = run.row(event);
  if (row >= 0) rows[row] = 1;
}

function markFault(run: Run, rows: Uint8Array, { event }: FaultData): void {
  mark(run, rows, event);
  for (const row of run.effectRows(run.row(event))) {
    if (kindOf(run, row) === 'fault ends') rows[row] = 1;
  }
}

/** Marks a node's events, and the faults that affected it. */
function rowsOfNode(run: Run, node: number): Uint8Array {
  const rows = Uint8Array.from(run.steps.node, (each, row) =>
    Number(each === node && !kindOf(run, row).startsWith('fault')),
  );
  for (const fault of run.data.faults) {
    if (fault.nodes.includes(node)) markFault(run, rows, fault);
  }
  return rows;
}

/** Marks the steps of a type, or the steps that sent lost messages of that type. */
function rowsOfType(run: Run, wanted: number): Uint8Array {
  const { steps, lost } = run;
  const rows = Uint8Array.from(steps.type, (type, row) =>
    Number(typeKey(steps.kind[row], type) === wanted),
  );
  lost.type.forEach((type, index) => {
    if (typeKey(LOST_KIND, type) === wanted) mark(run, rows, lost.event[index]);
  });
  return rows;
}
