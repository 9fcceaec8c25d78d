import { eventOfStep } from '../moments/find.ts';
import type { Run } from '../run.ts';
import { clock } from '../time.ts';
import type { View } from '../view.ts';
import { spread } from './spread.ts';

/** The minimum distance between the centres of two numbers. */
const SPACING = 24;
/** A connector runs from the edge of a number to the edge of the diagram. */
const CONNECTOR = { from: 26, to: 34 };
const VERTICAL_CONNECTOR = { from: 24, to: 40 };

/** Draws the story's step numbers beside the diagram, at their times or connected to them. */
export function StepNumbers(props: {
  run: Run;
  view: View;
  vertical: boolean;
  places: number[];
  /** The diagram's pixel range; numbers outside it are hidden. */
  range: [number, number];
  /** Whether to print the times as well. */
  times?: boolean;
}) {
  const { run, view, vertical, range } = props;
  const style = (place: number) => ({ [vertical ? 'top' : 'left']: `${place}px` });
  const seen = run.data.story.steps
    .map((step, index) => ({ step, index, place: props.places[index] }))
    .filter(({ place }) => place >= range[0] - 1 && place <= range[1] + 1);
  const places = seen.map(({ place }) => place);
  const moved = spread(places, SPACING, range);
  const ties = places.map((place, index) =>
    Math.abs(place - moved[index]) < 2 ? '' : tie(moved[index], place, vertical),
  );
  const times = vertical ? moved : places;
  return (
    <>
      <svg class="ties" aria-hidden="true">
        <path d={ties.join('')} />
      </svg>
      {seen.map(({ step, index }, place) => (
        <button
          type="button"
          key={index}
          class={`number over ${step.culprit ? 'culprit' : ''}`}
          style={style(moved[place])}
          title={step.text}
          aria-label={`Step ${index + 1}: ${step.text}`}
          aria-pressed={step.events.includes(view.event)}
          onClick={(event) => {
            event.stopPropagation();
            view.choose(eventOfStep(step, run.data) ?? view.event);
          }}
        >
          {index + 1}
        </button>
      ))}
      {props.times &&
        timed(times, vertical).map((index) => (
          <span key={index} class="when" style={style(times[index])}>
            {clock(seen[index].step.time)}
          </span>
        ))}
    </>
  );
}

function tie(from: number, to: number, vertical: boolean): string {
  return vertical
    ? `M${VERTICAL_CONNECTOR.from} ${from}L${VERTICAL_CONNECTOR.to} ${to}`
    : `M${from} ${CONNECTOR.from}L${to} ${CONNECTOR.to}`;
}

/** Returns the indexes of the steps that have room for a time label. */
function timed(places: number[], vertical: boolean): number[] {
  const room = vertical ? 38 : 46;
  const order = places.map((_, index) => index).sort((a, b) => places[a] - places[b] || a - b);
  return order.filter((index, rank) => {
    const next = places[order[rank + 1]];
    return next === undefined || next - places[index] >= room;
  });
}
