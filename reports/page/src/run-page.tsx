import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RunData } from './data.ts';
import { Diagram } from './diagram.tsx';

import { momentOf } from './moments/find.ts';
import { Panels } from './panels/index.tsx';
import { Run } from './run.ts';
import { StoryText } from './story.tsx';
import { useView } from './use-view.ts';
import { withFewValues } from './values.ts';

/** This many steps fit on the first screen at the default font size. */
const FEW_STEPS = 10;

/** The page for one run. */
export function RunPage({ data: written, program }: { data: RunData; program: string }) {
  const run = useRun(written);
  const [wasLoaded] = useState(run !== null);
  const data = useMemo(() => run?.data ?? displayed(written), [written]);
  const view = useView(data, run);
  const moment = useMemo(() => (run ? momentOf(run, view.moment) : undefined), [run, view.moment]);
  const told = useMemo(() => (run && moment ? run.telling(moment.story) : run), [run, moment]);
  const isDetailed = data.story.steps.length > FEW_STEPS || Boolean(data.moments?.length);
  return (
    <main>
      <div class={isDetailed ? 'first detailed' : 'first'}>
        <StoryText data={data} moment={moment} view={view} />
        <section class="seen" aria-label="Diagram">
          {told && <Diagram run={told} view={view} />}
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
