import { useMemo, useRef } from 'preact/hooks';
import { type Column, columnsOf } from './columns.ts';
import { measureOf } from './diagram/measure.ts';
import type { Row } from './diagram/rows.ts';
import { useSize } from './diagram/size.ts';
import { MARGINS } from './diagram/story-layout.ts';
import type { Run, State } from './run.ts';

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
                      now={{ state: now[node], event }}
                      then={{ state: then[node], event: before }}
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
  state: State;
  event: number;
}

function Values(props: { columns: Column[]; node: number; now: Moment; then: Moment }) {
  const { columns, node, now, then } = props;
  if (!now.state) {
    return (
      <td colSpan={columns.length} class={then.state ? 'changed' : 'down'}>
        down
      </td>
    );
  }
  return (
    <>
      {columns.map(({ heading, long, value }) => {
        const shown = value(now.state, node, now.event);
        const old = value(then.state, node, then.event);
        if (old === shown || (old === '' && !long)) return <td key={heading}>{shown}</td>;
        return (
          <td key={heading} class="changed">
            {!long && <s>{`${old}\u00a0→ `}</s>}
            {shown}
          </td>
        );
      })}
    </>
  );
}
