import { fieldWords } from '../field-words.ts';
import type { Cell } from './history.ts';
import { fieldText, NodeName, omitted, type ShapeProps, shownNodes } from './rows.tsx';

/** A longer queue is drawn with this many boxes, and its number. */
const MAX_BOXES = 20;

type Props = ShapeProps & { subject: number };

function titleOf({ shape, history, subject }: Props): string {
  return `${shape.title} ${history.texts[subject]}`.trim();
}

function classOf(cell: Cell | undefined, event: number): string {
  return cell ? `tone ${cell.tone}${cell.event === event ? ' changed' : ''}` : 'tone';
}

/** A table with a row for each node. */
export function CellTable(props: Props) {
  const { run, history, shape, index, event, subject } = props;
  const cells = history.cellsAt(index, subject, event);
  const all = history.nodesOf(index, subject);
  const nodes = shownNodes(run, all, (node) =>
    (cells.get(node) ?? []).some(({ tone }) => tone === 'bad'),
  );
  const states = run.statesAt(event);
  return (
    <table>
      <caption>
        <b>{titleOf(props) + omitted(nodes, all)}</b>
      </caption>
      <thead>
        <tr>
          {['node', ...shape.labels, ...shape.fields.map(fieldWords)].map((label, column) => (
            <th scope="col" key={column}>
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => (
          <tr key={node}>
            <NodeName name={run.data.nodes[node].name} state={states?.[node]} />
            {shape.labels.map((_, column) => {
              const cell = cells.get(node)?.[column];
              return (
                <td key={column}>
                  {cell?.text && <bdi class={classOf(cell, event)}>{cell.text}</bdi>}
                </td>
              );
            })}
            {shape.fields.map((field) => (
              <Queue key={field} text={fieldText(states?.[node], field)} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Queue({ text }: { text: string }) {
  const length = Math.min(MAX_BOXES, Number(text));
  return (
    <td>
      {text}
      {length > 0 && <span class="queue" style={{ '--length': length }} />}
    </td>
  );
}

/** The steps of one subject, from left to right. */
export function StepRow(props: Props) {
  const { history, shape, index, event, subject } = props;
  const cells = history.cellsAt(index, subject, event).get(0) ?? [];
  return (
    <div>
      <b>{titleOf(props)}</b>
      <ol class="step-row">
        {shape.labels.map((label, step) => (
          <li key={step} class={classOf(cells[step], event)}>
            <bdi>{label}</bdi> <bdi class="status">{cells[step]?.text ?? 'not begun'}</bdi>
          </li>
        ))}
      </ol>
    </div>
  );
}
