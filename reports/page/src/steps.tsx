import { useEffect, useRef } from 'preact/hooks';
import type { RunData } from './data.ts';
import { eventOfStep } from './moments/find.ts';
import { clock } from './time.ts';
import type { View } from './view.ts';
import { Words } from './words.tsx';

/** The pixels that stay visible below the selected step, for its details. */
const MARGIN = 24;

/** The numbered steps of a story. The selected one offers its details. */
export function Steps({ data, view }: { data: RunData; view: View }) {
  const { story, nodes } = data;
  const list = useRef<HTMLOListElement>(null);
  const opened = useRef(view.event);
  // Only the column of text scrolls; on a phone the page must stay with the diagram.
  useEffect(() => {
    const [column, current] = [
      list.current?.closest('.story'),
      list.current?.querySelector('[aria-current]'),
    ];
    if (!column || !current || view.event === opened.current) return;
    opened.current = 0;
    const [outer, inner] = [column.getBoundingClientRect(), current.getBoundingClientRect()];
    column.scrollTop +=
      Math.max(0, inner.bottom + MARGIN - outer.bottom) + Math.min(0, inner.top - outer.top);
  }, [view.event]);
  return (
    <ol ref={list}>
      {story.steps.map((step, index) => {
        const isCurrent = step.events.includes(view.event);
        return (
          <li key={index}>
            <button
              type="button"
              class={step.culprit ? 'step culprit' : 'step'}
              aria-current={isCurrent ? 'step' : undefined}
              onClick={() => view.choose(eventOfStep(step, data) ?? view.event)}
            >
              <span class="number">{index + 1}</span>
              <span>
                <time class="faint">{`${clock(step.time)}\u00a0s `}</time>
                <Words text={step.text} nodes={nodes} values={story.values} />
              </span>
            </button>
            {isCurrent && step.details && (
              <details class="step-details">
                <summary>Details</summary>
                <Words text={step.details} nodes={nodes} values={story.values} />
              </details>
            )}
          </li>
        );
      })}
    </ol>
  );
}
