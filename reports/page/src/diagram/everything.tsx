import { scaleLinear } from 'd3-scale';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { eventText } from '../event-text.ts';
import type { Run } from '../run.ts';
import { clock } from '../time.ts';
import type { View } from '../view.ts';
import { Canvas } from './canvas.tsx';
import { frameOf } from './frame.ts';
import { useGestures } from './gestures.ts';
import { measureOf } from './measure.ts';
import { nearestEvent, placeIn } from './nearest.ts';
import { Numbers } from './numbers.tsx';
import { paintEverything } from './paint-everything.ts';
import { paintTicks } from './paint-frame.ts';
import type { Pen } from './pen.ts';
import { allRows } from './rows.ts';
import type { Scene } from './scene.ts';
import { useSize } from './size.ts';
import { Space } from './space.ts';
import { SIDE, UPRIGHT_SIDE } from './story-layout.ts';
import { stepTime } from './story-scale.ts';
import { Tip } from './tip.tsx';

/** So long after the last gesture the rest of the page follows, in milliseconds. */
const SETTLED = 120;

/** The whole run in real time, to zoom into. */
export function Everything(props: { run: Run; scene: Scene; view: View; upright: boolean }) {
  const { run, scene, view, upright } = props;
  const around = useRef<HTMLElement>(null);
  const [width, room] = useSize(around);
  const height = upright ? 620 : room;
  const [start, end] = upright
    ? [UPRIGHT_SIDE.top + 14, height - UPRIGHT_SIDE.bottom]
    : [SIDE.left, width - SIDE.right - 4];
  const [top, bottom] = upright
    ? [UPRIGHT_SIDE.left, width - UPRIGHT_SIDE.right]
    : [SIDE.top, height - SIDE.bottom];

  const [pointed, point] = useState<{ x: number; y: number; event: number } | null>(null);
  const { gestures, from, to, moving } = useShown(run, view, around, { upright, start, end });
  const rows = useMemo(() => allRows(run, upright), [run, upright]);
  const measure = useMemo(() => measureOf(upright), [upright]);
  const linear = scaleLinear([from, to], [start, end]);
  const frame = frameOf(
    { at: linear, time: linear.invert },
    [from, to],
    [start, end],
    [top, bottom],
    rows,
  );
  const moment = run.steps.time[run.rowUntil(view.event)] ?? 0;
  const paint = useCallback(
    (pen: Pen) => {
      const seconds = scaleLinear([from / 1e6, to / 1e6], [start, end]);
      const count = (end - start) / (upright ? 60 : 90);
      const text = seconds.tickFormat(count);
      const ticks = seconds.ticks(count).map((tick) => ({ time: tick * 1e6, text: text(tick) }));
      paintTicks(pen, frame, ticks, bottom);
      paintEverything(pen, run, frame, scene, measure, moment, new Space(width, height));
    },
    [run, from, to, start, end, top, bottom, moment, scene, measure],
  );
  const places = run.data.story.steps.map((step) =>
    linear(stepTime(step.events[0], step.time, scene)),
  );
  return (
    <>
      <section
        ref={around}
        class="picture everything"
        aria-label="All events over time: arrows move, plus and minus zoom, 0 shows the whole run"
        data-keys
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keys do here what gestures do
        tabIndex={0}
        onKeyDown={(event) => {
          const keys: Record<string, () => void> = {
            ArrowLeft: () => gestures.move(-0.2),
            ArrowRight: () => gestures.move(0.2),
            '+': () => gestures.scale(1.5),
            '=': () => gestures.scale(1.5),
            '-': () => gestures.scale(1 / 1.5),
            '0': () => gestures.show(0, run.data.end),
          };
          if (!(event.key in keys) || event.ctrlKey || event.metaKey) return;
          event.preventDefault();
          keys[event.key]();
        }}
        onClick={(event) => {
          const found = nearestEvent(run, frame, placeIn(event, upright));
          if (found !== undefined) view.choose(found);
        }}
        onMouseMove={(event) => {
          const place = placeIn(event, upright);
          const found = moving ? undefined : nearestEvent(run, frame, place);
          const [x, y] = upright ? [place[1], place[0]] : place;
          point(found === undefined ? null : { x, y, event: found });
        }}
        onMouseLeave={() => point(null)}
      >
        {width > 0 && (
          <>
            <Canvas
              {...{ width, height, upright, paint, moving }}
              label={`Space-time diagram of all events, ${clock(from)} s to ${clock(to)} s`}
            />
            <Numbers run={run} view={view} upright={upright} places={places} range={[start, end]} />
            {pointed && !moving && (
              <Tip x={pointed.x} y={pointed.y} width={width} text={eventText(run, pointed.event)} />
            )}
          </>
        )}
      </section>
      <div class="zoom">
        <button type="button" aria-label="Zoom in" onClick={() => gestures.scale(2)}>
          +
        </button>
        <button type="button" aria-label="Zoom out" onClick={() => gestures.scale(0.5)}>
          −
        </button>
        <button type="button" aria-label="Whole run" onClick={() => gestures.show(0, run.data.end)}>
          All
        </button>
      </div>
    </>
  );
}

/** What is shown follows each gesture at once; the page's view follows when it has settled. */
function useShown(
  run: Run,
  view: View,
  around: { current: HTMLElement | null },
  axis: { upright: boolean; start: number; end: number },
) {
  const [shown, setShown] = useState({ from: view.from, to: view.to, moving: false });
  const timer = useRef(0);
  const told = useRef([view.from, view.to]);
  const gestures = useGestures(around, { ...axis, length: run.data.end }, (from, to, byHand) => {
    setShown({ from, to, moving: byHand });
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      setShown({ from, to, moving: false });
      told.current = [from, to];
      view.zoom(from, to);
    }, SETTLED);
  });
  useEffect(() => {
    const [from, to] = told.current;
    // What came from here may be old by now: somebody moved on.
    if (view.from !== from || view.to !== to) gestures.show(view.from, view.to);
  }, [view.from, view.to]);
  // Another size of the diagram must not change what it shows.
  useEffect(() => gestures.show(shown.from, shown.to), [gestures]);
  useEffect(() => () => clearTimeout(timer.current), []);
  return { gestures, ...shown };
}
