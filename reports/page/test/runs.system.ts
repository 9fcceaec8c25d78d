import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { accessibilityProblems } from './accessibility.ts';
import { DESK, type Look, launch, open, PHONE } from './browser.ts';
import { FAULTLINE, scratch } from './watch-process.ts';

const RAFT = [
  'raft/leader-crashes',
  '--set=duration=9s',
  '--set=workload.rate=40/s',
  '--set=checks=[raft]',
];
const COMMIT = ['two-phase-commit/coordinator-dies'];
const MARKUP = '<img src=x onerror=alert(1)></script>';

const folder = scratch();
const pages = new Map<string, string>();
let browser: Browser;

before(async () => {
  browser = await launch();
});
after(() => browser.close());

function faultline(words: string[], input = ''): string {
  return spawnSync(FAULTLINE, words, { cwd: folder, input, encoding: 'utf8' }).stdout;
}

/** Runs a command once, and opens its page. */
async function on(words: string[], look: Look, act: (page: Page) => Promise<void>, hash = '') {
  const key = words.join(' ');
  const file =
    pages.get(key) ?? faultline(words).match(/^Report: +(.+)$/m)?.[1] ?? assert.fail(key);
  pages.set(key, file);
  const { page, errors } = await open(browser, pathToFileURL(join(folder, file)).href + hash, look);
  await act(page);
  assert.deepEqual(errors, []);
  await page.close();
}

const selected = (page: Page) => page.locator('.slider output').innerText();

/** Returns a function of seeded random numbers below a bound. */
function random(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}

test("the drawn logs agree with the debugger's state at random events", async () => {
  const next = random(7);
  const events = Array.from({ length: 12 }, () => 200 + next(6_000)).sort((a, b) => a - b);
  const shown = faultline(
    ['debug', ...RAFT],
    events.map((event) => `goto #${event}\nview n2\n`).join(''),
  )
    .split('view n2')
    .slice(1);
  assert.equal(shown.length, events.length);
  await on(['run', ...RAFT], DESK, async (page) => {
    for (const [index, event] of events.entries()) {
      await page.evaluate((to) => {
        location.hash = `view=whole&event=${to}`;
      }, event);
      await page.locator('.slider output', { hasText: `event ${event} ` }).waitFor();
      const row = page.locator('.logs tbody tr', { hasText: 'n2' });
      const field = (name: string) => shown[index].match(new RegExp(`\\b${name}\\W+(\\d+)`))?.[1];
      assert.equal(await row.locator('.commit').innerText(), field('commitIndex'));
      assert.match(
        (await row.locator('.entry').last().getAttribute('title')) ?? '',
        new RegExp(`^${field('lastIndex')}: term ${field('lastTerm')},`),
      );
    }
  });
});

test('a moment shows the steps that explain prints, and the transaction in doubt', async () => {
  const flat = (text: string) => text.replace(/\s+/g, ' ');
  const printed = flat(faultline(['explain', ...COMMIT, '--fault=1']));
  await on(['run', ...COMMIT], DESK, async (page) => {
    assert.match(await page.locator('.about').innerText(), /The coordinator crashes/);
    await page.getByRole('button', { name: 'crash n1' }).first().click();
    await page.locator('.shapes').waitFor();
    const steps = await page.locator('.told .step > :last-child').allInnerTexts();
    assert.ok(steps.length > 5);
    for (const step of steps) assert.ok(printed.includes(flat(step)), step);
    assert.match(await page.locator('.shapes').innerText(), /n1 down.*yes\s+in doubt\s+holds k/s);
  });
});

test('the address keeps the moment and the event, and the key p plays and pauses', async () => {
  await on(['run', ...COMMIT], DESK, async (page) => {
    await page.getByRole('button', { name: 'Commit:' }).click();
    await page.locator('.slider').waitFor();
    await page.keyboard.press('p');
    await page.locator('.slider output', { hasText: 'received Submit' }).waitFor();
    await page.keyboard.press('p');
    await page.getByRole('button', { name: 'Play' }).waitFor();
    const text = await selected(page);
    await page.waitForURL((url) => url.hash.endsWith(`event=${text.match(/event (\d+)/)?.[1]}`));
    await page.reload();
    assert.equal(await selected(page), text);
    assert.match(await page.locator('.moment[aria-expanded=true]').innerText(), /Commit/);
  });
});

