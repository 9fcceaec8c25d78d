import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { LikelihoodData, PointData } from '../src/likelihood/data.ts';
import { DESK, launch, open, PHONE, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';

const MARKUP = '</script><i>Markup</i>';

function point(event: number, failed: number, low: number, high: number): PointData {
  return { event, timeNanos: event * 1_000_000, failed, forks: 30, low, high };
}

const curve = [
  point(0, 3, 0.035, 0.256),
  point(11, 6, 0.095, 0.373),
  point(12, 30, 0.886, 1),
  point(40, 30, 0.886, 1),
];
const likelihood: LikelihoodData = {
  measure: 'The share of forks that fail.',
  fixed: 'All forks have the settings.',
  remarks: [],
  curve,
  jumps: [{ before: curve[1], after: curve[2], text: 'crash n3', decisions: ['the target'] }],
  passing: {
    change: 'without crash n3',
    onlyFailing: [{ event: 14, timeNanos: 12_000_000, text: MARKUP }],
    onlyPassing: [{ event: 15, timeNanos: 13_000_000, text: 'n3 receives Vote' }],
    omitted: false,
  },
};
const url = write(samplePage(20, { likelihood, runPassing: 'faultline run passing.yaml' }));
const browser = await launch();
after(() => browser.close());

test('the curve is among the details, rises at the jump, and a click selects the event', async () => {
  const { page, errors } = await open(browser, url, DESK);
  await page.locator('.jumps').getByText('20 % (9–38) → 100 % (88–100)').waitFor();
  const plot = await page.locator('.likelihood-plot svg').boundingBox();

  assert.ok(plot && plot.y > DESK.height - 40);
  const before = page.getByRole('button', { name: /of 30 forks .* event 11$/ });
  const low = await before.boundingBox();
  const high = await page.locator('.likelihood-plot .jump').boundingBox();
  assert.ok(low && high && high.x > low.x && high.y < low.y - 30);

  await page.locator('.likelihood-plot .jump').click();
  await page.locator('#chosen').getByText('event 12 ·').waitFor();
  await before.click();
  await page.locator('#chosen').getByText('event 11 ·').waitFor();
  assert.deepEqual(errors, []);
});

test('the two runs are side by side, and a step of the failing one selects its event', async () => {
  const { page, errors } = await open(browser, url, PHONE);
  await page.locator('.story').getByText('without crash n3').waitFor();
  await page.getByText('faultline run passing.yaml').waitFor();
  await page.getByText('All forks have the settings.').waitFor();
  const column = (number: number) =>
    page.locator(`.side-by-side > :nth-child(${number}) bdi`).allInnerTexts();
  assert.deepEqual(await column(1), [MARKUP]);
  assert.deepEqual(await column(2), ['n3 receives Vote']);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

  await page.getByRole('button', { name: MARKUP }).click();
  await page.locator('#chosen').getByText('event 14 ·').waitFor();
  assert.deepEqual(errors, []);
});

test('a curve without a jump says so, as does a failure without a passing run', async () => {
  const flat = { ...likelihood, curve: [curve[0]], jumps: [], passing: null, remarks: ['No jump'] };
  const { page, errors } = await open(browser, write(samplePage(20, { likelihood: flat })), DESK);
  await page.getByText('No jump').waitFor();
  await page.getByText('None of the runs that were tried passes').waitFor();
  assert.equal(await page.locator('.likelihood-plot').count(), 0);
  assert.deepEqual(errors, []);
});
