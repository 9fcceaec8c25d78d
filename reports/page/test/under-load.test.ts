import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Label } from '../src/common-data.ts';
import type { RunData } from '../src/data.ts';
import { hasOverview, initialEnd } from '../src/under-load.ts';

test('a recovery is shown only where a history has values for it', () => {
  const run = (rows: number) =>
    ({ opening: 'load', measured: 100, end: 900, operations: { rows } }) as RunData;
  assert.equal(initialEnd(run(0)), 100);
  assert.equal(initialEnd(run(5)), 150);
});

test('a run without load has an overview if operations failed or a check sets a limit', () => {
  const run = (succeeded: number, limits: Label[]) =>
    ({
      opening: 'faults',
      figures: { due: 10, succeeded },
      load: { maps: [], traffic: [], success: { limits } },
    }) as unknown as RunData;
  assert.equal(hasOverview(run(10, [])), false);
  assert.equal(hasOverview(run(9, [])), true);
  assert.equal(hasOverview(run(10, [{ at: 99, text: 'limit 99 %' }])), true);
});
