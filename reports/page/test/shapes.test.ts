import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressOf, selectionsIn } from '../src/address.ts';
import { SHAPE_CHANGES, SHAPE_COLUMNS } from '../src/shapes/data.ts';
import { type Log, ShapeHistory } from '../src/shapes/history.ts';
import { logColumns } from '../src/shapes/log-columns.ts';
import { unpack } from '../src/table.ts';
import { pack } from './pack.ts';

type Change = [
  event: number,
  change: (typeof SHAPE_CHANGES)[number],
  subject: number,
  position: number,
  number?: number,
  text?: number,
];

/** The changes of one shape on one node. */
async function historyOf(...changes: Change[]): Promise<ShapeHistory> {
  const rows = changes.map(([event, change, subject, position, number = 0, text = 0], row) => {
    const distance = position - (changes[row - 1]?.[3] ?? 0);
    const zigzag = distance < 0 ? -2 * distance - 1 : 2 * distance;
    return [event, 0, SHAPE_CHANGES.indexOf(change), subject, 0, zigzag, number, text];
  });
  return new ShapeHistory(await unpack(pack(SHAPE_COLUMNS, rows), SHAPE_COLUMNS), [
    '',
    'T1',
    'T2',
    'yes',
  ]);
}

function log(terms: number[], commit: number): Log {
  return { entries: [0, ...terms], commit, snapshot: 0 };
}

test('a log has the entries of its event, also those that are truncated later', async () => {
  const history = await historyOf(
    [1, 'entry', 0, 1, 1],
    [2, 'entry', 0, 2, 1],
    [2, 'commit', 0, 1],
    [3, 'truncate', 0, 1],
    [4, 'entry', 0, 2, 5],
  );
  const at = (event: number) => history.logsAt(0, event).get(0);
  assert.deepEqual(
    [2, 3, 4].map((event) => at(event)?.entries.slice(1)),
    [[1, 1], [1], [1, 5]],
  );
  assert.deepEqual([at(1)?.commit, at(2)?.commit], [0, 1]);
});

test('the subject shown is the last one changed, of those that the story follows', async () => {
  const history = await historyOf(
    [5, 'cell', 1, 0, 2, 3],
    [7, 'cell', 2, 0, 2, 3],
    [9, 'clear', 0, 0],
  );
  assert.deepEqual(
    [1, 6, 8].map((event) => history.subjectAt(0, event, [])),
    [1, 1, 2],
  );
  assert.equal(history.subjectAt(0, 8, [1]), 1);
  assert.equal(history.cellsAt(0, 1, 8).get(0)?.[0].text, 'yes');
  assert.deepEqual(history.cellsAt(0, 1, 9).get(0), []);
});

test('logs that are far apart are drawn where each ends, commits and changes its term', () => {
  const behind = log(Array(100).fill(1), 90);
  const ahead = log([...Array(500).fill(1), ...Array(500).fill(2)], 1000);
  const columns = logColumns([behind, ahead], 12);
  assert.equal(columns.length, 12);
  for (const index of [90, 100, 500, 501, 1000]) assert.ok(columns.includes(index), `${index}`);
  assert.deepEqual(logColumns([log([1, 1, 2], 1)], 12), [1, 2, 3]);
});

test('an address gives back the selections that it was made of, and ignores nonsense', () => {
  const kept = new Map<string, unknown>([
    ['run', 'a & b'],
    ['moment', '--fault 2'],
    ['diagram', 'whole'],
    ['event', { event: 812 }],
    ['zoom', [1_500_001, 2_000_000]],
  ]);
  assert.deepEqual(selectionsIn(addressOf(kept)), kept);
  assert.deepEqual(selectionsIn('#event=x&from=3&to=1'), new Map());
  assert.deepEqual(selectionsIn('#charts'), new Map());
});
