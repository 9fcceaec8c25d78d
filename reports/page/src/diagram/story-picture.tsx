import { useCallback, useMemo, useRef } from 'preact/hooks';
import { KINDS } from '../data.ts';
import type { Run } from '../run.ts';
import type { View } from '../view.ts';
import { Canvas } from './canvas.tsx';
import { HoverTargets } from './hover-targets.tsx';
import { measureOf } from './measure.ts';
import { StepNumbers } from './numbers.tsx';
import { paintStory } from './paint-story.ts';
import type { Pen } from './pen.ts';
import { type Scene, spotOf } from './scene.ts';
import { useSize } from './size.ts';
import { storyLayout } from './story-layout.ts';
import { targetsOf } from './targets.ts';

/** The diagram of the story's events alone, with idle periods compressed. */
export function StoryPicture(props: { run: Run; scene: Scene; view: View; vertical: boolean }) {
  const { run, scene, view, vertical } = props;
  const container = useRef<HTMLDivElement>(null);
  const [width, height] = useSize(container);
  const measure = useMemo(() => measureOf(vertical), [vertical]);
  const layout = useMemo(
    () =>
      width > 0 ? storyLayout(run.data, scene, width, vertical ? 420 : height, measure) : null,
    [run, scene, width, vertical ? 0 : height, measure],
  );
  const targets = useMemo(
    () => (layout ? targetsOf(run, layout, vertical) : []),
    [run, layout, vertical],
  );
  const row = run.row(view.event);
  // A sync shares the point of the handler that asked for it.
  const asked = KINDS[run.steps.kind[row]] === 'sync' ? run.steps.event[run.causeRow(row)] : 0;
  const moment = (spotOf(scene, view.event) ?? spotOf(scene, asked))?.time;
  const time = moment ?? run.steps.time[row] ?? run.data.end;
  const paint = useCallback(
    (pen: Pen) => layout && paintStory(pen, run.data, layout, time),
    [run, layout, time],
  );
  const { story } = run.data;
  return (
    <div ref={container} class="picture">
      {layout && (
        <>
          <Canvas
            {...{ width, height: layout.height, vertical, paint }}
            label={`Space-time diagram of the story: ${story.steps.map((step) => step.text).join(' ')}`}
          />
          <HoverTargets {...{ targets, view, width }} />
          <StepNumbers
            {...{ run, view, vertical }}
            places={layout.numbers}
            range={[14, (vertical ? layout.height : width) - 14]}
            times
          />
        </>
      )}
    </div>
  );
}
