import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { DESK, type Look, launch, open, PHONE, write } from './browser.ts';
import { SAMPLES } from './samples.ts';

let browser: Browser;
const urls = new Map<string, string>();

before(async () => {
  browser = await launch();
});
after(() => browser.close());

/** Runs a test on a sample, which must have nothing to complain about. */
async function on(sample: string, look: Look, act: (page: Page) => Promise<void>) {
  const url = urls.get(sample) ?? write(SAMPLES[sample]());
  urls.set(sample, url);
  const { page, errors } = await open(browser, url, look);
  await act(page);
  assert.deepEqual(errors, []);
  await page.close();
}

const chosen = (page: Page) => page.locator('.slider output').innerText();

/** From where to where the diagram of everything goes, in seconds. */
async function shown(page: Page): Promise<[number, number]> {
  const label = await page.locator('.everything canvas').getAttribute('aria-label');
  const [from, to] = (label ?? '').match(/[\d.]+(?= s)/g) ?? [];
  return [Number(from), Number(to)];
}

/** How many pixels of the diagram have the colour of a violation. */
function alarming(page: Page): Promise<number> {
  return page
    .locator('.seen canvas')
    .first()
    .evaluate((element) => {
      const canvas = element as HTMLCanvasElement;
      const probe = document.createElement('canvas').getContext('2d');
      const context = canvas.getContext('2d');
      if (!probe || !context) return 0;
      probe.fillStyle = getComputedStyle(canvas).getPropertyValue('--alarm');
      probe.fillRect(0, 0, 1, 1);
      const [red, green, blue] = probe.getImageData(0, 0, 1, 1).data;
      const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
      let count = 0;
      for (let at = 0; at < data.length; at += 4) {
        if (data[at] === red && data[at + 1] === green && data[at + 2] === blue) count++;
      }
      return count;
    });
}

for (const dark of [false, true]) {
  for (const sample of ['facts', 'operations', 'outage', 'exception']) {
    test(`${sample}: the violation is on the first screen${dark ? ', in the dark' : ''}`, () =>
      on(sample, { ...DESK, dark }, async (page) => {
        const screen = { bottom: DESK.height, right: DESK.width };
        for (const part of ['.verdict', '.step.culprit', '.seen canvas', '.slider']) {
          const box = await page.locator(part).first().boundingBox();
          assert(box, part);
          assert(box.y + box.height <= screen.bottom && box.x + box.width <= screen.right, part);
        }
        assert((await alarming(page)) > 150);
      }));
  }
}

for (const sample of Object.keys(SAMPLES)) {
  for (const look of [DESK, PHONE]) {
    test(`${sample}: nothing is wider than ${look.width} pixels`, () =>
      on(sample, look, async (page) => {
        const wide = await page.evaluate(() => document.documentElement.scrollWidth);
        assert.equal(wide, look.width);
      }));
  }
}

test('a run under load begins with charts, which tell what is under the pointer', () =>
  on('load', DESK, async (page) => {
    await page.locator('.overview .u-over').first().hover();
    for (const text of ['90 %, 90 of 100', 'p99 80 ms', '90 of 100 succeeded', 'n3 40'])
      await page.locator('.overview output', { hasText: text }).waitFor();
  }));

test('limits are named and drawn, and a server that is down is grey', () =>
  on('load', DESK, async (page) => {
    assert.deepEqual(await page.locator('.overview .limit').allInnerTexts(), [
      'limit 99 %',
      'p99 limit 300 ms',
    ]);
    const painted = (title: string, is: 'red' | 'grey') =>
      page
        .locator('.overview .chart', { hasText: title })
        .locator('canvas')
        .evaluate((canvas: HTMLCanvasElement, is) => {
          const data =
            canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
          let pixels = 0;
          for (let at = 0; at < data.length; at += 4) {
            const [red, green, blue] = [data[at], data[at + 1], data[at + 2]];
            if (is === 'red' ? red > green + 60 && red > blue + 60 : red === 0x9a && blue === 0x9a)
              pixels++;
          }
          return pixels;
        }, is);
    assert.ok((await painted('Success share', 'red')) > 300);
    assert.ok((await painted('Queue length', 'grey')) > 300);
  }));

test('a click on a step, or on its number over the diagram, chooses its event', () =>
  on('facts', DESK, async (page) => {
    assert.match(await chosen(page), /n5 committed entry 15/);
    await page
      .getByRole('button', { name: /The network splits/ })
      .first()
      .click();
    assert.match(await chosen(page), /^1\.403 s .* partition/);
    await page.getByRole('button', { name: 'Step 1:' }).click();
    assert.match(await chosen(page), /n3 appended entry 15/);
  }));

test('each step of the story has its time', () =>
  on('facts', DESK, async (page) => {
    const times = await page.locator('.step time').allTextContents();
    assert.equal(times.length, await page.locator('.step').count());
    assert.ok(times.includes('1.403\u00a0s '), `${times}`);
  }));

test('the arrow keys go through the events of the story', () =>
  on('facts', DESK, async (page) => {
    const last = await chosen(page);
    await page.keyboard.press('ArrowLeft');
    const before = await chosen(page);
    assert.notEqual(before, last);
    await page.keyboard.press('ArrowRight');
    assert.equal(await chosen(page), last);
    await page.keyboard.press('ArrowRight');
    assert.equal(await chosen(page), last);
  }));

test('a key right after a click goes on from what was clicked', () =>
  on('facts', DESK, async (page) => {
    await page.evaluate(async () => {
      const first = document.querySelector<HTMLElement>('.step');
      // Sooner than the browser paints.
      first?.click();
      await new Promise((done) => setTimeout(done));
      first?.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    });
    assert.match(await chosen(page), /n5 appended entry 15/);
  }));

