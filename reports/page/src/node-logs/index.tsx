import './node-logs.css';
import { useMemo } from 'preact/hooks';
import { useKept } from '../kept.ts';
import { counted, nodeName } from '../panels/words.ts';
import type { Run } from '../run.ts';
import { ALL_NODES, matchingLines, type NodeLogsData } from './data.ts';
import { Lines } from './lines.tsx';

interface Props {
  run: Run;
  logs: NodeLogsData;
  event: number;
  choose(event: number): void;
}

/** What the nodes printed, with filters. */
export function NodeLogs(props: Props) {
  const { run, logs } = props;
  const [node, setNode] = useKept<number, string>(
    'log node',
    (name) => logs.node.find((each) => run.data.nodes[each]?.name === name) ?? ALL_NODES,
    (index) => run.data.nodes[index]?.name,
  );
  const [text, setText] = useKept<string>('log text', (saved) => saved ?? '');
  const nodes = useMemo(() => [...new Set(logs.node)].sort((a, b) => a - b), [logs]);
  const lines = useMemo(() => matchingLines(logs, node, text), [logs, node, text]);
  return (
    <section id="logs" class="node-logs" aria-label="Logs">
      <div class="filters">
        <h2>Logs</h2>
        <input
          type="search"
          aria-label="Text in the logs"
          placeholder="Filter by text"
          value={text}
          onInput={(input) => setText(input.currentTarget.value)}
        />
        <select
          aria-label="Whose log"
          value={node}
          onChange={(change) => setNode(Number(change.currentTarget.value))}
        >
          <option value={ALL_NODES}>All nodes</option>
          {nodes.map((each) => (
            <option key={each} value={each}>
              {nodeName(run, each)}
            </option>
          ))}
        </select>
        <span class="faint" role="status">
          {counted(lines.length, 'line')}
        </span>
      </div>
      <Lines key={`${node} ${text}`} {...props} lines={lines} />
      {logs.omitted > 0 && (
        <p class="note">{`This page omits ${counted(logs.omitted, 'line')}. The command "run" writes longer logs to the folder "logs".`}</p>
      )}
    </section>
  );
}
