import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KINDS } from '../src/data.ts';
import { windowsOf } from '../src/panels/charts/windows.ts';
import { messagesOf } from '../src/panels/coverage.tsx';
import { fieldsOf, layOut } from '../src/panels/record.ts';
import { find, matchIndex, NO_FILTER, neighbour, typeKey, typesOf } from '../src/panels/search.ts';
import { action, count, outcomes } from '../src/panels/words.ts';
import { Run } from '../src/run.ts';
import { sampleRun } from './panels-samples.ts';

const run = await Run.load(sampleRun(100));
const node = (name: string) => run.data.nodes.findIndex((each) => each.name === name);
const lastActionColumn = (rows: Int32Array) => new Set(Array.from(rows, (row) => action(run, row)));

test('without a filter every event is found', () => {
  assert.equal(find(run, NO_FILTER).length, run.steps.rows);
});

test('a search looks at facts, contents and types, whatever the case', () => {
  const facts = find(run, { ...NO_FILTER, text: 'BECAME leader of term 3' });
  assert.deepEqual([...lastActionColumn(facts)], ['timer: election timeout']);
  const contents = find(run, { ...NO_FILTER, text: 'matchindex=7]' });
  assert.equal(contents.length, 4);
  for (const each of lastActionColumn(contents)) assert.match(each, /^AppendAccepted/);
  assert.ok(find(run, { ...NO_FILTER, text: 'answer' }).length > 50);
  const received = find(run, { ...NO_FILTER, text: 'accepted from n2' });
  assert.deepEqual([...lastActionColumn(received)], ['AppendAccepted from n2']);
  assert.equal(find(run, { ...NO_FILTER, text: 'nowhere' }).length, 0);
});

test('the filters for node, type and fact hold together', () => {
  const type = typeKey(KINDS.indexOf('message'), run.data.names.indexOf('AppendAccepted'));
  const fact = run.data.names.indexOf('Committed');
  const rows = find(run, { text: '', node: node('n3'), type, fact });
  assert.ok(rows.length > 0);
  for (const row of rows) {
    assert.equal(run.steps.node[row], node('n3'));
    assert.match(action(run, row), /^AppendAccepted from n/);
    assert.match(run.details.facts.words[run.factsOf(run.steps.event[row])[0]], /^committed/);
  }
});

test('the filter for a node keeps the faults that hit it, and no others', () => {
  const faultsOf = (name: string) =>
    [...lastActionColumn(find(run, { ...NO_FILTER, node: node(name) }))].filter((each) =>
      /crash|drop/.test(each),
    );
  assert.deepEqual(faultsOf('n1'), ['crash n1', 'end of crash n1']);
  assert.deepEqual(faultsOf('n2'), []);
  // Faults of messages are no doing of the first node, whose place they have.
  assert.equal(node('c1'), 0);
  assert.deepEqual(faultsOf('c1'), []);
});

test('a fault is found where it began and where it ended, by all that its name says', () => {
  const found = [...lastActionColumn(find(run, { ...NO_FILTER, text: 'entries all →' }))];
  assert.deepEqual(found, ['drop AppendEntries all → all', 'end of drop AppendEntries all → all']);
});

test('hits follow each other in a circle, from any event', () => {
  const found = Int32Array.of(3, 5, 9);
  assert.deepEqual(
    [2, 3, 4, 9].map((row) => neighbour(found, row, 1)),
    [3, 5, 5, 3],
  );
  assert.deepEqual(
    [2, 3, 4, 9].map((row) => neighbour(found, row, -1)),
    [9, 9, 3, 5],
  );
  assert.equal(neighbour(Int32Array.of(), 3, 1), undefined);
  assert.deepEqual(
    [3, 4, 9].map((row) => matchIndex(found, row)),
    [0, -1, 2],
  );
});

test('types of messages are counted, the most frequent first', () => {
  const counts = typesOf(run, 'message').map((choice) => choice.count);
  assert.deepEqual(
    counts,
    [...counts].sort((one, other) => other - one),
  );
});

test('a long record takes a line for each part; other texts stay as they are', () => {
  const long = 'x'.repeat(60);
  assert.equal(
    layOut(`A[b=1, c=[D[${long}], e]]`),
    `A[\n  b=1,\n  c=[\n    D[\n      ${long}\n    ],\n    e\n  ]\n]`,
  );
  const deep = '['.repeat(5_000) + ']'.repeat(5_000);
  for (const text of ['A[b=1, c=2]', deep, `${long}]`, `A[${long}`, `${long}, ${long}`]) {
    assert.equal(layOut(text), text);
  }
});

test('a record is told by its names, another text is not', () => {
  assert.deepEqual(fieldsOf('Vote[term=24, from=[n1, n2], by=A[b=c, d=e], to=]'), [
    ['term', '24'],
    ['from', '[n1, n2]'],
    ['by', 'A[b=c, d=e]'],
    ['to', ''],
  ]);
  const texts = ['Written[]', 'put k1 = a', '[a=b]', 'A[b=c]]', 'Put[key=k1, value=one, two]'];
  for (const text of texts) assert.deepEqual(fieldsOf(text), [], text);
});

test('digits of large numbers stand in groups', () => {
  assert.deepEqual([7, 1_000, 1_234_567].map(count), ['7', '1\u202f000', '1\u202f234\u202f567']);
});

test('messages are counted by type, lost ones by why', () => {
  const [down, lost] = ['down', 'lost'].map((why) => run.data.names.indexOf(why));
  const messages = new Map(messagesOf(run).map((each) => [run.data.names[each.type], each]));
  const snapshots = messages.get('AppendEntries');
  const requests = messages.get('ClientRequest');
  // Every request that arrived was copied to four others.
  assert.equal(
    (snapshots?.arrived ?? 0) + (snapshots?.lost.get(lost) ?? 0),
    4 * (requests?.arrived ?? 0),
  );
  assert.equal((requests?.arrived ?? 0) + (requests?.lost.get(down) ?? 0), 100);
  assert.deepEqual([...(messages.get('Answer')?.lost ?? [])], []);
});

test('windows hold every operation that was scheduled in them, however short they are', () => {
  const sum = (from: number, to: number) =>
    windowsOf(run, from, to).counts.map((each) => each.reduce((one, other) => one + other, 0));
  const { operations } = run;
  const within = (state: number) => operations.state.filter((each) => each === state).length;
  assert.deepEqual(sum(0, 2_000_000), [within(0), 0, ...[1, 2, 3, 4, 5].map(within)]);
  const windows = windowsOf(run, 100_000, 110_000);
  assert.equal(windows.length, 100);
  assert.equal(windows.from, 100_000);
  assert.equal(windows.counts[0].length, 100);
});

test('messages of a type that never arrived lead to the event that sent them', () => {
  const snapshots = messagesOf(run).find(({ type }) => run.data.names[type] === 'InstallSnapshot');
  assert.equal(snapshots?.arrived, 0);
  const byType = find(run, { ...NO_FILTER, type: snapshots?.key ?? -1 });
  assert.deepEqual([...lastActionColumn(byType)], ['timer: election timeout']);
  assert.deepEqual(find(run, { ...NO_FILTER, text: 'installsnapshot' }), byType);
});

test('a message that never arrived is found with the events that sent it', () => {
  const rows = find(run, { ...NO_FILTER, text: 'clientrequest' });
  const senders = Array.from(rows).filter((row) => action(run, row).startsWith('asked'));
  assert.ok(senders.length > 0);
  for (const row of senders) {
    assert.match(outcomes(run, run.steps.event[row]).join(), /ClientRequest to n\d got lost/);
  }
});
