import './watch.css';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { App, preload } from '../app.tsx';
import type { PageData } from '../data.ts';
import type { WatchResult, WatchState } from './data.ts';

const REPORT = 'report.html';

/** How long a new result may take to reach its full height. */
const LAYOUT_MILLIS = 1_000;

interface Shown {
  result: WatchResult;
  report?: PageData;
}

/** The latest result of `--watch`, below a status bar that does not move it. */
export function Watch() {
  const [state, connected] = useServerState();
  const content = useRef<HTMLDivElement>(null);
  const [shown, show] = useState<Shown>();
  useEffect(() => {
    let isLatest = true;
    if (state.result) {
      load(state.result).then(
        (next) => {
          if (!isLatest) return;
          // The browser would scroll up while the new page is still shorter.
          content.current?.style.setProperty('min-height', `${content.current.offsetHeight}px`);
          show(next);
        },
        // The server has gone, or has a newer result, and the status follows.
        () => {},
      );
    }
    return () => {
      isLatest = false;
    };
  }, [state.result?.id]);
  useLayoutEffect(() => {
    document.title = shown?.report?.title ?? 'Faultline';
    const later = setTimeout(
      () => content.current?.style.removeProperty('min-height'),
      LAYOUT_MILLIS,
    );
    return () => clearTimeout(later);
  }, [shown]);
  return (
    <>
      <div ref={content} class="watched" data-result={shown?.result.id}>
        {shown?.report && <App key={shown.result.id} page={shown.report} />}
        {shown && !shown.report && <Output result={shown.result} />}
      </div>
      <Status state={state} connected={connected} shown={shown?.result} />
    </>
  );
}

function useServerState(): [WatchState, boolean] {
  const [state, setState] = useState<WatchState>({});
  const [connected, setConnected] = useState(true);
  useEffect(() => {
    const events = new EventSource('events');
    events.onmessage = (event) => {
      setState(JSON.parse(event.data));
      setConnected(true);
    };
    events.onerror = () => setConnected(false);
    return () => events.close();
  }, []);
  return [state, connected];
}

async function load(result: WatchResult): Promise<Shown> {
  if (!result.files.includes(REPORT)) return { result };
  const html = await (await fetch(REPORT)).text();
  const data = new DOMParser().parseFromString(html, 'text/html').getElementById('data');
  const report: PageData = JSON.parse(data?.textContent ?? '');
  await preload(report);
  return { result, report };
}

/** The result of a command that has no report. */
function Output({ result }: { result: WatchResult }) {
  return (
    <main class="watch-output">
      <pre>{result.output}</pre>
    </main>
  );
}

function Status(props: { state: WatchState; connected: boolean; shown?: WatchResult }) {
  const { state, connected, shown } = props;
  const outdated = shown ? ' The page shows an earlier result.' : '';
  if (!connected) return <Bar kind="stopped" title={`No longer watching.${outdated}`} />;
  if (state.error) return <Bar kind="error" title={`No result.${outdated}`} text={state.error} />;
  if (state.running) return <Bar kind="running" title={`Running: ${state.running}`} />;
  if (!shown || shown.id !== state.result?.id) return <Bar kind="running" title="Running" />;
  if (shown.changes.length === 0) return <Bar kind="current" title="Watching for changes" />;
  return <Bar kind="current" title="Changed in the last run" text={shown.changes.join('\n')} />;
}

function Bar({ kind, title, text }: { kind: string; title: string; text?: string }) {
  // Only the list of changes stays closed: an error must be seen.
  const [closed, close] = useState(false);
  const isError = kind === 'error';
  return (
    <div class={`watch-status ${kind}`} role="status">
      {text ? (
        <details
          key={kind}
          open={isError || !closed}
          onToggle={(event) => isError || close(!event.currentTarget.open)}
        >
          <summary>{title}</summary>
          <pre>{text}</pre>
        </details>
      ) : (
        title
      )}
    </div>
  );
}
