import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Run } from '../run.ts';
import type { Choose } from './links.tsx';
import {
  type Choice,
  type Filter,
  factsOf,
  find,
  lostTypesOf,
  matchIndex,
  NO_FILTER,
  neighbour,
  searchText,
  typesOf,
} from './search.ts';
import { useWheelPassThrough } from './wheel.ts';
import { action, actor, count, counted, kindOf, moment, outcomes } from './words.ts';

/** Height of a row, as in the stylesheet. */
const ROW = 28;
/** The number of extra rows rendered above and below the visible ones. */
const OVERSCAN = 8;
/** The most characters in a row; the selected event's panel shows the full text. */
const SHOWN = 300;

interface Props {
  run: Run;
  event: number;
  choose: Choose;
  filter: Filter;
  setFilter(filter: Filter): void;
}

/** A virtualized table of all events, with search and filters. */
export function Events({ run, event, choose, filter, setFilter }: Props) {
  const found = useMemo(() => find(run, filter), [run, filter]);
  const chosen = run.row(event);
  const go = (row: number | undefined) => {
    if (row !== undefined) choose(run.steps.event[row]);
  };
  return (
    <>
      <Filters
        run={run}
        filter={filter}
        setFilter={setFilter}
        next={(step) => go(neighbour(found, chosen, step))}
      />
      <Count run={run} found={found} chosen={chosen} clear={() => setFilter(NO_FILTER)} />
      {!run.hasAllDetails() && (
        <p class="faint">
          Facts and contents were kept for only some events; the search and its counts cover those.
        </p>
      )}
      <Rows run={run} found={found} searchText={searchText(run, filter)} chosen={chosen} go={go} />
    </>
  );
}

interface FiltersProps {
  run: Run;
  filter: Filter;
  setFilter(filter: Filter): void;
  next(step: 1 | -1): void;
}

function Filters({ run, filter, setFilter, next }: FiltersProps) {
  const types = useMemo(
    () => [
      { name: 'Messages', choices: typesOf(run, 'message') },
      { name: 'Lost messages, where they were sent', choices: lostTypesOf(run) },
      { name: 'Operations', choices: typesOf(run, 'operation') },
      { name: 'Timers', choices: typesOf(run, 'timer') },
      { name: 'Faults', choices: typesOf(run, 'fault') },
    ],
    [run],
  );
  const facts = useMemo(() => factsOf(run), [run]);
  const nodes = run.data.nodes.map(({ name }, key) => ({ key, label: name, count: 0 }));
  return (
    <search class="filters">
      <input
        type="search"
        aria-label="Search in the events"
        placeholder="Search facts, messages, types"
        title="Enter goes to the next hit, with Shift to the one before"
        value={filter.text}
        onInput={(input) => setFilter({ ...filter, text: input.currentTarget.value })}
        onKeyDown={(key) => {
          if (key.key === 'Enter') next(key.shiftKey ? -1 : 1);
        }}
      />
      <Select
        name="Node"
        all="All nodes"
        value={filter.node}
        groups={[{ name: '', choices: nodes }]}
        set={(node) => setFilter({ ...filter, node })}
      />
      <Select
        name="Type"
        all="All types"
        value={filter.type}
        groups={types}
        set={(type) => setFilter({ ...filter, type })}
      />
      <Select
        name="Fact"
        all="All facts"
        value={filter.fact}
        groups={[{ name: '', choices: facts }]}
        set={(fact) => setFilter({ ...filter, fact })}
      />
    </search>
  );
}

interface SelectProps {
  name: string;
  all: string;
  value: number;
  groups: { name: string; choices: Choice[] }[];
  set(value: number): void;
}

function Select({ name, all, value, groups, set }: SelectProps) {
  const options = (choices: Choice[]) =>
    choices.map(({ key, label, count: times }) => (
      <option key={key} value={key}>
        {times > 0 ? `${label.slice(0, 60)} (${count(times)})` : label.slice(0, 60)}
      </option>
    ));
  const filled = groups.filter(({ choices }) => choices.length > 0);
  if (filled.length === 0) return null;
  return (
    <select
      aria-label={name}
      class={value < 0 ? '' : 'on'}
      value={value}
      onChange={(change) => set(Number(change.currentTarget.value))}
    >
      <option value={-1}>{all}</option>
      {filled.map(({ name: group, choices }) =>
        group === '' ? (
          options(choices)
        ) : (
          <optgroup key={group} label={group}>
            {options(choices)}
          </optgroup>
        ),
      )}
    </select>
  );
}

