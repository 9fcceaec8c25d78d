import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { deflateSync } from 'node:zlib';
import type { NodeLogsData } from '../src/node-logs/data.ts';
import { DESK, launch, open, write } from './browser.ts';
import { samplePage } from './panels-samples.ts';

const MARKUP = '</script><i>Markup</i>';
const lines = [...Array(2_000).keys()];
const logs: NodeLogsData = {
  event: lines.map((line) => 1 + Math.floor(line / 10)),
  time: lines,
  node: lines.map((line) => line % 2),
  mark: lines.map((line) => line < 2),
  text: lines.map((line) => (line === 31 ? MARKUP : `line ${line}`)),
  omitted: 7,
};
const url = write(
  samplePage(20, {
    nodeLogs: deflateSync(JSON.stringify(logs)).toString('base64'),
    stack: `thread "a"\n  at A.run(A.java:1)\nthread "${MARKUP}"\n  at B.run(B.java:2)`,
  }),
);
const browser = await launch();
after(() => browser.close());

test('logs are filtered by text and node, and markup stays text', async () => {
  const { page, errors } = await open(browser, url, DESK);
  await page.getByText('This page omits 7 lines').waitFor();
  await page.getByLabel('Text in the logs').fill('mARKUP');
  assert.deepEqual(await page.locator('.log-line bdi').allInnerTexts(), [MARKUP]);
  await page.getByLabel('Whose log').selectOption({ value: '0' });
  await page.getByText('No line matches').waitFor();
  assert.deepEqual(await page.locator('.program-stacks b').allInnerTexts(), [
    'thread "a"',
    `thread "${MARKUP}"`,
  ]);
  assert.deepEqual(errors, []);
});

test('a line selects its event, and the log follows the selected event', async () => {
  const { page, errors } = await open(browser, url, DESK);
  const earlier = page.getByRole('button', { name: 'Earlier lines' });
  do await earlier.click();
  while (await earlier.count());
  await page.getByRole('button', { name: '0.000031' }).click();
  await page.locator('#chosen').getByText('event 4 ·').waitFor();

  await page.getByRole('button', { name: 'Later lines' }).click();
  await page.keyboard.press('j');
  const cursor = await page.locator('.log-cursor', { hasText: 'event 5 ·' }).boundingBox();
  const list = await page.locator('.log-lines').boundingBox();
  assert.ok(cursor && list && cursor.y > list.y && cursor.y < list.y + list.height);
  assert.equal(await page.locator('.log-cursor + .log-line bdi').innerText(), 'line 50');
  assert.deepEqual(errors, []);
});

test('a run without programs has no logs', async () => {
  const { page } = await open(browser, write(samplePage(20)), DESK);
  await page.locator('#events').waitFor();
  assert.equal(await page.locator('#logs, [href="#logs"]').count(), 0);
});
