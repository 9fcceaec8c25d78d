import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunData } from '../src/data.ts';
import { logOverview } from '../src/log/charts.ts';
import type { LogData } from '../src/log/data.ts';
import { DESK, launch, open, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';

const END = 3_000_000;
const log: LogData = {
  promises: ['with acks=1, records can be lost'],
  answers: [{ name: 'records lost', items: ['3 of 100 acknowledged'] }],
  aboutLanes: 'the 16 most affected of 90 partitions',
  lanes: [
    {
      name: 'orders-0',
      segments: [{ from: 0, to: END, health: 'IN_SYNC', labels: ['n1 · ISR n1 n2'] }],
    },
  ],
  leaderless: [[0, 30]],
  aboutGroups: '',
  groups: [
    {
      name: 'billing',
      protocol: 'eager',
      lag: [[0, 40]],
      unassigned: [],
      rebalances: [{ from: 0, to: END, reason: 'r2 left' }],
    },
    { name: 'audit', protocol: 'eager', lag: [[0, 7]], unassigned: [], rebalances: [] },
  ],
};

test('the overview has the lag of each group', () => {
  const titles = logOverview({ log, end: END } as RunData).map(({ title }) => title);
  assert.deepEqual(titles, ['Lag of billing (eager)', 'Lag of audit (eager)']);
});

test('a partitioned log has its answers, and charts that describe what is pointed at', async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await open(
    browser,
    write(
      samplePage(20, {
        log,
        leaders: [{ node: 0, term: 2, from: 0, to: END }],
        measured: END,
        end: END,
      }),
    ),
    DESK,
  );
  assert.match(
    await page.locator('.log-answers').innerText(),
    /Records lost\s+3 of 100.*with acks=1/s,
  );
  for (const [title, readout] of [
    ['Lag of billing', 'lag 40 · rebalance: r2 left'],
    ['most affected of 90', 'orders-0: n1 · ISR n1 n2'],
    ['Leaders and faults', 'leads the first partition in epoch 2'],
  ]) {
    const chart = page.locator('.charts .chart', { hasText: title });
    await chart.locator('.u-over').hover();
    await chart.getByText(readout).waitFor();
  }
  assert.deepEqual(errors, []);
});
