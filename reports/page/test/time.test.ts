import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clock } from '../src/time.ts';

test('a time is truncated to the millisecond, as in the terminal', () => {
  assert.deepEqual([0, 999, 1_005_000, 1_261_999].map(clock), ['0.000', '0.000', '1.005', '1.261']);
});
