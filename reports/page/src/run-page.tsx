import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RunData } from './data.ts';
import { Diagram } from './diagram.tsx';
import { useKept } from './kept.ts';
import { Curve } from './likelihood/curve.tsx';
import { Panels } from './panels/index.tsx';
import { Run } from './run.ts';
import { StoryText } from './story.tsx';
import { initialEnd } from './under-load.ts';
import { withFewValues } from './values.ts';
import type { View } from './view.ts';

/** This many steps fit on the first screen at the default font size. */
const FEW_STEPS = 10;

/** The page for one run. */
export function RunPage({ data: written, program }: { data: RunData; program: string }) {
  const run = useRun(written);
  const [wasLoaded] = useState(run !== null);
  const data = useMemo(() => run?.data ?? displayed(written), [written]);
  const view = useView(data, run);
  return (
    <main>
      <div class={data.story.steps.length > FEW_STEPS ? 'first detailed' : 'first'}>
        <StoryText data={data} view={view} />
        <section class="seen" aria-label="Diagram">
          {data.likelihood && <Curve of={data.likelihood} view={view} />}
          {run && <Diagram run={run} view={view} />}
        </section>
      </div>
      {run && <Panels run={run} view={view} program={program} atOnce={wasLoaded} />}
    </main>
  );
}

function displayed(written: RunData): RunData {
  return { ...written, story: withFewValues(written.story) };
}

/** The run that was decompressed last. */
let loaded: { written: RunData; run: Run } | undefined;

export async function loadRun(written: RunData): Promise<Run> {
  if (loaded?.written === written) return loaded.run;
  const run = await Run.load(displayed(written));
  loaded = { written, run };
  return run;
}

/** Decompresses the run asynchronously, so that the text can appear before the diagram. */
function useRun(written: RunData): Run | null {
  const [run, setRun] = useState(loaded?.written === written ? loaded.run : null);
  useEffect(() => {
    loadRun(written).then(setRun);
  }, [written]);
  return run;
}

type Selection = Pick<View, 'event' | 'said'>;

/** Returns the same event of another run if that has it, and otherwise the last one up to its time. */
function selectionIn(run: Run, { event, time }: { event: number; time: number }): Selection {
  const isSame = run.steps.time[run.row(event)] === time;
  return { event: isSame ? event : run.steps.event[Math.max(0, run.rowAt(time))] };
}

function useView(data: RunData, run: Run | null): View {
  const [{ event, said }, setChosen] = useKept<Selection, { event: number; time: number }>(
    'event',
    (saved) =>
      saved && run?.steps.event.length ? selectionIn(run, saved) : { event: firstEvent(data) },
    ({ event }) => (run ? { event, time: run.steps.time[run.rowUntil(event)] ?? 0 } : undefined),
  );
  const [[from, to], setShown] = useKept<[number, number]>(
    'zoom',
    (saved) =>
      saved && saved[0] < data.end
        ? [saved[0], Math.min(saved[1], data.end)]
        : [0, initialEnd(data)],
    (range) => (range[0] <= 0 && range[1] >= initialEnd(data) ? undefined : range),
  );
  return useMemo(
    () => ({
      event,
      said,
      choose: (event, said) => setChosen({ event, said }),
      from,
      to,
      zoom: (from, to) => setShown([from, to]),
    }),
    [event, said, from, to],
  );
}

/** Returns the initially selected event, preferably the one that shows the violation. */
function firstEvent({ story, events }: RunData): number {
  const culprits = story.steps.filter((step) => step.culprit).flatMap((step) => step.events);
  return Math.max(0, ...culprits) || story.events[story.events.length - 1] || events;
}
