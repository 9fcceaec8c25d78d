import './panels.css';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useKept } from '../kept.ts';
import { LikelihoodPanel } from '../likelihood/panel.tsx';
import { NodeLogs } from '../node-logs/index.tsx';
import type { Run } from '../run.ts';
import { Availability } from '../service-levels/rows.tsx';
import { Services } from '../services/index.tsx';
import type { View } from '../view.ts';
import { Charts, chartsBesideOverview } from './charts/index.tsx';
import { Checks } from './checks.tsx';
import { Coverage } from './coverage.tsx';
import { ChosenEvent } from './event.tsx';
import { Events } from './events.tsx';
import { Faults } from './faults.tsx';
import { Parts } from './parts.tsx';
import { Scenario } from './scenario.tsx';
import { type Filter, indexedFilter, type NamedFilter, NO_FILTER, namedFilter } from './search.ts';
import { Summary } from './summary.tsx';

interface Props {
  run: Run;
  view: View;
  /** Name and version of the program that wrote the page. */
  program?: string;
  /** Renders together with the first screen, as when the page replaces another in view. */
  atOnce?: boolean;
}

/** Everything below the first screen. It renders only after the first screen is painted. */
export function Panels(props: Props) {
  const [begun, begin] = useState(props.atOnce);
  useEffect(() => {
    const later = setTimeout(() => begin(true));
    return () => clearTimeout(later);
  }, []);
  return begun ? <All {...props} /> : null;
}

function All({ run, view, program = '' }: Props) {
  const latest = useRef(view);
  latest.current = view;
  const chosen = useRef<HTMLElement>(null);
  const events = useRef<HTMLElement>(null);
  const [filter, setFilter] = useKept<Filter, NamedFilter>(
    'filter',
    (saved) => (saved ? indexedFilter(saved, run.data) : NO_FILTER),
    (filter) => namedFilter(filter, run.data),
  );
  const choose = useCallback((event: number) => {
    latest.current.choose(event);
    reveal(chosen.current);
  }, []);
  const search = useCallback((filter: Filter) => {
    setFilter(filter);
    reveal(events.current);
    events.current?.focus({ preventScroll: true });
  }, []);
  const tell = useCallback((option: string) => {
    latest.current.tell(option);
    scrollTo(0, 0);
  }, []);
  const charts = useMemo(() => chartsBesideOverview(run), [run]);
  useKeys(run, latest, choose);
  const callGraph = run.data.families?.callGraph;
  return (
    <div class="panels">
      <Parts data={run.data} charts={charts.length} />
      {useMemo(() => callGraph && <Services data={run.data} graph={callGraph} />, [run])}
      {useMemo(
        () =>
          run.logs && (
            <NodeLogs
              run={run}
              logs={run.logs}
              event={view.event}
              choose={(event) => latest.current.choose(event)}
            />
          ),
        [run, view.event],
      )}
      {useMemo(
        () => (
          <LikelihoodPanel data={run.data} event={view.event} choose={choose} />
        ),
        [run, view.event, choose],
      )}
      <div class="inspector">
        <section ref={chosen} id="chosen" class="chosen" aria-label="Chosen event">
          {useMemo(
            () => (
              <ChosenEvent
                run={run}
                event={view.event}
                choose={choose}
                search={search}
                tell={tell}
              />
            ),
            [run, view.event, choose, search, tell],
          )}
        </section>
        <section ref={events} id="events" class="events" aria-label="All events" tabIndex={-1}>
          {useMemo(
            () => (
              <Events
                run={run}
                event={view.event}
                choose={choose}
                filter={filter}
                setFilter={setFilter}
              />
            ),
            [run, view.event, choose, filter],
          )}
        </section>
      </div>
      <Charts run={run} charts={charts} view={view} choose={choose} />
      {/* The zoom changes with every frame of a movement, which is nothing to these parts. */}
      {useMemo(() => {
        const show = (event: number, from: number, to: number) => {
          choose(event);
          const around = Math.max(to - from, 1_000) / 2;
          latest.current.zoom(Math.max(0, from - around), Math.min(run.data.end, to + around));
        };
        return (
          <>
            <Summary text={run.data.summary?.text} />
            {run.data.serviceLevels && (
              <Availability
                levels={run.data.serviceLevels}
                hasSummary={run.data.opening === 'faults'}
              />
            )}
            <Faults run={run} show={show} />
            <div class="columns">
              <Checks data={run.data} />
              <Coverage run={run} search={search} />
            </div>
            <Scenario text={run.details.scenario} />
          </>
        );
      }, [run, choose, search])}
      {program !== '' && <footer class="faint">{`Written by ${program}`}</footer>}
    </div>
  );
}

/** Scrolls to a part of the page unless most of it is in view. */
function reveal(part: HTMLElement | null): void {
  if (!part) return;
  const { top, bottom, height } = part.getBoundingClientRect();
  const seen = Math.min(bottom, innerHeight) - Math.max(top, 0);
  if (seen < height / 2) part.scrollIntoView({ block: 'start' });
}

/** Binds the keys that step through events, except while the user types in a form field. */
function useKeys(run: Run, view: { current: View }, choose: (event: number) => void): void {
  useEffect(() => {
    const listen = (key: KeyboardEvent) => {
      const typing = key.target instanceof Element && key.target.closest('input, select, textarea');
      if (typing || key.ctrlKey || key.metaKey || key.altKey) return;
      const row = run.rowUntil(view.current.event);
      const rows: Record<string, number> = { j: row + 1, k: row - 1, c: run.causeRow(row) };
      const to = run.steps.event[rows[key.key] ?? -1];
      if (to !== undefined) choose(to);
    };
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, [run, view, choose]);
}
