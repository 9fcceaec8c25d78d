import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunData } from '../src/data.ts';
import { GOOD, SLOW } from '../src/panels/charts/grades.ts';
import { lanesChart } from '../src/panels/charts/lanes.ts';
import { latencyChart } from '../src/panels/charts/latency.ts';
import { statusChart } from '../src/panels/charts/statuses.ts';
import { windowsOf } from '../src/panels/charts/windows.ts';
import type { Run } from '../src/run.ts';
import { outageCharts } from '../src/service-levels/charts.ts';
import { serviceCharts } from '../src/services/charts.ts';
import { hasOverview } from '../src/under-load.ts';
import { sampleLevels } from './service-levels-sample.ts';
import { sampleGraph } from './services-sample.ts';

test('an operation counts at its scheduled time, and is slow if it took long since then', () => {
  const run = {
    data: { serviceLevels: sampleLevels(0) },
    operations: {
      rows: 3,
      from: [1_000, 250_000, 500_000],
      waited: [0, 200_000, 0],
      took: [100_000, 10, 120_000_000],
      state: [0, 0, 0],
    },
  } as unknown as Run;
  const { length, counts } = windowsOf(run, 0, 1_000_000);
  const starts = (grade: number) =>
    [...counts[grade].keys()].filter((at) => counts[grade][at] > 0).map((at) => at * length);
  assert.deepEqual(starts(GOOD), [0]);
  assert.deepEqual(starts(SLOW), [50_000, 500_000]);
});

/** Runs 200 operations a second for 10 s, and one that is cut off in the recovery phase. */
function steadyRun(): Run {
  const from = Array.from({ length: 2_001 }, (_, row) => row * 5_000);
  return {
    data: { figures: { warmUp: 1e6 }, measured: 10e6, end: 12e6, leaders: [], faults: [] },
    operations: {
      rows: from.length,
      from,
      waited: from.map(() => 0),
      took: from.map(() => 100),
      state: from.map((time) => (time < 10e6 ? 0 : 5)),
    },
  } as unknown as Run;
}

test('the chart of operations shows the same rate at every zoom', () => {
  const chart = statusChart(steadyRun());
  for (const to of [1e6, 10e6, 50e6]) assert.equal(Math.round(chart.range(0, to)[1]), 216);
});

test('operations that occur only outside the measured time are counted with their phase', () => {
  assert.deepEqual(
    latencyChart(steadyRun()).marks?.map(({ text }) => text),
    ['1\u202f800 ok', '1 cut off in the recovery phase'],
  );
});

test('the warm-up and the recovery phase are labelled, and named in the title of their lane', () => {
  const chart = lanesChart(steadyRun());
  assert.equal(chart?.title, 'Phases');
  assert.equal(chart?.describe(500_000, 0), 'warm-up');
  assert.equal(chart?.describe(11e6, 0), 'recovery phase');
});

test('the chart of outages has the worst subjects, and counts the others', () => {
  const [chart] = outageCharts({ ...sampleLevels(5), omittedLanes: 7 }, 3);
  assert.equal(chart.title, 'Outages (9 more subjects not shown)');
  assert.equal(chart.describe(2_500_000, 0), 'no write succeeded on shard 2');
  assert.equal(chart.describe(3_500_000, 0), '');
  assert.deepEqual(outageCharts(sampleLevels(0), 3), []);
});

test('alerts and the pods that changed have lanes', () => {
  const data = { families: { callGraph: sampleGraph() }, end: 3_000_000 } as RunData;
  const [alerts, pods] = serviceCharts(data, 3);
  assert.equal(alerts.describe(2_200_000, 0), 'page: HighErrorRatio is firing');
  assert.equal(alerts.describe(1_500_000, 0), '');
  assert.equal(pods.describe(1_500_000, 0), 'api: 1 of 3 ready');
  assert.deepEqual(serviceCharts({ end: 1 } as RunData, 3), []);
});

test('a run without losses has an overview if it had an outage or slow successes', () => {
  const run = (good: number[], subjects: number) =>
    ({
      opening: 'faults',
      figures: { due: 10, succeeded: 10 },
      serviceLevels: sampleLevels(subjects),
      load: { maps: [], traffic: [], success: { limits: [], succeeded: [5, 5], good } },
    }) as unknown as RunData;
  assert.equal(hasOverview(run([5, 5], 0)), false);
  assert.equal(hasOverview(run([4, 5], 0)), false, 'a slow start-up');
  assert.equal(hasOverview(run([5, 4], 0)), true);
  assert.equal(hasOverview(run([5, 5], 1)), true);
});
