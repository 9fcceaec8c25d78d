import { useMemo, useRef } from 'preact/hooks';
import { type Column, columnsOf } from './columns.ts';
import { measureOf } from './diagram/measure.ts';
import type { Row } from './diagram/rows.ts';
import { useSize } from './diagram/size.ts';
import { MARGINS } from './diagram/story-layout.ts';
import { NOT_KEPT } from './field-words.ts';
import type { State } from './node-states.ts';
import type { Run } from './run.ts';

/** The minimum width of the name column when the table stands alone. */
const NAMES = 56;
/** The estimated width of one character of a name. */
const LETTER = 8;
const MARGIN = 16;

/** A table of each server's state at an event, with a row beside each lane. */
export function States(props: {
  run: Run;
  event: number;
  /** The previous event, against which changes are shown. */
  before: number;
  /** The lanes of the diagram. */
  rows: Row[];
  /** Whether the table stands alone instead of beside the lanes. */
  apart: boolean;
}) {
  const { run, event, before, rows, apart } = props;
  const container = useRef<HTMLDivElement>(null);
  const [width, height] = useSize(container);
  const names = Math.min(
    2.5 * NAMES,
    Math.max(
      NAMES,
      ...run.data.nodes
        .filter(({ kind }) => kind === 'server')
        .slice(0, 100)
        .map(({ name }) => LETTER * name.length + 8),
    ),
  );
  const columns = useMemo(
    () =>
      width > 0 ? columnsOf(run, width - (apart ? names + MARGIN : 0), measureOf(false).text) : [],
    [run, width, apart, names],
  );
  const { nodes } = run.data;
  const [now, then] = [run.statesAt(event), run.statesAt(before)];
  const isServer = (row: Row) => row.nodes.length === 1 && nodes[row.nodes[0]].kind === 'server';
  const lanes = apart ? rows.filter(isServer) : rows;
  const lane = apart ? 'auto' : `${(height - MARGINS.top - MARGINS.bottom) / lanes.length}px`;
  return (
    <div ref={container} class={apart ? 'states apart' : 'states'}>
      {columns.length > 0 && (
        <table aria-label="State of each server at this event">
          <colgroup>
            <col style={{ width: apart ? `${names}px` : '0' }} />
            {columns.map(({ heading, width }) => (
              <col key={heading} style={{ width: `${width}px` }} />
            ))}
          </colgroup>
          <thead>
            <tr style={{ height: apart ? 'auto' : `${MARGINS.top}px` }}>
              <th scope="col" class="name">
                server
              </th>
              {columns.map(({ heading }) => (
                <th scope="col" key={heading}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {lanes.map((row) => {
              const node = row.nodes[0];
              return (
                <tr key={row.name} style={{ height: lane }}>
                  <th scope="row" class="name">
                    {row.name}
                  </th>
                  {isServer(row) ? (
                    <Values
                      columns={columns}
                      node={node}
                      now={{ state: now?.[node], event }}
                      then={{ state: then?.[node], event: before }}
                    />
                  ) : (
                    <td colSpan={columns.length} />
                  )}
                </tr>
              );
            })}
          </tbody>
        </table>
      )}
    </div>
  );
}

interface Moment {
  /** Undefined if the event is not on the page. */
  state: State | undefined;
  event: number;
}

function Values(props: { columns: Column[]; node: number; now: Moment; then: Moment }) {
  const { columns, node, now, then } = props;
  if (!now.state) {
    return (
      <td colSpan={columns.length} class={now.state === null && then.state ? 'changed' : 'down'}>
        {now.state === null ? 'down' : NOT_KEPT}
      </td>
    );
  }
  const { state } = now;
  const since = then.event < now.event - 1 ? `Changed since event ${then.event}` : undefined;
  return (
    <>
      {columns.map(({ heading, long, value }) => {
        const shown = value(state, node, now.event);
        const old = value(then.state ?? null, node, then.event);
        if (shown === NOT_KEPT)
          return (
            <td key={heading} class="down">
              {shown}
            </td>
          );
        if (old === shown || old === NOT_KEPT || (old === '' && !long))
          return <td key={heading}>{shown}</td>;
        return (
          <td key={heading} class="changed" title={since}>
            {!long && <s>{`${old}\u00a0→ `}</s>}
            {shown}
          </td>
        );
      })}
    </>
  );
}
