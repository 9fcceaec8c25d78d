import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import {
  CHANGES,
  type Details,
  KINDS,
  LOST,
  OPERATIONS,
  type RunData,
  STATES,
  STEPS,
} from '../src/data.ts';
import { Run } from '../src/run.ts';
import { pack } from './pack.ts';

async function sample(): Promise<Run> {
  const details: Details = {
    facts: { event: [2, 2, 3], node: [0, 0, 1], type: [2, 2, 2], words: ['a', 'b', 'c'] },
    contents: { event: [3], text: ['Vote[term=1]'] },
    events: [[2, 3]],
    stateTexts: ['follower', 'leader'],
    held: { event: [], time: [], why: [] },
    operations: { place: [], text: [], result: [] },
    scenario: '',
  };
  const message = KINDS.indexOf('message');
  const [down, up, notKept, text, increase, decrease] = CHANGES.keys();
  return Run.load({
    nodes: [
      { name: 'n1', kind: 'server' },
      { name: 'n2', kind: 'server' },
    ],
    names: ['', 'Vote', 'BecameLeader', 'role', 'term'],
    events: 8,
    end: 80,
    steps: pack(STEPS, [
      [1, 10, 0, 0, 0, 0, 0],
      [2, 20, 0, message, 1, 1, 1],
      [3, 30, 1, message, 1, 2, 2],
      [5, 50, 1, message, 1, 3, 3],
    ]),
    lost: pack(LOST, []),
    operations: pack(OPERATIONS, []),
    states: pack(STATES, [
      [1, 0, 3, text, 0],
      [2, 0, 3, text, 1],
      [2, 0, 4, increase, 7],
      [2, 1, 0, up, 0],
      [3, 1, 3, text, 0],
      [3, 0, 0, down, 0],
      [5, 0, 4, decrease, 9],
      [5, 1, 3, notKept, 0],
    ]),
    details: deflateSync(JSON.stringify(details)).toString('base64'),
  } as unknown as RunData);
}

test('an event knows its cause and its effects', async () => {
  const run = await sample();
  assert.equal(run.causeRow(run.row(3)), run.row(1));
  assert.deepEqual([...run.effectRows(run.row(1))], [run.row(2), run.row(3)]);
  assert.deepEqual([...run.effectRows(run.row(5))], []);
});

test('an event that was left out has no row, but one before it', async () => {
  const run = await sample();
  assert.equal(run.row(4), -1);
  assert.equal(run.steps.event[run.rowUntil(4)], 3);
  assert.equal(run.steps.event[run.rowAt(29)], 2);
});

test('facts and contents belong to their event', async () => {
  const run = await sample();
  assert.deepEqual(run.factsOf(2), [0, 1]);
  assert.deepEqual(run.factsOf(1), []);
  assert.equal(run.contentOf(3), 'Vote[term=1]');
  assert.equal(run.contentOf(2), '');
});

test('states are what changed until then; a node that went down has none', async () => {
  const run = await sample();
  assert.deepEqual(run.statesAt(2), [
    new Map([
      ['role', 'leader'],
      ['term', '7'],
    ]),
    new Map(),
  ]);
  assert.deepEqual(run.statesAt(4), [null, new Map([['role', 'follower']])]);
  assert.deepEqual(run.statesAt(1), [new Map([['role', 'follower']]), null]);
});

test('state that was not kept is unknown, and never the last kept value', async () => {
  const run = await sample();
  assert.deepEqual(run.statesAt(5), [new Map([['term', '-2']]), new Map([['role', null]])]);
  assert.equal(run.statesAt(6), undefined);
});

test('the run knows which events and texts it lacks', async () => {
  const run = await sample();
  assert.deepEqual(run.omittedTimes(), [
    { from: 30, to: 50 },
    { from: 50, to: 80 },
  ]);
  assert.deepEqual(
    [1, 2, 3, 5].map((event) => run.hasDetails(event)),
    [false, true, true, false],
  );
  assert.equal(run.hasAllDetails(), false);
});
