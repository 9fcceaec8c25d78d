import assert from 'node:assert/strict';
import { test } from 'node:test';
import { columnsOf } from '../src/columns.ts';
import type { RunData } from '../src/data.ts';
import { rankedFields } from '../src/fields.ts';
import { Run } from '../src/run.ts';
import { Recording } from './recording.ts';
import { SAMPLES } from './samples.ts';

const text = (text: string) => text.length * 6;

/** Two servers whose states change with what they do. */
async function votes(states: Record<string, string>[], words: string[]): Promise<Run> {
  const all = new Recording(2, 0);
  const start = ['n1', 'n2'].map((name, place) =>
    all.event(place + 1, name, 'start', 'start', { state: states[0] }),
  );
  const done = words.map((_, place) =>
    all.event(10 + place, 'n1', 'timer', 'x', { state: states[place + 1] }),
  );
  const packed = all.finish();
  const sample = SAMPLES.facts().runs[0];
  const marks = done.map((each, place) => all.mark(each, 'x', -1, words[place])());
  const events = [...start, ...done].map((each) => each.event);
  const story = { ...sample.story, steps: [], subject: 'term 24', lanes: [0, 1], events, marks };
  return Run.load({ ...sample, ...packed, headline: '', story } as RunData);
}

test('what the story names and tells the values of comes first, what never changes is left out', async () => {
  const run = await votes(
    [
      { members: 'a b', last: '3', size: '1', role: 'FOLLOWER', votedFor: '', term: '23' },
      { size: '2', last: '24', votedFor: 'n2', term: '24' },
      { role: 'LEADER' },
    ],
    ['voted for n2 in term 24', 'became leader of term 24'],
  );
  assert.deepEqual(
    rankedFields(run).map(({ field }) => field),
    ['term', 'votedFor', 'role', 'last', 'size'],
  );
});

test('as many columns as there is room for, without breaking a word', async () => {
  const run = await load('facts');
  const [few, many] = [120, 400].map((room) => columnsOf(run, room, text));
  assert(few.length > 0 && few.reduce((sum, { width }) => sum + width, 0) <= 120);
  assert(many.length > 3 && many.length > few.length);
  for (const { heading, width } of many) {
    for (const word of heading.split(' ')) assert(0.9 * text(word) <= width, word);
  }
});

test('where the story has no word for any field, servers are known by what they did', async () => {
  const run = await votes(
    [{ open: '0' }, { open: '1' }, { open: '0' }],
    ['voted to commit T1', 'aborted T1'],
  );
  const [column, ...others] = columnsOf(run, 300, text);
  assert.deepEqual(others, []);
  assert.equal(column.heading, 'term 24');
  const [first, second] = run.data.story.marks;
  assert.equal(column.value(null, 0, first.event), 'voted to commit T1');
  assert.equal(column.value(null, 0, second.event), 'aborted T1');
  assert.equal(column.value(null, 1, second.event), '');
});

function load(sample: string): Promise<Run> {
  return Run.load(SAMPLES[sample]().runs[0]);
}
