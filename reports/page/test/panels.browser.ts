import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { DESK, type Look, launch, open, PHONE, write } from './browser.ts';
import { samplePage, sampleRun } from './panels-samples.ts';
import { fault } from './recording.ts';

let browser: Browser;
let url: string;

before(async () => {
  browser = await launch();
  url = write(samplePage(300));
});
after(() => browser.close());

/** Runs a test on a page of its own, which must have nothing to complain about. */
async function on(look: Look, act: (page: Page) => Promise<void>, from = url) {
  const { page, errors } = await open(browser, from, look);
  await page.locator('.row').first().waitFor();
  await act(page);
  assert.deepEqual(errors, []);
  await page.close();
}

const heading = (page: Page) => page.locator('.chosen h2').innerText();

const hits = (page: Page) => page.locator('.count').innerText();

async function search(page: Page, text: string) {
  await page.getByRole('searchbox').fill(text);
  await page.getByRole('searchbox').press('Enter');
}

test('enter goes to the next hit, and a click chooses an event', () =>
  on(DESK, async (page) => {
    await page.getByRole('searchbox').fill('committed entry 77');
    assert.match(await hits(page), /1 hit in .* the chosen event is hidden/);
    await page.getByRole('searchbox').press('Enter');
    assert.match(await heading(page), /n1 AppendAccepted from n/);
    assert.match(await hits(page), /hit 1 of 1/);
    await page.getByRole('searchbox').fill('crash');
    await page.getByRole('option', { name: 'end of crash n1' }).click();
    assert.equal(await heading(page), 'end of crash n1');
    assert.match(await hits(page), /hit 2 of 2/);
    await page.getByRole('button', { name: 'Show all' }).click();
    assert.match(await hits(page), /^4.\d{3} events/);
  }));

test('keys step through the events and to the cause', () =>
  on(DESK, async (page) => {
    const number = async () =>
      Number((await page.locator('.chosen').innerText()).match(/event (\d+)/)?.[1]);
    await search(page, 'committed entry 77');
    await page.getByRole('listbox').focus();
    const start = await number();
    await page.keyboard.press('j');
    assert.equal(await number(), start + 1);
    await page.keyboard.press('k');
    assert.equal(await number(), start);
    await page.keyboard.press('c');
    assert.match(await heading(page), /its writes are durable$/);
    assert.ok((await number()) < start);
  }));

test('an event tells what held it back, what came of it, and what never arrived', () =>
  on(DESK, async (page) => {
    const chosen = page.locator('.chosen');
    await search(page, 'clogged');
    assert.match(await chosen.innerText(), /Held back\s+150 ms: the link was clogged/);
    assert.match(await chosen.innerText(), /Operation\s+Put.*\s+ok after 15\d ms/);
    await search(page, 'AppendEntries to n3 got lost');
    assert.match(await chosen.innerText(), /Effects\s+AppendEntries to n3 got lost\s*at random/);
    await chosen
      .getByRole('button', { name: /AppendEntries from n1$/ })
      .first()
      .click();
    assert.match(await heading(page), /AppendEntries from n1$/);
    assert.match(await chosen.innerText(), /lastIndex\s+(–|\d+) → \d+/);
  }));

test('a message is told by its names and values', () =>
  on(DESK, async (page) => {
    await search(page, 'matchIndex=77]');
    const message = page.locator('.chosen dl > div', { hasText: 'Message' });
    assert.deepEqual(await message.getByRole('rowheader').allInnerTexts(), ['term', 'matchIndex']);
    assert.deepEqual(await message.getByRole('cell').allInnerTexts(), ['1', '77']);
  }));

test('a fault of messages is no doing of a node, and its end is told from its beginning', () =>
  on(DESK, async (page) => {
    await search(page, 'drop AppendEntries');
    const told = () => page.locator('.slider output').innerText();
    assert.match(await told(), /· drop AppendEntries all → all$/);
    assert.doesNotMatch(await page.locator('.chosen').innerText(), /State of/);
    await page.getByRole('searchbox').press('Enter');
    assert.match(await told(), /· end of drop AppendEntries all → all$/);
    assert.doesNotMatch(await page.locator('.chosen').innerText(), /State of/);
  }));

