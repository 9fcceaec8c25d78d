import type { RunData } from '../data.ts';

/** Navigation links to the sections below the first screen. */
export function Parts({ data, charts }: { data: RunData; charts: number }) {
  const parts: [id: string, name: string, shown: boolean][] = [
    ['services', 'Service map', Boolean(data.families?.callGraph)],
    ['traces', 'Traces', Boolean(data.families?.callGraph)],
    ['logs', 'Logs', Boolean(data.nodeLogs)],
    ['likelihood', 'Likelihood', Boolean(data.likelihood)],
    ['passing', 'Passing run', Boolean(data.likelihood)],
    ['chosen', 'Chosen event', true],
    ['events', 'All events', true],
    ['charts', 'Charts', charts > 0],
    ['summary', 'Summary', Boolean(data.summary?.text)],
    ['availability', 'Availability', Boolean(data.serviceLevels)],
    ['faults', 'Faults', data.faults.length > 0],
    ['checks', 'Checks', data.checks.length > 0],
    ['facts', 'Facts and messages', data.coverage.length > 0],
    ['scenario', 'Scenario', true],
  ];
  return (
    <nav class="parts" aria-label="Details">
      <b>Details ↓</b>
      {parts.map(
        ([id, name, shown]) =>
          shown && (
            <a key={id} href={`#${id}`}>
              {name}
            </a>
          ),
      )}
    </nav>
  );
}
