import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { DESK, type Look, launch, open, PHONE, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';
import { sampleGraph } from './services-sample.ts';

let browser: Browser;

before(async () => {
  browser = await launch();
});
after(() => browser.close());

async function on(look: Look, act: (page: Page) => Promise<void>) {
  const url = write(
    samplePage(20, { families: { callGraph: sampleGraph() }, measured: 2_500_000, end: 3_000_000 }),
  );
  const { page, errors } = await open(browser, url, look);
  await page.locator('.waterfall').waitFor();
  await act(page);
  assert.deepEqual(errors, []);
  await page.close();
}

const text = (page: Page, selector: string) => page.locator(selector).first().innerText();

test('the map opens at the worst window, and follows the slider and the timeline', () =>
  on(DESK, async (page) => {
    assert.match(await text(page, '.edge'), /200\/s 25 % failed/);
    assert.match(await text(page, '.service.degraded'), /api\s+1 of 3 ready/);
    assert.match(
      await text(page, '.totals'),
      /ingress → api in total: 350 calls, 51 failed, 450 attempts/,
    );
    assert.match(await text(page, '.timeline'), /api pods.*Not plotted: 2 services/s);
    assert.doesNotMatch(await text(page, '.timeline'), /firing|db pods/);
    await page.getByRole('slider', { name: 'Time window' }).press('ArrowRight');
    assert.match(await text(page, '.edge'), /100\/s 2 % failed/);
    assert.match(await text(page, '.timeline'), /page: HighErrorRatio\s+firing/);
    await page.locator('.edge').nth(1).click();
    await page.locator('.tall .track').click({ position: { x: 20, y: 20 } });
    assert.match(await text(page, '.tall'), /api → cache.*90 failed\/s/s);
  }));

test('a failed trace is shown first, with its critical path, and another can be selected', () =>
  on(DESK, async (page) => {
    assert.match(await text(page, '.span-row.failed'), /<b>order<\/b>.*timeout\s+10 ms\s+4 ms/s);
    assert.equal(await page.locator('.critical').count(), 3);
    await page.getByRole('button', { name: 'Slowest 2' }).click();
    assert.match(await text(page, '.waterfall'), /slow.*lacks 3 spans/s);
    await page.locator('.trace-list button').nth(1).click();
    assert.match(await text(page, '.waterfall'), /fast/);
    assert.match(await text(page, '.timeline'), /^0 – 1 s/);
  }));

test('the map and the traces do not widen the page on a phone', () =>
  on(PHONE, async (page) => {
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
    assert.match(await text(page, '.service-map'), /Scroll sideways/);
    const overflow = (element: Element) => element.scrollWidth - element.clientWidth;
    assert.equal(await page.locator('.waterfall').evaluate(overflow), 0);
  }));
