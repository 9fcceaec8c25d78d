import { useMemo } from 'preact/hooks';
import { fieldWords } from '../field-words.ts';
import type { Log } from './history.ts';
import { lastIndex, logColumns } from './log-columns.ts';
import { fieldText, NodeName, omitted, type ShapeProps, shownNodes } from './rows.tsx';

const COLOURS = 6;
/** The width of an entry's column, and that of all other columns together, in pixels. */
const ENTRY_WIDTH = 33;
const OTHER_WIDTH = 300;
const MIN_ENTRIES = 7;

const EMPTY: Log = { entries: [], commit: 0, snapshot: 0 };

/** The servers' logs side by side, with each entry coloured by its epoch. */
export function Logs(props: ShapeProps & { width: number }) {
  const { run, history, shape, index, event, width } = props;
  const [all, epochs] = useMemo(
    () => [history.nodesOf(index, 0), history.epochsOf(index)],
    [history, index],
  );
  const logs = history.logsAt(index, event);
  const nodes = shownNodes(run, all, () => false);
  const room = Math.max(MIN_ENTRIES, Math.floor((width - OTHER_WIDTH) / ENTRY_WIDTH));
  const columns = logColumns(
    nodes.map((node) => logs.get(node) ?? EMPTY),
    room,
  );
  const states = run.statesAt(event);
  return (
    <table class="logs">
      <caption>
        <b>{shape.title + omitted(nodes, all)}</b>
        {` Each entry shows its ${shape.labels[0]}; filled ones are committed.`}
        {[...logs.values()].some((log) => log.snapshot > 0) && ' S is in a snapshot.'}
      </caption>
      <thead>
        <tr>
          <th scope="col">server</th>
          {shape.fields.map((field) => (
            <th scope="col" key={field}>
              {fieldWords(field)}
            </th>
          ))}
          <th scope="col">commit</th>
          {columns.map((at, place) => (
            <th scope="col" key={place} class="index">
              {at ?? '…'}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => {
          const log = logs.get(node) ?? EMPTY;
          return (
            <tr key={node} class={states?.[node] === null ? 'is-down' : ''}>
              <NodeName name={run.data.nodes[node].name} state={states?.[node]} />
              {shape.fields.map((field) => (
                <td key={field}>{fieldText(states?.[node], field)}</td>
              ))}
              <td class="commit">{log.commit}</td>
              {columns.map((at, place) => (
                <td key={place} class={at === log.commit ? 'index last-committed' : 'index'}>
                  {at === null ? (
                    lastIndex(log) > (columns[place - 1] ?? 0) && '…'
                  ) : (
                    <Entry log={log} at={at} epochs={epochs} name={shape.labels[0]} />
                  )}
                </td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function Entry({
  log,
  at,
  epochs,
  name,
}: {
  log: Log;
  at: number;
  epochs: number[];
  name: string;
}) {
  const epoch = log.entries[at];
  const isCompacted = at <= log.snapshot;
  if (epoch === undefined && !isCompacted) return null;
  const status = at <= log.commit ? 'committed' : 'not known to be committed';
  const [text, words] = isCompacted
    ? ['S', 'in the snapshot']
    : epoch === 0
      ? ['L', 'learned']
      : [epoch, `${name} ${epoch}`];
  const colour = isCompacted || epoch === 0 ? 'faint' : `value-${epochs.indexOf(epoch) % COLOURS}`;
  return (
    <span
      class={at <= log.commit ? 'entry committed' : 'entry'}
      style={{ '--value': `var(--${colour})` }}
      title={`${at}: ${words}, ${status}`}
    >
      {text}
    </span>
  );
}
