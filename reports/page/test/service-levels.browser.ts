import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launch, open, PHONE, write } from './browser.ts';
import { SAMPLES } from './samples.ts';
import { sampleLevels } from './service-levels-sample.ts';

test('service levels and phases are shown as text, and fit a phone', async (t) => {
  const data = SAMPLES.faults();
  const [run] = data.runs;
  const row = {
    phase: 'during',
    span: '100.25–190.75 s',
    availability: '66.66 %',
    slow: '1 060',
    throughput: '12 000/s',
    p50: '4.12 ms',
    p99: '443 ms',
  };
  run.serviceLevels = sampleLevels(2);
  run.summary = {
    text: `impact  <img> ${'wide '.repeat(20)}`,
    highlights: [{ name: 'saturated', text: 's1 is 100 % busy' }],
  };
  run.faults[0] = {
    ...run.faults[0],
    impact: {
      lines: ['latency did not return'],
      phases: [{ clients: 'clients in <img>', rows: [row] }],
      omitsPhases: false,
    },
  };
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await open(browser, write(data), PHONE);
  const text = (selector: string) => page.locator(selector).innerText();

  assert.match(await text('.story .levels'), /Latency\s+p50 3.1 ms · p99 12.7 ms/);
  assert.match(await text('.story .levels'), /Saturated\s+s1 is 100.% busy/);
  await page.getByText('As the terminal prints it').click();
  assert.match(await text('.summary-text'), /^impact {2}<img> wide/);
  assert.match(await text('.fault-list'), /latency did not return/);
  assert.match(await text('.panels .levels'), /Losses\s+2 failed: <img>\n1 timed out/);
  assert.match(
    await text('.phases'),
    /clients in <img>\s+during 100.25–190.75 s\s+66.66 %\s+1 060\s+12 000\/s\s+4.12 ms\s+443 ms/,
  );
  await page.locator('.charts .chart', { hasText: 'Outages' }).waitFor();
  assert.equal(await page.locator('img').count(), 0);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.deepEqual(errors, []);
});
