import { useEffect, useMemo, useRef } from 'preact/hooks';
import { Report } from './anomalies/report.tsx';
import { useAppearance } from './diagram/appearance.ts';
import { FullRunDiagram } from './diagram/full-run.tsx';
import { allRows, storyRows } from './diagram/rows.ts';
import { around, sceneOf } from './diagram/scene.ts';
import { StoryPicture } from './diagram/story-picture.tsx';
import { useKept } from './kept.ts';
import { Legend } from './legend.tsx';
import { useNarrow } from './narrow.ts';
import { Overview } from './overview.tsx';
import { Zoom } from './panels/charts/index.tsx';
import { count, counted } from './panels/words.ts';
import type { Run } from './run.ts';
import { Shapes } from './shapes/index.tsx';
import { allEvents, Slider, storyEvents } from './slider.tsx';
import { States } from './states.tsx';
import { hasOverview, initialEnd, isUnderLoad } from './under-load.ts';
import type { View } from './view.ts';

/** The space-time diagram of the story or the whole run, with the node states at one event. */
export function Diagram({ run, view }: { run: Run; view: View }) {
  const { data } = run;
  const vertical = useNarrow();
  const { printing } = useAppearance();
  const hasStory = data.story.events.length > 0;
  const hasLoad = hasOverview(data);
  const isWithoutViolation = data.opening === 'faults' || data.opening === 'moment';
  const withoutStory = isUnderLoad(data) || (hasLoad && isWithoutViolation) ? 'load' : 'whole';
  const initial = hasStory && data.opening !== 'faults' ? 'story' : withoutStory;
  const offered = { anomalies: data.anomalies, story: hasStory, load: hasLoad, whole: true };
  const [wanted, show] = useKept<keyof typeof offered>('diagram', (saved) => {
    if (saved && Object.hasOwn(offered, saved) && offered[saved]) return saved;
    return data.anomalies ? 'anomalies' : initial;
  });
  const shown = offered[wanted] ? wanted : initial;
  const moment = useRef(view.moment);
  useEffect(() => {
    if (view.moment !== moment.current) show(initial);
    moment.current = view.moment;
  }, [view.moment]);
  // The anomalies show no events, so selecting one switches to the diagram.
  const selected = useRef(view.event);
  useEffect(() => {
    if (shown === 'anomalies' && view.event !== selected.current) show(initial);
    selected.current = view.event;
  }, [view.event]);
  const hasScene = shown === 'story' || shown === 'whole';
  const whole = (shown === 'anomalies' ? initial : shown) !== 'story';
  const rows = useMemo(
    () => (whole ? allRows(run, vertical) : storyRows(data)),
    [run, whole, vertical],
  );
  const story = useMemo(() => storyEvents(run), [run]);
  const events = useMemo(() => (whole ? allEvents(run) : story), [run, whole]);
  const scene = useMemo(() => sceneOf(run), [run]);
  const Picture = whole ? FullRunDiagram : StoryPicture;
  const showAll = () => {
    // In a long run the story is too small to see, so zoom in on its surroundings.
    if (!whole && view.from === 0 && view.to === initialEnd(data))
      view.zoom(...around(scene, data.end));
    // A long run under load keeps only its last events.
    if (shown === 'load' && view.from < run.steps.time[0]) view.zoom(run.steps.time[0], data.end);
    show('whole');
  };
  const showLoad = () => {
    view.zoom(0, initialEnd(data));
    show('load');
  };
  const before = (whole ? undefined : story.at(story.until(view.event - 1))) ?? view.event - 1;
  return (
    <>
      <div class="choice">
        {(hasStory || hasLoad || data.anomalies) && (
          <fieldset>
            <legend class="unseen">What the diagram shows</legend>
            {data.anomalies && (
              <button
                type="button"
                aria-pressed={shown === 'anomalies'}
                onClick={() => show('anomalies')}
              >
                Anomalies
              </button>
            )}
            {hasStory && (
              <button type="button" aria-pressed={shown === 'story'} onClick={() => show('story')}>
                {data.opening === 'moment' ? 'Steps' : 'What led to it'}{' '}
                <span class="faint">{counted(story.count, 'event')}</span>
              </button>
            )}
            {hasLoad && (
              <button type="button" aria-pressed={shown === 'load'} onClick={showLoad}>
                {isUnderLoad(data) ? 'Load' : 'What clients saw'}
              </button>
            )}
            <button type="button" aria-pressed={shown === 'whole'} onClick={showAll}>
              Everything <span class="faint">{count(data.events)}</span>
            </button>
          </fieldset>
        )}
        {hasScene && <Legend data={data} rows={rows} scene={scene} />}
        {shown === 'load' && <Zoom end={data.end} view={view} />}
      </div>
      {shown === 'anomalies' && data.anomalies && <Report report={data.anomalies} />}
      {shown === 'load' && <Overview run={run} view={view} fitted={!vertical && !printing} />}
      {hasScene && (
        <>
          <div class="scene">
            <Picture run={run} scene={scene} view={view} vertical={vertical} />
            {/* A program exposes no state. */}
            {!run.logs && !(run.shapes && isWithoutViolation) && (
              <States {...{ run, before, rows }} event={view.event} apart={vertical || printing} />
            )}
          </div>
          <Shapes run={run} event={view.event} ofStory={!whole} />
          <Slider
            key={view.moment + shown}
            run={run}
            view={view}
            events={events}
            isStory={!whole}
          />
        </>
      )}
    </>
  );
}
