import { fieldWords, valueWords } from './field-words.ts';
import type { State } from './node-states.ts';
import type { Run } from './run.ts';

/** Fields with longer values appear only in the full state table. */
const LONGEST_VALUE = 16;
/** The number of states to sample in a run without a story. */
const SAMPLES = 20;

/** A state field of the servers that is a candidate for the state table. */
export interface RankedField {
  field: string;
  /** Whether the story mentions the field by name. */
  named: boolean;
  /** The field's values at the story's events. */
  values: string[];
}

/**
 * Ranks the state fields by relevance to the story: its subject first, then fields that it names,
 * fields whose values it mentions, and fields that change. Constant fields are omitted.
 */
export function rankedFields(run: Run): RankedField[] {
  const { story, nodes, headline } = run.data;
  const lanes = story.lanes.length > 0 ? story.lanes : [...nodes.keys()];
  const servers = lanes.filter((node) => nodes[node].kind === 'server');
  const moments =
    story.events.length > 0
      ? story.events
      : Array.from(
          { length: SAMPLES },
          (_, index) => run.steps.event[Math.ceil((run.steps.rows * (index + 1)) / SAMPLES) - 1],
        );
  const states = moments.map((event) => run.statesAt(event) ?? []);
  const facts = story.marks.map(({ words, node, event }) => ({
    words,
    state: states[moments.indexOf(event)]?.[node] ?? null,
  }));
  const text = [headline, ...story.marks, ...story.steps]
    .map((each) => (typeof each === 'string' ? each : 'words' in each ? each.words : each.text))
    .join('\n');

  const fields = fieldsOf(states.flat());
  const named = new Set(fields.filter((field) => contains(text, fieldWords(field))));
  // "Term 24" refers to the term, not to another field whose value happens to be 24.
  const mentionsValue = (field: string, words: string, state: State) =>
    contains(words, valueWords(state?.get(field))) &&
    (named.has(field) || ![...named].some((other) => state?.get(other) === state?.get(field)));
  const scored = fields.flatMap((field) => {
    const seen = servers.map((node) => states.map((state) => state[node]?.get(field) ?? undefined));
    const values = [...new Set(seen.flat())].filter((value) => value !== undefined);
    const isName = seen.every((row, index) =>
      row.every((value) => value === undefined || value === nodes[servers[index]].name),
    );
    if (values.length < 2 || isName) return [];
    if (values.some((value) => value.length > LONGEST_VALUE)) return [];
    const changed = Math.max(...seen.map(changesOf));
    const meant = facts.filter(({ words, state }) => mentionsValue(field, words, state));
    const score =
      (contains(story.subject, fieldWords(field)) ? 8 : 0) +
      (named.has(field) ? 4 : 0) +
      (3 * meant.length) / Math.max(1, facts.length) +
      (changed > 0 ? 1 : 0) +
      // On a tie, prefer fields like a role: non-numeric, and rarely changing.
      (values.some((value) => /^-?[\d.]*$/.test(value)) ? 0 : 1) +
      1 / (1 + changed);
    return [{ field, named: named.has(field), values, score }];
  });
  return scored.sort((a, b) => b.score - a.score);
}

/** Counts how often a value changed while its server was up. */
function changesOf(values: (string | undefined)[]): number {
  const known = values.filter((value) => value !== undefined);
  return known.filter((value, index) => index > 0 && value !== known[index - 1]).length;
}

function fieldsOf(states: State[]): string[] {
  return [...new Set(states.flatMap((state) => [...(state?.keys() ?? [])]))];
}

/** Returns whether a text contains these whole words. */
function contains(text: string, words: string): boolean {
  if (words === '') return false;
  const pattern = words.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`(?<![\\w.-])${pattern}(?![\\w-]|\\.\\w)`, 'iu').test(text);
}
