import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Run } from '../run.ts';
import type { Filter } from './search.ts';
import { action, actor, count } from './words.ts';

/** Selects an event, and scrolls its panel into view if necessary. */
export type Choose = (event: number) => void;

/** Shows the events that match a filter. */
export type Search = (filter: Filter) => void;

/** A link that selects an event, labelled with its number, node and action. */
export function EventLink({ run, row, choose }: { run: Run; row: number; choose: Choose }) {
  const event = run.steps.event[row];
  return (
    <button type="button" class="event-link" onClick={() => choose(event)}>
      <span class="event-number">{event}</span>
      <b>{actor(run, row)}</b> <bdi>{action(run, row)}</bdi>
    </button>
  );
}

/** A link that filters the event table by a name. */
export function Find({ name, filter, search }: { name: string; filter: Filter; search: Search }) {
  return (
    <button type="button" class="event-link" title="Show its events" onClick={() => search(filter)}>
      <bdi>{name}</bdi>
    </button>
  );
}

/** The number of entries that a long list shows initially. */
const INITIAL_ENTRIES = 30;

/** A list that shows its first entries, and the rest on request. */
export function LongList({ name, items }: { name: string; items: (() => ComponentChildren)[] }) {
  const [whole, setWhole] = useState(false);
  const shown = whole ? items : items.slice(0, INITIAL_ENTRIES);
  return (
    <ul class="long-list" aria-label={name}>
      {shown.map((item, index) => (
        <li key={index}>{item()}</li>
      ))}
      {shown.length < items.length && (
        <li>
          <button type="button" onClick={() => setWhole(true)}>
            {`Show ${count(items.length - shown.length)} more`}
          </button>
        </li>
      )}
    </ul>
  );
}