test('an operation without a story has its causes, and a command that tells the same one', async () => {
  await on(
    ['run', ...COMMIT],
    DESK,
    async (page) => {
      const [first] = await page.locator('.told .step > :last-child').allInnerTexts();
      const command = (await page.locator('.told .note').innerText()).split(/faultline /)[1];
      const printed = faultline(command.split(' ')).replace(/\s+/g, ' ');
      assert.ok(
        printed.includes(first.replace(/\s+/g, ' ').replace(/\w+$/, '')),
        `${first} in ${printed}`,
      );
    },
    '#moment=operation+700',
  );
});

test('zooming keeps the selected event in view, and the diagram follows the selection', async () => {
  await on(
    ['run', 'paxos/duelling'],
    DESK,
    async (page) => {
      const isInView = () =>
        page.waitForFunction(() => {
          const times = (text?: string | null) => text?.match(/[\d.]+(?= s)/g)?.map(Number) ?? [];
          const [from, to] = times(document.querySelector('.everything canvas')?.ariaLabel);
          const [time] = times(document.querySelector('.slider output')?.textContent);
          return to - from < 0.1 && from <= time && time <= to;
        });
      for (let times = 0; times < 7; times++) await page.getByLabel('Zoom in').click();
      await isInView();
      await page.getByLabel('Event', { exact: true }).fill('3');
      await isInView();
    },
    '#view=whole',
  );
});

const COMPARISON = [
  'compare',
  'balancer/health-checks',
  '--set=duration=5s',
  '--with=system.config.health={}',
];
const SWEEP = [
  'sweep',
  'raft/calm',
  '--set=duration=2s',
  '--set=checks=[raft]',
  '--vary=system.nodes=3,5',
];
const CAMPAIGN = ['fuzz', 'paxos/calm', '--seeds=3', '--no-canary'];

test('a comparison opens with all its runs, and a row leads to one and back', async () => {
  await on(COMPARISON, DESK, async (page) => {
    assert.match(await page.locator('h1').innerText(), /^All runs violate availability/);
    assert.ok(
      await page
        .locator('img')
        .first()
        .evaluate((image: HTMLImageElement) => image.decode().then(() => image.naturalWidth > 0)),
    );
    await page.getByRole('button', { name: 'with health={}' }).click();
    assert.match(await page.locator('.verdict').innerText(), /Violation/);
    await page.getByRole('button', { name: 'Overview' }).click();
    assert.equal(await page.locator('.run-table .open').count(), 2);
  });
});

test("a sweep's rows have commands that run, and a passing campaign has its faults", async () => {
  await on(SWEEP, DESK, async (page) => {
    const commands = await page.locator('.run-table code').allInnerTexts();
    assert.equal(commands.length, 2);
    assert.match(commands[1], /system.nodes=5/);
    const run = spawnSync(
      'bash',
      ['-c', `${commands[1].replace(/^\S+/, '"$0"')} --no-files`, FAULTLINE],
      { cwd: folder, encoding: 'utf8' },
    );
    assert.match(run.stdout, /^PASS/);
  });
  await on(CAMPAIGN, DESK, async (page) => {
    assert.match(
      await page.locator('main').innerText(),
      /no violation in 3 seeds.*Injected.*Coverage/s,
    );
  });
});

test("a scenario's text stays text", async () => {
  await on(
    [
      'run',
      'saga/book-a-trip',
      '--set=duration=1s',
      '--set=checks=[saga]',
      `--set=about="${MARKUP}"`,
    ],
    DESK,
    async (page) => {
      assert.equal(await page.locator('.about').innerText(), MARKUP);
      assert.match(await page.locator('.step-row').innerText(), /book-flight/);
    },
  );
});

for (const [name, look] of Object.entries({ desk: DESK, phone: { ...PHONE, dark: true } })) {
  test(`axe finds nothing on real pages: ${name}`, async () => {
    const check = async (page: Page) => assert.deepEqual(await accessibilityProblems(page), []);
    await on(['run', ...RAFT], look, check, '#moment=fault+1');
    await on(['run', ...COMMIT], look, check);
    for (const words of [['run', 'paxos/duelling'], COMPARISON, SWEEP])
      await on(words, look, check);
  });
}
