import './services.css';
import { useMemo } from 'preact/hooks';
import type { RunData } from '../data.ts';
import { useKept } from '../kept.ts';
import { count, counted } from '../panels/words.ts';
import type { CallGraphData, EdgeData } from './data.ts';
import { ServiceMap } from './map.tsx';
import { coarsened, Windows, worstEdge, worstWindow } from './series.ts';
import { Timeline } from './timeline.tsx';
import { Traces } from './traces.tsx';

/** The service map, its timeline and the sampled traces, which share a cursor in time. */
export function Services({ data, graph: fine }: { data: RunData; graph: CallGraphData }) {
  const graph = useMemo(() => coarsened(fine), [fine]);
  const windows = useMemo(
    () => new Windows(graph.window, Math.min(data.measured, data.end)),
    [data, graph],
  );
  const [at, move] = useKept<number>(
    'window',
    (time) => (time === undefined ? worstWindow(graph) : windows.at(time)),
    (index) => windows.from(index),
  );
  const [edge, select] = useKept<EdgeData | undefined>(
    'edge',
    (saved) =>
      graph.edges.find(({ from, to }) => from === saved?.from && to === saved.to) ??
      worstEdge(graph, at),
  );
  return (
    <>
      <section class="services" aria-labelledby="services">
        <h2 id="services">Service map</h2>
        <p class="faint">
          The calls that started in the selected window, with failures after retries, and the fewest
          pods that Kubernetes saw as ready. Select an edge to plot it.
        </p>
        <ServiceMap graph={graph} windows={windows} at={at} selected={edge} select={select} />
        {edge && <Totals edge={edge} hasWarmUp={Boolean(data.figures.warmUp)} />}
        <Timeline
          graph={graph}
          faults={data.faults}
          edge={edge}
          windows={windows}
          at={at}
          move={move}
        />
        <p class="swatches faint">
          {KEY.map(([name, text]) => (
            <span key={name}>
              <i class={name} />
              {text}
            </span>
          ))}
        </p>
      </section>
      {useMemo(
        () => (
          <Traces packed={graph.traces} show={(time) => move(windows.at(time))} />
        ),
        [graph, windows],
      )}
    </>
  );
}

/** The figures that the summary has for an edge. */
function Totals({ edge, hasWarmUp }: { edge: EdgeData; hasWarmUp: boolean }) {
  const { calls, failed, attempts } = edge.totals;
  return (
    <p class="totals">
      <b>{`${edge.from} → ${edge.to}`}</b>
      {hasWarmUp ? ' after the warm-up: ' : ' in total: '}
      {`${counted(calls, 'call')}, ${count(failed)} failed, ${counted(attempts, 'attempt')}`}
    </p>
  );
}

const KEY = [
  ['calls', 'successful calls'],
  ['failed', 'failed calls'],
  ['attempts', 'further attempts'],
  ['ready', 'ready pods'],
  ['desired', 'missing pods'],
];
