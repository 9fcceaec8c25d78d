import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RunData } from './data.ts';
import { Diagram } from './diagram.tsx';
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
  const data = useMemo(() => ({ ...written, story: withFewValues(written.story) }), [written]);
  const run = useRun(data);
  const view = useView(data);
  return (
    <main>
      <div class={data.story.steps.length > FEW_STEPS ? 'first detailed' : 'first'}>
        <StoryText data={data} view={view} />
        <section class="seen" aria-label="Diagram">
          {data.likelihood && <Curve of={data.likelihood} view={view} />}
          {run && <Diagram run={run} view={view} />}
        </section>
      </div>
      {run && <Panels run={run} view={view} program={program} />}
    </main>
  );
}

/** Decompresses the run asynchronously, so that the text can appear before the diagram. */
function useRun(data: RunData): Run | null {
  const [run, setRun] = useState<Run | null>(null);
  useEffect(() => {
    Run.load(data).then(setRun);
  }, [data]);
  return run;
}

function useView(data: RunData): View {
  const [{ event, said }, setChosen] = useState<Pick<View, 'event' | 'said'>>(() => ({
    event: firstEvent(data),
  }));
  const [[from, to], setShown] = useState([0, initialEnd(data)]);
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
