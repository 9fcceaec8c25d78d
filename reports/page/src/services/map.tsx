import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { short } from '../time.ts';
import { CallAreas, over } from './areas.tsx';
import type { CallGraphData, EdgeData, ServiceData } from './data.ts';
import { type Box, layOut } from './layout.ts';
import { edgeLabel, nameLines } from './names.ts';
import { failedShare, fewestReady, peak, type Windows } from './series.ts';

/** A wide map shrinks only as long as its text is legible; beyond that, it scrolls. */
const MIN_ZOOM = 0.72;

export interface Cursor {
  windows: Windows;
  /** The index of the selected window. */
  at: number;
}

interface Props extends Cursor {
  graph: CallGraphData;
  selected?: EdgeData;
  select(edge: EdgeData): void;
}

/** The services and their edges, with the figures of the selected window. */
export function ServiceMap({ graph, windows, at, selected, select }: Props) {
  const [frame, available] = useWidth();
  const { width, height, services, edges } = useMemo(
    () => layOut(graph, available),
    [graph, available],
  );
  const zoom = Math.max(MIN_ZOOM, Math.min(1, available / width));
  const busiest = useMemo(
    () => peak(graph.edges.map((edge) => peak(windows.rates(edge.calls)))) || 1,
    [graph, windows],
  );
  return (
    <div ref={frame} class="service-map">
      {width * zoom > available + 1 && (
        <p class="faint">Scroll sideways for the rest of the map.</p>
      )}
      <div style={{ width: `${width}px`, height: `${height}px`, zoom }}>
        <svg width={width} height={height} aria-hidden="true">
          {['working', 'failing'].map((state) => (
            <marker
              key={state}
              id={`head-${state}`}
              class={state}
              markerUnits="userSpaceOnUse"
              markerWidth="14"
              markerHeight="14"
              refX="12"
              refY="7"
              orient="auto"
            >
              <path d="M0 0L14 7L0 14Z" />
            </marker>
          ))}
          {graph.edges.map((edge, index) => {
            const state = edge.failed[at] > 0 ? 'failing' : 'working';
            return (
              <path
                key={index}
                class={`wire ${state}`}
                d={edges[index].path}
                stroke-width={1 + 3 * Math.sqrt(windows.rate(edge.calls, at) / busiest)}
                stroke-dasharray={edge.calls[at] > 0 ? undefined : '4 4'}
                marker-end={`url(#head-${state})`}
              />
            );
          })}
        </svg>
        {[...services].map(([name, box]) => (
          <Service
            key={name}
            name={name}
            box={box}
            service={graph.services.find((service) => service.name === name)}
            windows={windows}
            at={at}
          />
        ))}
        {graph.edges.map((edge, index) => (
          <button
            key={index}
            type="button"
            class="edge"
            style={placed(edges[index].label)}
            title={`${edge.from} → ${edge.to}`}
            aria-pressed={edge === selected}
            onClick={() => select(edge)}
          >
            <EdgeFigures edge={edge} windows={windows} at={at} />
          </button>
        ))}
      </div>
    </div>
  );
}

function Service({
  name,
  box,
  service,
  windows,
  at,
}: Cursor & { name: string; box: Box; service?: ServiceData }) {
  const pods = service && fewestReady(service, windows.from(at), windows.to(at));
  const state = !pods ? 'entry' : pods.ready < pods.desired ? 'degraded' : '';
  return (
    <div class={`service ${state}`} style={placed(box)} title={name}>
      {nameLines(name).map((line, index) => (
        <b key={index}>{line}</b>
      ))}
      <span>{pods ? `${pods.ready} of ${pods.desired} ready` : 'clients'}</span>
    </div>
  );
}

function EdgeFigures({ edge, windows, at }: Cursor & { edge: EdgeData }) {
  const [calls, failed] = [edge.calls[at] ?? 0, edge.failed[at] ?? 0];
  return (
    <>
      <span class="faint">{edgeLabel(edge)}</span>
      <span>
        {calls === 0 ? 'no calls' : `${short(windows.rate(edge.calls, at))}/s`}
        {failed > 0 && <b>{` ${failedShare(failed, calls)} failed`}</b>}
      </span>
      <span class="track">
        <CallAreas edge={edge} windows={windows} />
        <i class="cursor" style={over(windows.from(at), windows.to(at), windows.end)} />
      </span>
    </>
  );
}

function placed({ x, y, width, height }: Box) {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` };
}

function useWidth() {
  const element = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = () => setWidth(element.current?.clientWidth ?? 0);
    measure();
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, []);
  return [element, width] as const;
}
