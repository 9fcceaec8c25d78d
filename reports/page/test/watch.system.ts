import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { DESK, launch } from './browser.ts';
import { save, scratch, WatchProcess } from './watch-process.ts';

const SCENARIO = `name: edited
duration: 5s
system: { protocol: raft, nodes: 3 }
network: { latency: 1ms }
workload: { clients: 2, rate: 20/s }
faults: [{ at: 2s, for: 1s, crash: { target: leader } }]
`;
const SLOWER = SCENARIO.replace('1ms', '9ms');

let browser: Browser;

before(async () => {
  browser = await launch();
});
after(() => browser.close());

interface Session {
  page: Page;
  watch: WatchProcess;
  /** Saves the scenario, and returns what the command prints. */
  edit(text: string): Promise<string>;
  /** Saves the scenario, and waits until the page shows its result. */
  rerun(text: string): Promise<string>;
}

async function watching(command: string, options: string[], act: (on: Session) => Promise<void>) {
  const file = join(scratch(), 'edited.yaml');
  save(file, SCENARIO);
  const watch = new WatchProcess(join(file, '..'), [command, 'edited.yaml', ...options]);
  const page = await browser.newPage({ viewport: DESK });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const edit = async (text: string) => {
    save(file, text);
    return (await watch.next()).printed;
  };
  const rerun = async (text: string) => {
    const earlier = await page.locator('.watched').getAttribute('data-result');
    const printed = await edit(text);
    await page.locator(`.watched:not([data-result="${earlier}"])`).waitFor();
    return printed;
  };
  try {
    await page.goto((await watch.next()).address);
    await page.locator('.watch-status.current').waitFor();
    await act({ page, watch, edit, rerun });
    assert.deepEqual(errors, []);
  } finally {
    await watch.stop();
    await page.close();
  }
}

/** The time of the selected event, in seconds. */
async function selectedTime(page: Page): Promise<number> {
  return Number((await page.locator('.slider output').innerText()).match(/([\d.]+) s/)?.[1]);
}

test('the report follows an edit, and keeps its scroll position and selection', () =>
  watching('run', ['--verbose'], async ({ page, rerun }) => {
    await page.getByRole('button', { name: 'Everything' }).click();
    await page.locator('#events input[type=search]').fill('vote');
    await page.locator('#events .rows [role=option]').nth(3).click();
    await page.getByRole('button', { name: 'Zoom in' }).click();
    const range = () => page.locator('.everything canvas').getAttribute('aria-label');
    await page.evaluate(() => scrollTo(0, 900));
    const [time, zoom] = [await selectedTime(page), await range()];

    const fingerprint = (await rerun(SLOWER)).match(/fingerprint +(\w+)\n/)?.[1] ?? 'none';

    await page.locator('.watched:not([style*=min-height])').waitFor();
    assert.ok((await page.locator('.summary-text').textContent())?.includes(fingerprint));
    assert.match(await page.locator('.watch-status').innerText(), /p50 of successes .* → /);
    assert.equal(await page.evaluate(() => scrollY), 900);
    assert.equal(await page.locator('#events input[type=search]').inputValue(), 'vote');
    assert.equal(await range(), zoom);
    // The new run has other events, so the selection is the last one up to the same time.
    assert.ok(time < 3 && time - (await selectedTime(page)) < 0.2, `selected ${time} s before`);
    assert.ok((await selectedTime(page)) <= time);
  }));

test('an error appears as text beside the earlier result, and so does the end of the watch', () =>
  watching('run', [], async ({ page, watch, edit, rerun }) => {
    await edit(SCENARIO.replace('raft', '<b>raft</b>'));
    assert.match(
      await page.locator('.watch-status.error').innerText(),
      /earlier result[\s\S]*edited.yaml:3:.*<b>raft<\/b>/,
    );
    assert.equal(await page.locator('.verdict').first().isVisible(), true);

    await rerun(SLOWER);
    await page.locator('.watch-status.current').waitFor();

    assert.equal(await watch.stop(), 0);
    await page.locator('.watch-status.stopped').waitFor();
  }));

test('a comparison keeps the run that was chosen', () =>
  watching('compare', ['--with', 'network.loss=1%'], async ({ page, rerun }) => {
    await page.locator('.run-table .open').last().click();
    await rerun(SLOWER);

    assert.equal(await page.getByLabel('Which run').inputValue(), '1');
  }));

test('a sweep shows its conclusion and its charts', () =>
  watching('sweep', ['--vary', 'workload.rate=10/s,20/s'], async ({ page, rerun }) => {
    const printed = await rerun(SLOWER);

    const words = (text: string) => text.replace(/\s+/g, ' ');
    const conclusion = await page.locator('.campaign h1').innerText();
    assert.ok(words(printed).startsWith(`DONE ${words(conclusion)}`), `${conclusion}\n${printed}`);
    await page.waitForFunction(() => document.images[0]?.naturalWidth > 0);
  }));
