import { fieldWords, valueWords } from './field-words.ts';
import { rankedFields } from './fields.ts';
import type { State } from './node-states.ts';
import type { Run } from './run.ts';

/** The most columns that can be read at a glance. */
const MAX_COLUMNS = 5;
const PADDING = 8;
/** The font sizes of headings and values, relative to the font that is measured. */
const HEADING = 0.9;
const VALUE = 1.1;

/** A column of the state table beside the lanes: a field of each server, or its last action. */
export interface Column {
  heading: string;
  /** The width at which no word wraps. */
  width: number;
  /** Whether its texts are too long to show the previous value as well. */
  long: boolean;
  value(state: State, node: number, event: number): string;
}

/**
 * Returns the columns that are most relevant to the story and fit side by side.
 *
 * @param text measures the width of a text
 */
export function columnsOf(run: Run, room: number, text: (text: string) => number): Column[] {
  const { story } = run.data;
  const fields = rankedFields(run);
  // If the story mentions none of the state fields, the servers' last actions say more.
  if (story.marks.length > 0 && !fields.some(({ named }) => named))
    return [lastActionColumn(run, room)];
  const widest = (texts: string[]) =>
    texts.flatMap((each) => each.split(' ')).reduce((most, word) => Math.max(most, text(word)), 0);
  const columns: Column[] = [];
  let left = room;
  for (const { field, values } of fields) {
    const heading = fieldWords(field);
    // A value that changed is followed by an arrow.
    const value = widest(values.map(valueWords)) + text(' →');
    const width = Math.ceil(Math.max(HEADING * widest([heading]), VALUE * value)) + PADDING;
    if (width > left || columns.length === MAX_COLUMNS) continue;
    left -= width;
    columns.push({
      ...{ heading, width, long: false },
      value: (state) => valueWords(state?.get(field)),
    });
  }
  return columns;
}

/** Returns a column with each server's latest fact in the story. */
function lastActionColumn({ data: { story } }: Run, width: number): Column {
  return {
    heading: story.subject || 'last',
    width,
    long: true,
    value: (_, node, event) => {
      const done = story.marks.filter((mark) => mark.node === node && mark.event <= event);
      const last = done.reduce((a, b) => (b.event >= a.event ? b : a), done[0]);
      return last?.words ?? '';
    },
  };
}