test('the first screen ends with the way to the parts below', () =>
  on(DESK, async (page) => {
    const links = page.getByRole('navigation', { name: 'Details' }).getByRole('link');
    const names = await links.allInnerTexts();
    assert.deepEqual(names.slice(0, 3), ['Chosen event', 'All events', 'Charts']);
    for (const name of names) {
      await page.evaluate(() => scrollTo(0, 0));
      const link = links.filter({ hasText: name });
      const { y, height } = (await link.boundingBox()) ?? { y: -1, height: 0 };
      assert.ok(y > 0 && y + height <= DESK.height, `${name} is at ${y}`);
      await link.click();
      const part = page.locator((await link.getAttribute('href')) ?? '');
      const { y: top } = (await part.boundingBox()) ?? { y: -1 };
      assert.ok(top >= 0 && top < DESK.height - 40, `${name} leads to ${top}`);
    }
  }));

test('the wheel scrolls the page past the list of events, and the list after a click', () =>
  on(DESK, async (page) => {
    const scrolled = () =>
      page.evaluate(() => [scrollY, document.querySelector('.rows')?.scrollTop ?? 0]);
    await page.evaluate(() => scrollTo(0, 600));
    const [, rows] = await scrolled();
    await page.mouse.move(900, 400);
    await page.mouse.wheel(0, -100);
    await page.waitForFunction(() => scrollY < 600);
    assert.deepEqual(await scrolled(), [500, rows]);
    await page.locator('.count').click();
    await page.mouse.move(900, 400);
    await page.mouse.wheel(0, -100);
    await page.waitForFunction(
      (rows) => (document.querySelector('.rows')?.scrollTop ?? 0) <= rows - 100,
      rows,
    );
    assert.deepEqual(await scrolled(), [500, rows - 100]);
  }));

test('only the rows that can be seen are drawn', () =>
  on(DESK, async (page) => {
    assert.ok((await page.locator('.row').count()) < 60);
    await page.getByRole('listbox').press('End');
    await page.locator('.row[aria-selected=true]').waitFor();
    assert.ok((await page.locator('.row').count()) < 60);
  }));

/** The ground of the first chart, scrolled into view. */
async function latencies(page: Page) {
  const ground = page.locator('.chart .u-over').first();
  await ground.scrollIntoViewIfNeeded();
  const box = await ground.boundingBox();
  assert.ok(box);
  return { ground, ...box };
}

test('all charts show the same stretch of time: drag to zoom, double click to reset', () =>
  on(DESK, async (page) => {
    const shown = () => page.locator('.stretch span').innerText();
    const whole = await shown();
    const event = await heading(page);
    const { x, y, width, height } = await latencies(page);
    // Most operations took some 5 ms: the pointer is among their marks.
    const among = y + height * 0.8;
    await page.mouse.move(x + width * 0.4, among);
    await page.mouse.down();
    await page.mouse.move(x + width * 0.5, among);
    await page.mouse.move(x + width * 0.6, among);
    await page.mouse.up();
    const [from, to] = (await shown()).split(' – ').map(Number.parseFloat);
    // The run takes a little more than 1.5 s.
    assert.ok(Math.abs(from - 0.6) < 0.03 && Math.abs(to - 0.9) < 0.03, `${from} to ${to}`);
    await page.mouse.move(x + width * 0.5, y + 20);
    const told = await page.locator('.chart output').allInnerTexts();
    assert.equal(new Set(told.map((each) => each.split(':')[0])).size, 1, told.join('\n'));
    assert.match(told[1], /^0.75. s: .* in 5 ms$/);
    await page.mouse.dblclick(x + width * 0.7, among);
    assert.equal(await shown(), whole);
    assert.equal(await heading(page), event);
  }));

test('a mark of the latency chart tells its operation, and a click goes there', () =>
  on(DESK, async (page) => {
    const { x, y, width, height } = await latencies(page);
    await page.mouse.move(x + width * 0.2, y + height * 0.8);
    const told = await page.locator('.chart output').first().innerText();
    assert.match(told, /^c\d Put\[.*\]: ok after [\d.]+ ms$/);
    await page.mouse.click(x + width * 0.2, y + height * 0.8);
    await page.locator('.chosen h2', { hasText: 'Answer from n1' }).waitFor();
    assert.match(await page.locator('.chosen').innerText(), /ok after/);
  }));

test('a fault is a click away', () =>
  on(DESK, async (page) => {
    await page.locator('.fault-list').getByRole('button', { name: 'crash n1' }).click();
    assert.equal(await heading(page), 'crash n1');
    assert.match(await page.locator('.chosen').innerText(), /n1 discarded 3 unsynced/);
    assert.match(await page.locator('.chosen').innerText(), /It is down/);
    assert.match(await page.locator('.stretch span').innerText(), /^0.720 – 0.840 s$/);
    await page.locator('.chosen').getByRole('heading').waitFor();
    const { y } = (await page.locator('.chosen').boundingBox()) ?? { y: -1 };
    assert.ok(y >= 0 && y < 360, `the event is at ${y}`);
  }));

