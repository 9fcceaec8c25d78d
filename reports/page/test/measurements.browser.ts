import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MeasurementsData } from '../src/measurements/data.ts';
import { DESK, launch, open, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';

const END = 3_000_000;
const axes = { xLabel: '', xTicks: [], yTicks: [] };
const measurements: MeasurementsData = {
  rows: [],
  until: 0,
  lostOperations: 'lost',
  values: [
    { name: 'move time', text: '>= 2 s', caveat: 'unfinished' },
    { name: 'skew', text: '-', caveat: 'one shard' },
  ],
  series: [
    {
      title: 'copy rate',
      ticks: [],
      lines: [{ name: 'n1', colour: 0, points: [[0, 1, '5 MB/s'], [END - 1]] }],
    },
  ],
  timelines: [
    {
      title: 'moves',
      kinds: ['fence'],
      lanes: [{ name: 'shard 1', firstRow: 0, rows: 1 }],
      intervals: [{ row: 0, kind: 0, from: 0, to: END, label: 'fence' }],
    },
  ],
  plots: [
    {
      ...axes,
      title: 'fresh reads',
      barsFrom: null,
      marks: [
        { x: 0, y: 0, text: '0 s: 40 %' },
        { x: 0.6, y: 1, text: '1 ms: 99 %' },
      ],
    },
    { ...axes, title: 'by node', barsFrom: 0, marks: [{ x: 0.5, y: 1, text: 'n1: 70' }] },
  ],
};

test("a system's own figures are listed, and their charts describe what is pointed at", async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await open(
    browser,
    write(samplePage(20, { measurements, measured: END, end: END })),
    DESK,
  );
  assert.match(
    await page.locator('.measured').innerText(),
    />= 2 s \(unfinished\)\s+Not measured: skew \(one shard\)/,
  );
  await page.getByRole('button', { name: 'What clients saw' }).click();
  for (const [title, readout] of [
    ['copy rate', 'n1 5 MB/s'],
    ['moves', 'shard 1: fence for 3 s'],
    ['fresh reads', '1 ms: 99 %'],
    ['by node', 'n1: 70'],
  ]) {
    const chart = page.locator('.chart', { hasText: title });
    await chart.locator('.u-over, svg').hover();
    await chart.getByText(readout).waitFor();
  }
  assert.deepEqual(errors, []);
});

for (const opening of ['faults', 'exception'] as const) {
  test(`diagnostics and the scope are shown as text in a story of ${opening}`, async (t) => {
    const browser = await launch();
    t.after(() => browser.close());
    const run = samplePage(20, {
      opening,
      diagnostics: [{ severity: 'warning', id: 'store/clock', text: '<b>no markup</b>' }],
      scope: { system: 'Store 2', modelled: ['reads'], notModelled: ['memory', 'TLS'] },
    });
    const { page, errors } = await open(browser, write(run), DESK);
    await page.locator('.diagnostics summary').click();
    assert.match(
      await page.locator('.diagnostics').innerText(),
      /Warning: <b>no markup<\/b> store\/clock\s+Not modelled: memory; TLS\s+Modelled: Store 2: reads/,
    );
    assert.deepEqual(errors, []);
  });
}

test('the header of a pass says that a diagnostic is an error', async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const run = samplePage(20, {
    verdict: 'pass',
    expected: 'not as expected',
    diagnostics: [{ severity: 'error', id: 'store/clock', text: 'clocks differ' }],
  });
  const { page, errors } = await open(browser, write(run), DESK);
  assert.match(
    await page.locator('header.top').innerText(),
    /Passed with problems.*a diagnostic is an error/s,
  );
  assert.deepEqual(errors, []);
});
