import { useLayoutEffect } from 'preact/hooks';
import { eventText } from './event-text.ts';
import type { Run } from './run.ts';
import type { View } from './view.ts';

/** A slider that steps through events; the arrow keys also move it. */
export function Slider({ run, view, events }: { run: Run; view: View; events: Events }) {
  const index = Math.max(0, events.until(view.event));
  const last = events.count - 1;
  const go = (to: number) => view.choose(events.at(Math.max(0, Math.min(last, to))));
  // A layout effect, because a key press may follow a click before the browser has painted.
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!step || event.altKey || event.ctrlKey || event.metaKey || wantsArrows(event)) return;
      event.preventDefault();
      go(index + step);
    };
    document.addEventListener('keydown', pressed);
    return () => document.removeEventListener('keydown', pressed);
  });
  const text = eventText(run, view.event, view.said);
  return (
    <div class="slider">
      <button
        type="button"
        aria-label="Event before"
        disabled={index === 0}
        onClick={() => go(index - 1)}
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
        onInput={(event) => go(Number(event.currentTarget.value))}
      />
      <button
        type="button"
        aria-label="Next event"
        disabled={index === last}
        onClick={() => go(index + 1)}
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
  const faults = data.faults.filter((fault) => fault.inStory && !fault.skipped && fault.event > 0);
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

/** Returns whether the focused element already uses the arrow keys. */
function wantsArrows(event: KeyboardEvent): boolean {
  const target = event.target as Element;
  return event.defaultPrevented || target.closest('input, select, textarea, [data-keys]') !== null;
}
