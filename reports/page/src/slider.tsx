import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { eventText } from './event-text.ts';
import type { Run } from './run.ts';
import type { View } from './view.ts';

/** How long playback shows each event, in milliseconds, however much virtual time passes. */
const STORY_MILLIS = 600;
const RUN_MILLIS = 150;

/** A slider that steps or plays through events, also with the arrow keys and `p`. */
export function Slider(props: { run: Run; view: View; events: Events; isStory: boolean }) {
  const { run, view, events, isStory } = props;
  const index = Math.max(0, events.until(view.event));
  const last = events.count - 1;
  const go = (to: number) => view.choose(events.at(Math.max(0, Math.min(last, to))));
  const [isPlaying, setPlaying] = useState(false);
  const hasPlayed = useRef(false);
  const toggle = () => {
    // A story opens at its key event, but is played from its beginning.
    if (!isPlaying && (index === last || (isStory && !hasPlayed.current))) go(0);
    hasPlayed.current = true;
    setPlaying(!isPlaying);
  };
  useEffect(() => {
    if (!isPlaying) return;
    if (index === last) return setPlaying(false);
    const timer = setTimeout(() => go(index + 1), isStory ? STORY_MILLIS : RUN_MILLIS);
    return () => clearTimeout(timer);
  }, [isPlaying, index]);
  const step = (to: number) => {
    hasPlayed.current = true;
    setPlaying(false);
    go(to);
  };
  // A layout effect, because a key press may follow a click before the browser has painted.
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      if (event.altKey || event.ctrlKey || event.metaKey) return;
      const distance = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (event.key === 'p' && !isTyping(event)) toggle();
      if (!distance || wantsArrows(event)) return;
      event.preventDefault();
      step(index + distance);
    };
    document.addEventListener('keydown', pressed);
    return () => document.removeEventListener('keydown', pressed);
  });
  const text = eventText(run, view.event, view.said);
  return (
    <div class="slider">
      <button type="button" class="play" title="Key p" aria-keyshortcuts="p" onClick={toggle}>
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <button
        type="button"
        aria-label="Event before"
        disabled={index === 0}
        onClick={() => step(index - 1)}
      >
        ‹
      </button>
      <input
        type="range"
        aria-label="Event"
        aria-valuetext={text}
        min={0}
        max={last}
        value={index}
        onInput={(event) => step(Number(event.currentTarget.value))}
      />
      <button
        type="button"
        aria-label="Next event"
        disabled={index === last}
        onClick={() => step(index + 1)}
      >
        ›
      </button>
      <output>{text}</output>
    </div>
  );
}

/** The events that a slider goes through. */
export interface Events {
  count: number;
  at(index: number): number;
  /** Returns the index of the last event up to the given one, or -1. */
  until(event: number): number;
}

/** Returns the events of the story and of its faults. */
export function storyEvents({ data }: Run): Events {
  const faults = data.story.faults
    .map((index) => data.faults[index])
    .filter((fault) => !fault.skipped && fault.event > 0);
  const events = [...new Set([...data.story.events, ...faults.map((fault) => fault.event)])];
  events.sort((a, b) => a - b);
  return {
    count: events.length,
    at: (index) => events[index],
    until: (event) => events.filter((each) => each <= event).length - 1,
  };
}

export function allEvents(run: Run): Events {
  return {
    count: run.steps.rows,
    at: (index) => run.steps.event[index],
    until: (event) => run.rowUntil(event),
  };
}

function isTyping({ target }: KeyboardEvent): boolean {
  return (target as Element).closest('input:not([type=range]), select, textarea') !== null;
}

/** Returns whether the focused element already uses the arrow keys. */
function wantsArrows(event: KeyboardEvent): boolean {
  const target = event.target as Element;
  return event.defaultPrevented || target.closest('input, select, textarea, [data-keys]') !== null;
}
