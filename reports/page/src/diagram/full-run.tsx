import { scaleLinear } from 'd3-scale';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { eventText } from '../event-text.ts';
import type { Run } from '../run.ts';
import { clock } from '../time.ts';
import type { View } from '../view.ts';
import { Canvas } from './canvas.tsx';
import { frameOf } from './frame.ts';
import { MIN_RANGE, useGestures } from './gestures.ts';
import { measureOf } from './measure.ts';
import { nearestEvent, placeIn } from './nearest.ts';
import { StepNumbers } from './numbers.tsx';
import { Occupancy } from './occupancy.ts';
import { paintTicks } from './paint-frame.ts';
import { paintFullRun } from './paint-full-run.ts';
import type { Pen } from './pen.ts';
import { allRows } from './rows.ts';
import type { Scene } from './scene.ts';
import { useSize } from './size.ts';
import { MARGINS, VERTICAL_MARGINS } from './story-layout.ts';
import { stepTime } from './story-scale.ts';
import { Tip } from './tip.tsx';

/** The debounce delay after a gesture before the rest of the page follows, in milliseconds. */
const DEBOUNCE_MILLIS = 120;

/** A zoomable diagram of the whole run, on a linear time axis. */
export function FullRunDiagram(props: { run: Run; scene: Scene; view: View; vertical: boolean }) {
  const { run, scene, view, vertical } = props;
  const container = useRef<HTMLElement>(null);
  const [width, room] = useSize(container);
  const height = vertical ? 620 : room;
  const [start, end] = vertical
    ? [VERTICAL_MARGINS.top + 14, height - VERTICAL_MARGINS.bottom]
    : [MARGINS.left, width - MARGINS.right - 4];
  const [top, bottom] = vertical
    ? [VERTICAL_MARGINS.left, width - VERTICAL_MARGINS.right]
    : [MARGINS.top, height - MARGINS.bottom];

  const [pointed, point] = useState<{ x: number; y: number; event: number } | null>(null);
  const { gestures, from, to, moving } = useShown(run, view, container, { vertical, start, end });
  const rows = useMemo(() => allRows(run, vertical), [run, vertical]);
  const measure = useMemo(() => measureOf(vertical), [vertical]);
  const linear = scaleLinear([from, to], [start, end]);
  const frame = frameOf(
    { at: linear, time: linear.invert },
    [from, to],
    [start, end],
    [top, bottom],
    rows,
  );
  const moment = run.steps.time[run.rowUntil(view.event)] ?? 0;
  const centre = (time: number, range: number) => {
    const length = Math.min(run.data.end, Math.max(MIN_RANGE, range));
    const first = Math.max(0, Math.min(time - length / 2, run.data.end - length));
    gestures.show(first, first + length);
  };
  const isInView = from <= moment && moment <= to;
  const zoom = (factor: number) =>
    centre(isInView ? moment : (from + to) / 2, (to - from) / factor);
  const followed = useRef(view.event);
  useEffect(() => {
    if (view.event !== followed.current && !isInView) centre(moment, to - from);
    followed.current = view.event;
  }, [view.event]);
  const paint = useCallback(
    (pen: Pen) => {
      const seconds = scaleLinear([from / 1e6, to / 1e6], [start, end]);
      const count = (end - start) / (vertical ? 60 : 90);
      const text = seconds.tickFormat(count);
      const ticks = seconds.ticks(count).map((tick) => ({ time: tick * 1e6, text: text(tick) }));
      paintTicks(pen, frame, ticks, bottom);
      paintFullRun(pen, run, frame, scene, measure, moment, new Occupancy(width, height));
    },
    [run, from, to, start, end, top, bottom, moment, scene, measure],
  );
  const places = run.data.story.steps.map((step) =>
    linear(stepTime(step.events[0], step.time, scene)),
  );
  return (
    <>
      <section
        ref={container}
        class="picture everything"
        aria-label="All events over time: arrows move, plus and minus zoom, 0 shows the whole run"
        data-keys
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keys do here what gestures do
        tabIndex={0}
        onKeyDown={(event) => {
          const keys: Record<string, () => void> = {
            ArrowLeft: () => gestures.move(-0.2),
            ArrowRight: () => gestures.move(0.2),
            '+': () => zoom(1.5),
            '=': () => zoom(1.5),
            '-': () => zoom(1 / 1.5),
            '0': () => gestures.show(0, run.data.end),
          };
          if (!(event.key in keys) || event.ctrlKey || event.metaKey) return;
          event.preventDefault();
          keys[event.key]();
        }}
        onClick={(event) => {
          const found = nearestEvent(run, frame, placeIn(event, vertical));
          if (found !== undefined) view.choose(found);
        }}
        onMouseMove={(event) => {
          const place = placeIn(event, vertical);
          const found = moving ? undefined : nearestEvent(run, frame, place);
          const [x, y] = vertical ? [place[1], place[0]] : place;
          point(found === undefined ? null : { x, y, event: found });
        }}
        onMouseLeave={() => point(null)}
      >
        {width > 0 && (
          <>
            <Canvas
              {...{ width, height, vertical, paint, moving }}
              label={`Space-time diagram of all events, ${clock(from)} s to ${clock(to)} s`}
            />
            <StepNumbers
              run={run}
              view={view}
              vertical={vertical}
              places={places}
              range={[start, end]}
            />
            {pointed && !moving && (
              <Tip x={pointed.x} y={pointed.y} width={width} text={eventText(run, pointed.event)} />
            )}
          </>
        )}
      </section>
      <div class="zoom">
        <button type="button" aria-label="Zoom in" onClick={() => zoom(2)}>
          +
        </button>
        <button type="button" aria-label="Zoom out" onClick={() => zoom(0.5)}>
          −
        </button>
        <button type="button" aria-label="Whole run" onClick={() => gestures.show(0, run.data.end)}>
          All
        </button>
      </div>
    </>
  );
}

/** Updates the visible range on each gesture, and the shared view once gestures have settled. */
function useShown(
  run: Run,
  view: View,
  container: { current: HTMLElement | null },
  axis: { vertical: boolean; start: number; end: number },
) {
  const [shown, setShown] = useState({ from: view.from, to: view.to, moving: false });
  const timer = useRef(0);
  const published = useRef([view.from, view.to]);
  const gestures = useGestures(container, { ...axis, length: run.data.end }, (from, to, byUser) => {
    setShown({ from, to, moving: byUser });
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      setShown({ from, to, moving: false });
      published.current = [from, to];
      view.zoom(from, to);
    }, DEBOUNCE_MILLIS);
  });
  useEffect(() => {
    const [from, to] = published.current;
    // Ignore our own last update: the user may have moved on since.
    if (view.from !== from || view.to !== to) gestures.show(view.from, view.to);
  }, [view.from, view.to]);
  // Resizing the diagram must not change the visible range.
  useEffect(() => gestures.show(shown.from, shown.to), [gestures]);
  useEffect(() => () => clearTimeout(timer.current), []);
  return { gestures, ...shown };
}