interface CountProps {
  run: Run;
  found: Int32Array;
  chosen: number;
  clear(): void;
}

/** Shows the number of matches, and whether the selected event is among them. */
function Count({ run, found, chosen, clear }: CountProps) {
  const all = run.steps.rows;
  if (found.length === all) {
    return (
      <p class="count" role="status">
        {all < run.data.events && `${count(all)} of `}
        {counted(run.data.events, 'event')}
        <span class="hint">click into the list to scroll it</span>
      </p>
    );
  }
  const index = matchIndex(found, chosen);
  return (
    <p class="count" role="status">
      <span>
        {index < 0
          ? `${counted(found.length, 'hit')} in ${counted(all, 'event')}`
          : `hit ${count(index + 1)} of ${count(found.length)}`}
        {index < 0 && chosen >= 0 && ' · the chosen event is hidden'}
      </span>
      <button type="button" onClick={clear}>
        Show all
      </button>
    </p>
  );
}

interface RowsProps {
  run: Run;
  found: Int32Array;
  searchText: string;
  chosen: number;
  go(row: number | undefined): void;
}

function Rows({ run, found, searchText, chosen, go }: RowsProps) {
  const box = useRef<HTMLDivElement>(null);
  const [seen, setSeen] = useState({ top: 0, height: 600 });
  useWheelPassThrough(box);
  const index = matchIndex(found, chosen);
  const look = () => {
    if (box.current) setSeen({ top: box.current.scrollTop, height: box.current.clientHeight });
  };
  useEffect(() => {
    const observer = new ResizeObserver(look);
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const rows = box.current;
    if (!rows || index < 0) return;
    const top = index * ROW;
    if (top < rows.scrollTop || top + ROW > rows.scrollTop + rows.clientHeight) {
      rows.scrollTop = top - rows.clientHeight / 2;
    }
  }, [index, found]);
  const keys: Record<string, () => number | undefined> = {
    ArrowDown: () => found[index < 0 ? 0 : index + 1],
    ArrowUp: () => found[index - 1],
    Home: () => found[0],
    End: () => found[found.length - 1],
  };
  const first = Math.max(0, Math.floor(seen.top / ROW) - OVERSCAN);
  const last = Math.min(found.length, Math.ceil((seen.top + seen.height) / ROW) + OVERSCAN);
  return (
    <div
      ref={box}
      class="rows"
      role="listbox"
      aria-label="Events"
      tabIndex={0}
      aria-activedescendant={index < 0 ? undefined : `event-${run.steps.event[chosen]}`}
      onScroll={look}
      onKeyDown={(key) => {
        const way = keys[key.key];
        if (!way || key.ctrlKey || key.metaKey || key.altKey) return;
        key.preventDefault();
        key.stopPropagation();
        go(way());
      }}
    >
      <div style={{ height: `${found.length * ROW}px` }}>
        <div style={{ transform: `translateY(${first * ROW}px)` }}>
          {Array.from(found.subarray(first, last), (row) => (
            <Row
              key={row}
              run={run}
              row={row}
              searchText={searchText}
              chosen={row === chosen}
              go={go}
            />
          ))}
        </div>
      </div>
      {found.length === 0 && <p class="faint">No event matches.</p>}
    </div>
  );
}

interface RowProps {
  run: Run;
  row: number;
  /** The search text in lower case; matching parts come first, because the row may be cut off. */
  searchText: string;
  chosen: boolean;
  go(row: number): void;
}

function Row({ run, row, searchText, chosen, go }: RowProps) {
  const event = run.steps.event[row];
  const lacks = (words: string) => Number(!words.toLowerCase().includes(searchText));
  const said = outcomes(run, event)
    .sort((one, other) => lacks(one) - lacks(other))
    .join(' · ');
  const dimmed = said === '' && kindOf(run, row) === 'sync';
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list handles the keys
    // biome-ignore lint/a11y/useFocusableInteractive: the list has the focus
    <div
      class={dimmed ? 'row dull' : 'row'}
      id={`event-${event}`}
      role="option"
      aria-selected={chosen}
      onClick={() => go(row)}
    >
      <span class="event-number">{event}</span>
      <span class="time">{moment(run.steps.time[row])}</span>
      <b>{actor(run, row)}</b>
      <bdi class="deed">{action(run, row).slice(0, SHOWN)}</bdi>
      <bdi class="said">{said.slice(0, SHOWN)}</bdi>
    </div>
  );
}
