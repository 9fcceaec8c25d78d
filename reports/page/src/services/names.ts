import type { EdgeData } from './data.ts';

/** The characters that fit a line of a service's box, and the label of an edge. */
const LINE_LENGTH = 22;
const LABEL_LENGTH = 20;

/** Breaks a service's name into lines, after a hyphen where possible. */
export function nameLines(name: string): string[] {
  const line = `.{1,${LINE_LENGTH}}$|.{1,${LINE_LENGTH - 1}}-|.{${LINE_LENGTH}}`;
  return name.match(new RegExp(line, 'g')) ?? [name];
}

/** Shortens a long name to its callee, or to the callee's end, in which similar names differ. */
export function edgeLabel({ from, to }: Pick<EdgeData, 'from' | 'to'>): string {
  const words = to.split('-');
  const ends = words.map((_, index) => `→ ${index > 0 ? '…' : ''}${words.slice(index).join('-')}`);
  return [`${from} → ${to}`, ...ends].find((name) => name.length <= LABEL_LENGTH) ?? `→ ${to}`;
}