test('pointing at a fact tells its words, and a click chooses it', () =>
  on('facts', DESK, async (page) => {
    const fact = page.getByRole('button', { name: 'n2 appended entry 15 of term 1' });
    await fact.hover();
    assert.equal(await page.getByRole('tooltip').innerText(), 'n2 appended entry 15 of term 1');
    await fact.click();
    assert.match(await chosen(page), /n2 appended entry 15 of term 1/);
    await page.getByRole('button', { name: 'n5 became leader' }).focus();
    assert.equal(await page.getByRole('tooltip').innerText(), 'n5 became leader in term 3');
  }));

test('a click on an operation chooses it', () =>
  on('operations', DESK, async (page) => {
    await page.getByRole('button', { name: 'c1 put k1 = c1-4', exact: true }).click();
    assert.match(await chosen(page), /c1 put k1 = c1-4$/);
  }));

test('the legend has what is in the diagram', () =>
  on('facts', DESK, async (page) => {
    const legend = (await page.locator('.legend').innerText()).split('\n');
    assert.deepEqual(legend.slice(-5), ['leader', 'led to it', 'context', 'lost', 'the violation']);
  }));

test('beside the lanes stands what changed', () =>
  on('facts', DESK, async (page) => {
    assert.match(await page.locator('.states .changed').innerText(), /14\s*→\s*15/);
  }));

test('everything opens around the story, with all its numbers', () =>
  on('large', DESK, async (page) => {
    await page.getByRole('button', { name: 'Everything' }).click();
    const [from, to] = await shown(page);
    assert(from > 599 && to > 600 && to - from < 0.1, `${from} to ${to}`);
    await page.getByRole('button', { name: 'Whole run' }).first().click();
    assert.equal((await shown(page))[0], 0);
    for (const step of ['Step 1:', 'Step 2:']) {
      assert(await page.getByRole('button', { name: step }).isVisible());
    }
  }));

test('what the scenario expects stands beside its name', () =>
  on('facts', DESK, async (page) => {
    assert.equal(await page.locator('.verdict').innerText(), '✗ Violation');
    const scenario = await page.locator('.scenario').innerText();
    assert.match(scenario, /seed 1 · the scenario expects this violation$/);
  }));

test('a pass with unchecked problems is no plain pass, and offers the gates', () =>
  on('problems', DESK, async (page) => {
    assert.equal(await page.locator('.verdict').innerText(), '! Passed with problems');
    assert.match(await page.locator('.problems').innerText(), /^Availability was 6.62 %; only/);
    await page.locator('.problems summary').click();
    assert.match(await page.locator('.problems pre').innerText(), /atLeast: 99%/);
  }));

test('everything can be zoomed with the wheel and with keys', () =>
  on('outage', DESK, async (page) => {
    await page.getByRole('button', { name: 'Everything' }).click();
    await page.getByRole('button', { name: 'Whole run' }).first().click();
    const whole = await shown(page);
    await page.locator('.everything canvas').hover();
    await page.mouse.wheel(0, -300);
    const near = await shown(page);
    assert(near[0] > whole[0] && near[1] < whole[1], `${near}`);
    await page.locator('.everything').focus();
    await page.keyboard.press('ArrowRight');
    const moved = await shown(page);
    assert(moved[0] > near[0] && moved[1] > near[1], `${moved}`);
    await page.keyboard.press('0');
    assert.deepEqual(await shown(page), whole);
  }));

test('dragging moves through time', () =>
  on('faults', DESK, async (page) => {
    await page.getByRole('button', { name: 'Zoom in' }).click();
    const start = await shown(page);
    await page.mouse.move(800, 300);
    await page.mouse.down();
    await page.mouse.move(900, 300, { steps: 3 });
    await page.mouse.up();
    const [from, to] = await shown(page);
    assert(from < start[0] && to < start[1]);
  }));

test('a passing run lists its faults, and a click zooms to one', () =>
  on('faults', DESK, async (page) => {
    await page
      .getByRole('button', { name: /partition n4/ })
      .first()
      .click();
    await page.waitForFunction(
      () => !document.querySelector('.everything canvas')?.ariaLabel?.includes(' 0.000 s'),
    );
    const [from, to] = await shown(page);
    assert(from < 12.792 && from > 10 && to > 14.2 && to < 17, `${from} to ${to}`);
  }));

test('the command is copied', async () => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const page = await context.newPage();
  await page.goto(write(SAMPLES.facts()));
  await page.locator('.top .copy').click();
  await page.locator('.top .copy', { hasText: 'Copied' }).waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^\.\/faultline run /);
  await context.close();
});

test('one page can hold several runs', () =>
  on('several', DESK, async (page) => {
    await page.getByRole('combobox', { name: 'Which run' }).selectOption({ index: 1 });
    await page.getByRole('heading', { name: 'Nothing got done for 14.2 s' }).waitFor();
    await page.locator('.seen canvas').waitFor();
  }));

test('names from outside stay text', async () => {
  const data = SAMPLES.facts();
  const nasty = '</script><img src=x onerror="document.title=1">';
  data.runs[0].headline = nasty;
  data.runs[0].story.marks[0].label = nasty;
  const { page, errors } = await open(browser, write(data), DESK);
  assert.equal(await page.getByRole('heading', { level: 1 }).innerText(), nasty);
  assert.equal(await page.locator('img').count(), 0);
  assert.deepEqual(errors, []);
  await page.close();
});
