import { useEffect, useState } from 'preact/hooks';
import { counted } from '../panels/words.ts';
import { unpackJson } from '../table.ts';
import { clock, duration } from '../time.ts';
import type { TraceData, TracesData } from './data.ts';
import { type Selection, selected } from './spans.ts';
import { Waterfall } from './waterfall.tsx';

const SELECTIONS: [Selection, string][] = [
  ['failed', 'Failed'],
  ['slowest', 'Slowest'],
  ['all', 'All'],
];

interface Props {
  /** Moves the map's cursor to a time. */
  show(time: number): void;
}

/** The sampled traces, and the waterfall of the selected one. */
export function Traces({ packed, show }: Props & { packed: string }) {
  const [data, setData] = useState<TracesData | null>(null);
  useEffect(() => {
    unpackJson<TracesData>(packed).then(setData);
  }, [packed]);
  return (
    <section aria-labelledby="traces">
      <h2 id="traces">Traces</h2>
      {data?.traces.length === 0 && <p class="faint">No request was sampled.</p>}
      {data && data.traces.length > 0 && <TraceBrowser data={data} show={show} />}
    </section>
  );
}

function TraceBrowser({ data: { traces, omitted }, show }: Props & { data: TracesData }) {
  const [selection, setSelection] = useState<Selection>(
    selected(traces, 'failed').length > 0 ? 'failed' : 'slowest',
  );
  const [chosen, setChosen] = useState<TraceData>();
  const listed = selected(traces, selection);
  const trace = chosen && listed.includes(chosen) ? chosen : listed[0];
  return (
    <>
      <p class="faint">
        Failed and slow requests are over-represented in this sample. The line inside the bars is
        the critical path: the work that determined the request's duration. A span with an arrow is
        one attempt of a call; a wait for a connection or before a retry counts for its parent.
        {omitted > 0 && ` The page omits ${counted(omitted, 'further trace')} to stay small.`}
      </p>
      <div class="traces">
        <div>
          <div class="trace-filter">
            {SELECTIONS.map(([key, name]) => (
              <button
                key={key}
                type="button"
                aria-pressed={key === selection}
                disabled={selected(traces, key).length === 0}
                onClick={() => setSelection(key)}
              >
                {`${name} ${selected(traces, key).length}`}
              </button>
            ))}
          </div>
          <div key={selection} class="trace-list">
            {listed.map((each, index) => (
              <button
                key={index}
                type="button"
                aria-pressed={each === trace}
                title={each.spans[0].name}
                onClick={() => {
                  setChosen(each);
                  show(each.start);
                }}
              >
                <span>{`${clock(each.start)} s`}</span>
                <em>{each.spans[0].error}</em>
                <span>{duration(each.spans[0].to)}</span>
              </button>
            ))}
          </div>
        </div>
        <Waterfall trace={trace} />
      </div>
    </>
  );
}
