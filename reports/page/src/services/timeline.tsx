import { scaleLinear } from 'd3-scale';
import type { ComponentChildren } from 'preact';
import type { FaultData } from '../data.ts';
import { faultText } from '../event-text.ts';
import { counted } from '../panels/words.ts';
import { clock, short } from '../time.ts';
import { CallAreas, over, PodAreas } from './areas.tsx';
import { alertName } from './charts.ts';
import type { CallGraphData, EdgeData } from './data.ts';
import type { Cursor } from './map.tsx';
import { fewestReady, isSteady } from './series.ts';

/** With more faults than this, those of one kind share a row. */
const MAX_FAULT_ROWS = 6;

interface Props extends Cursor {
  graph: CallGraphData;
  faults: FaultData[];
  edge?: EdgeData;
  move(at: number): void;
}

interface Band {
  row: string;
  text: string;
  from: number;
  to: number;
}

/** Faults, alerts, one edge's calls and the ready pods over time, with the map's cursor. */
export function Timeline({ graph, faults, edge, windows, at, move }: Props) {
  const [from, to, end] = [windows.from(at), windows.to(at), windows.end];
  const injected = faults.filter((fault) => fault.skipped === '' && fault.from < end);
  const faultBands = injected.map((fault) => ({
    ...fault,
    row: injected.length > MAX_FAULT_ROWS ? fault.kind : faultText(fault),
    text: faultText(fault),
  }));
  const alertBands = (graph.alerts ?? []).map((alert) => ({
    ...alert,
    row: alertName(alert),
    text: alert.name,
  }));
  const bandRows = (bands: Band[], kind: string, active: string) =>
    [...new Set(bands.map((band) => band.row))].map((row) => {
      const own = bands.filter((band) => band.row === row);
      const isActive = own.some((band) => band.from < to && (band.to > from || band.from >= from));
      return (
        <Row key={row} name={row} value={isActive ? active : ''}>
          {own.map((band, index) => (
            <i
              key={index}
              class={kind}
              style={over(band.from, band.to, end)}
              title={`${band.text}: ${clock(band.from)} – ${clock(Math.min(band.to, end))} s`}
            />
          ))}
        </Row>
      );
    });
  const point = (event: PointerEvent) => {
    const { left, width } =
      (event.currentTarget as Element).querySelector('.track')?.getBoundingClientRect() ??
      new DOMRect();
    const share = (event.clientX - left) / width;
    if (event.buttons === 1 && share >= 0 && share <= 1) move(windows.at(share * end));
  };
  const changing = graph.services.filter((service) => !isSteady(service));
  const steady = graph.services.length - changing.length;
  const rate = (counts: number[]) => short(windows.rate(counts, at));
  return (
    <div class="timeline">
      <div class="line">
        <b>{`${seconds(from)} – ${seconds(to)} s`}</b>
        <input
          type="range"
          aria-label="Time window"
          aria-valuetext={`${seconds(from)} s`}
          min={0}
          max={windows.count - 1}
          value={at}
          onInput={(event) => move(Number(event.currentTarget.value))}
        />
      </div>
      <div class="lines" onPointerDown={point} onPointerMove={point}>
        {bandRows(faultBands, 'fault-band', 'active')}
        {bandRows(alertBands, 'alert-band', 'firing')}
        {graph.alerts?.length === 0 && <Row name="alerts" value="none fired" />}
        {edge && (
          <Row
            name={`${edge.from} → ${edge.to}`}
            size="tall"
            value={`${rate(edge.attempts)} attempts/s\n${rate(edge.calls)} calls/s\n${rate(edge.failed)} failed/s`}
          >
            <CallAreas edge={edge} windows={windows} />
          </Row>
        )}
        {changing.map((service) => {
          const { ready, desired } = fewestReady(service, from, to);
          return (
            <Row
              key={service.name}
              name={`${service.name} pods`}
              size="medium"
              value={`${ready} of ${desired} ready`}
            >
              <PodAreas service={service} end={end} />
            </Row>
          );
        })}
        <div class="overlay">
          <i class="cursor" style={over(from, to, end)} />
        </div>
      </div>
      <div class="line">
        <span />
        <Ticks end={end} format={(time) => `${seconds(time)} s`} />
      </div>
      {steady > 0 && (
        <p class="steady faint">
          {`Not plotted: ${counted(steady, 'service')} whose pods were always ready.`}
        </p>
      )}
    </div>
  );
}

function Row(props: { name: string; value: string; size?: string; children?: ComponentChildren }) {
  return (
    <div class={`line ${props.size ?? ''}`}>
      <span class="row-name" title={props.name}>
        {props.name}
      </span>
      <div class="track">{props.children}</div>
      <span class="reading">{props.value}</span>
    </div>
  );
}

/** The labels of a time axis from 0 to `end`. */
export function Ticks({ end, format }: { end: number; format(time: number): string }) {
  return (
    <div class="ticks">
      {scaleLinear([0, end], [0, 1])
        .ticks(6)
        .map((time) => (
          <span key={time} style={{ left: over(time, time, end).left }}>
            {format(time)}
          </span>
        ))}
    </div>
  );
}

function seconds(micros: number): string {
  return String(Number(clock(micros)));
}
