import type { Mark, Story } from './data.ts';

/** The number of distinguishable colours. */
const MAX_COLOURS = 6;

/**
 * Returns the story with its values in order of appearance. If there are more values than colours,
 * only the conflicting ones are kept.
 */
export function withFewValues(story: Story): Story {
  const { values, marks } = story;
  const inOrder = [...marks].sort((a, b) => a.event - b.event);
  const placesOf = (some: Mark[]) => [...new Set(some.map((mark) => mark.value))];
  const all = [...new Set([...placesOf(inOrder), ...values.keys()])].filter((index) => index >= 0);
  const culprits = placesOf(inOrder.filter((mark) => mark.culprit)).filter((index) => index >= 0);
  const kept = all.length <= MAX_COLOURS ? all : culprits.slice(0, MAX_COLOURS);
  return {
    ...story,
    values: kept.map((index) => values[index]),
    marks: marks.map((mark) => ({ ...mark, value: kept.indexOf(mark.value) })),
  };
}
