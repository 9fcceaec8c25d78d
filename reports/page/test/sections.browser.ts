import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunData } from '../src/data.ts';
import { measuredOverview } from '../src/measurements/charts.ts';
import type { MeasurementsData, TimelineData } from '../src/measurements/data.ts';
import { DESK, launch, open, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';

const END = 3_000_000;

function states(title: string, lane: string, label: string): TimelineData {
  return {
    title,
    kinds: ['good'],
    severities: [0],
    lanes: [{ name: lane, firstRow: 0, rows: 1 }],
    intervals: [{ row: 0, kind: 0, from: 0, to: END, label }],
  };
}

const measurements: MeasurementsData = {
  rows: [
    { name: 'promises', items: ['with acks=1, records can be lost'], hasSentences: true },
    { name: 'records lost', items: ['3 of 100 acknowledged'], hasSentences: false },
  ],
  values: [],
  series: [
    {
      title: 'lag of 2 groups',
      ticks: [{ at: 1, text: '40' }],
      lines: [
        { name: 'billing', colour: 0, points: [[0, 1, '40']] },
        { name: 'audit', colour: 1, points: [[0, 0.2, '7']] },
      ],
    },
  ],
  timelines: [
    states('rebalances', 'group billing', 'r2 left'),
    states('the 16 most affected of 90 partitions', 'orders-0', 'n1 · ISR n1 n2'),
  ],
  plots: [],
  until: END,
  lostOperations: 'unserved',
};

test('the overview has the first series and the first short state timeline', () => {
  const titles = measuredOverview({ measurements, end: END } as RunData).map(({ title }) => title);
  assert.deepEqual(titles, ['lag of 2 groups', 'rebalances']);
});

test('a section has its rows, and charts that describe what is pointed at', async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await open(
    browser,
    write(
      samplePage(20, {
        measurements,
        leaders: [
          { node: 0, term: 0, role: 'leads the first partition in epoch 0', from: 0, to: END },
        ],
        measured: END,
        end: END,
      }),
    ),
    DESK,
  );
  assert.match(
    await page.locator('.measured-rows').innerText(),
    /Records lost\s+3 of 100.*with acks=1/s,
  );
  await page.getByRole('button', { name: 'What clients saw' }).click();
  for (const [title, readout] of [
    ['lag of 2 groups', 'billing 40 · audit 7'],
    ['rebalances', 'group billing: r2 left'],
    ['most affected of 90', 'orders-0: n1 · ISR n1 n2'],
    ['Leaders and faults', 'leads the first partition in epoch 0'],
  ]) {
    const chart = page.locator('.chart', { hasText: title });
    await chart.locator('.u-over').hover();
    await chart.getByText(readout).waitFor();
  }
  assert.deepEqual(errors, []);
});
