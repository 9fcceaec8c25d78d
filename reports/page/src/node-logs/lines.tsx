import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { eventText } from '../event-text.ts';
import { moment, nodeName } from '../panels/words.ts';
import type { Run } from '../run.ts';
import { after } from '../table.ts';
import type { NodeLogsData } from './data.ts';

/** Lines wrap, so their heights are unknown; this many are rendered on each side of the anchor. */
const REACH = 250;

interface Props {
  run: Run;
  logs: NodeLogsData;
  /** The indexes of the lines that pass the filters. */
  lines: number[];
  event: number;
  choose(event: number): void;
}

/** A list of log lines that scrolls to the selected event. A line's time selects its event. */
export function Lines({ run, logs, lines, event, choose }: Props) {
  const events = useMemo(() => lines.map((line) => logs.event[line]), [logs, lines]);
  const cursor = after(events, event);
  // An object, so that the list also scrolls back to an unchanged position.
  const [anchor, setAnchor] = useState({ at: cursor });
  const list = useRef<HTMLDivElement>(null);
  const clicked = useRef(0);
  useLayoutEffect(() => {
    // A line must not move away from under the pointer.
    if (clicked.current !== event) setAnchor({ at: cursor });
    clicked.current = 0;
  }, [event, cursor]);
  useLayoutEffect(() => {
    const box = list.current;
    const row = box?.querySelector<HTMLElement>(`[data-position="${anchor.at - 1}"]`);
    box?.scrollTo(0, row ? row.offsetTop + row.offsetHeight - box.clientHeight * 0.7 : 0);
  }, [anchor]);

  const from = Math.max(0, anchor.at - REACH);
  const to = Math.min(lines.length, anchor.at + REACH);
  const rows = lines.slice(from, to).map((line, index) => (
    <div
      key={line}
      class="log-line"
      data-position={from + index}
      data-mark={logs.mark[line]}
      data-later={logs.event[line] > event}
      aria-current={logs.event[line] === event}
    >
      <button
        type="button"
        title={`Choose event ${logs.event[line]}`}
        onClick={() => {
          clicked.current = logs.event[line];
          choose(logs.event[line]);
        }}
      >
        {moment(logs.time[line])}
      </button>
      <b>{nodeName(run, logs.node[line])}</b>
      <bdi>{logs.text[line]}</bdi>
    </div>
  ));
  if (cursor >= from && cursor <= to) {
    rows.splice(
      cursor - from,
      0,
      <div key="cursor" class="log-cursor">
        {eventText(run, event)}
      </div>,
    );
  }
  return (
    <div ref={list} class="log-lines">
      {from > 0 && (
        <button type="button" onClick={() => setAnchor({ at: from })}>
          Earlier lines
        </button>
      )}
      {lines.length > 0 ? rows : <p class="faint">No line matches.</p>}
      {to < lines.length && (
        <button type="button" onClick={() => setAnchor({ at: to })}>
          Later lines
        </button>
      )}
    </div>
  );
}
