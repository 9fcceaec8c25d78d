import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunData } from '../src/data.ts';
import { firstUntil } from '../src/under-load.ts';

test('a recovery is shown only where a history has values for it', () => {
  const run = (rows: number) =>
    ({ opening: 'load', measured: 100, end: 900, operations: { rows } }) as RunData;
  assert.equal(firstUntil(run(0)), 100);
  assert.equal(firstUntil(run(5)), 150);
});