test('facts and messages lead to their events', () =>
  on(DESK, async (page) => {
    const seen = page.getByRole('region', { name: 'Facts seen' });
    await seen.getByRole('button', { name: 'BecameLeader' }).click();
    assert.match(await hits(page), /hit 1 of 1/);
    await page
      .getByRole('row', { name: /^AppendEntries/ })
      .getByRole('button')
      .click();
    assert.match(await hits(page), /^1.\d{3} hits/);
    assert.match(await page.locator('.row').first().innerText(), /AppendEntries from n1/);
  }));

test('a fact of the chosen event leads to all others of its kind', () =>
  on(DESK, async (page) => {
    await search(page, 'committed entry 77');
    await page.locator('.chosen').getByRole('button', { name: 'Committed' }).click();
    assert.match(await hits(page), /^hit 7\d of 2\d\d/);
  }));

test('a found event says first why it was found, even if it did more than a row can tell', () =>
  on(DESK, async (page) => {
    const said = page.locator('.row .said').first();
    await page.getByRole('searchbox').fill('leader of term');
    assert.match(await said.innerText(), /^became leader of term 3/);
    await page
      .getByRole('row', { name: /^InstallSnapshot/ })
      .getByRole('button')
      .click();
    assert.match(await said.innerText(), /^InstallSnapshot to n1 got lost/);
  }));

test('partitions are named, and lost messages are counted by why in full words', () =>
  on(DESK, async (page) => {
    await page.getByRole('button', { name: 'partition n1 n2 | n3 n4 n5' }).waitFor();
    const heads = page.getByRole('region', { name: 'Messages' }).getByRole('columnheader');
    const names = await heads.allInnerTexts();
    assert.deepEqual(names.sort(), [
      'arrived',
      'lost: at random',
      'lost: the link was cut',
      'lost: the receiver was down',
    ]);
  }));

test('a fault that the run did not outlast ends with it', () => {
  const run = sampleRun(20);
  const faults = [fault('drop', 'drop Vote all → all', [], 10_000, 9_000_000)];
  return on(
    DESK,
    async (page) => {
      const time = await page.locator('.fault-list .time').innerText();
      assert.equal(time, `0.010 – ${(run.end / 1e6).toFixed(3)} s`);
    },
    write(samplePage(20, { faults })),
  );
});

test('a check says why it matters when asked', () =>
  on(DESK, async (page) => {
    const reason = page.getByText('Two leaders of one term would both accept writes.');
    assert.equal(await reason.isVisible(), false);
    await page.getByText('raft.ElectionSafety').click();
    await reason.waitFor();
  }));

test('a broken check says at once what was found, why it matters, and that it was expected', () =>
  on(
    DESK,
    async (page) => {
      const checks = page.getByRole('region', { name: 'Checks' });
      assert.match(
        await checks.innerText(),
        /The scenario expects this violation.*raft.StateMachineSafety.*n1 applied k1 = a.*answer differently/s,
      );
    },
    write(samplePage(20, { expected: 'as expected' })),
  ));

test('the scenario is copied as it is', async () => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const page = await context.newPage();
  await page.goto(url);
  await page.getByRole('button', { name: 'Copy the scenario' }).click();
  await page.getByText('Copied', { exact: true }).waitFor();
  assert.equal(
    await page.evaluate(() => navigator.clipboard.readText()),
    await page.locator('.scenario-text').textContent(),
  );
  await context.close();
});

test('parts with nothing to show are left out', () =>
  on(
    DESK,
    async (page) => {
      const titles = await page.locator('.panels h2:not(.event-title)').allInnerTexts();
      assert.deepEqual(titles, ['Scenario Copy']);
    },
    write(samplePage(0, { faults: [], leaders: [], levels: [], checks: [], coverage: [] })),
  ));

for (const look of [DESK, PHONE]) {
  test(`hostile texts stay text and inside the page, ${look.width} wide`, () =>
    on(look, async (page) => {
      for (const text of ['taken', 'right', 'xxxx']) {
        await search(page, text);
        assert.match(await page.locator('.chosen').innerText(), new RegExp(text));
        const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        assert.ok(wide <= 0, `${wide} pixels too wide`);
      }
      assert.equal(await page.title(), 'Sample');
    }));
}
