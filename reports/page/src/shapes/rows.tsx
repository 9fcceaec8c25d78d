import { NOT_KEPT, valueWords } from '../field-words.ts';
import type { State } from '../node-states.ts';
import type { Run } from '../run.ts';
import type { ShapeData } from './data.ts';
import type { ShapeHistory } from './history.ts';

const MAX_ROWS = 7;

/** What each kind of shape is drawn from. */
export interface ShapeProps {
  run: Run;
  history: ShapeHistory;
  shape: ShapeData;
  /** The index of the shape. */
  index: number;
  event: number;
}

/** Of too many nodes, returns those of the story, and then those that stand out. */
export function shownNodes(run: Run, all: number[], standsOut: (node: number) => boolean) {
  const first = new Set([...run.data.story.lanes, ...all.filter(standsOut), ...all]);
  const shown = new Set([...first].filter((node) => all.includes(node)).slice(0, MAX_ROWS));
  return all.filter((node) => shown.has(node));
}

export function omitted(shown: number[], all: number[]): string {
  return shown.length < all.length ? ` (${shown.length} of ${all.length} nodes)` : '';
}

export function NodeName({ name, state }: { name: string; state: State | undefined }) {
  return (
    <th scope="row">
      {name}
      {state === null && <span class="down"> down</span>}
    </th>
  );
}

/** Formats a field of a node's state, which is undefined if the page lacks the event. */
export function fieldText(state: State | undefined, field: string): string {
  return state === undefined ? NOT_KEPT : valueWords(state?.get(field));
}
