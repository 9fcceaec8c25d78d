import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import type { HistoryPageData } from '../src/anomalies/data.ts';
import type { PageData } from '../src/data.ts';
import { html } from './html.ts';

/** The browser that `CHROMIUM` names, or the first one on the path. */
function executable(): string {
  if (process.env.CHROMIUM) return process.env.CHROMIUM;
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    for (const name of ['chromium', 'chromium-browser', 'google-chrome']) {
      if (existsSync(join(folder, name))) return join(folder, name);
    }
  }
  throw new Error('no Chromium on the path: install it, or set CHROMIUM to where it is');
}

export function launch(): Promise<Browser> {
  return chromium.launch({
    executablePath: executable(),
    args: ['--disable-gpu', '--disable-quic', '--disable-background-networking'],
  });
}

const folders: string[] = [];
process.on('exit', () => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
});

/** Writes a page to a file, which is how people have it; the file lasts as long as the program. */
export function write(data: PageData | HistoryPageData): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-page-'));
  folders.push(folder);
  const file = join(folder, 'report.html');
  writeFileSync(file, html(data));
  return pathToFileURL(file).href;
}

export interface Look {
  width: number;
  height: number;
  dark?: boolean;
}

export const DESK: Look = { width: 1280, height: 720 };
export const PHONE: Look = { width: 390, height: 844 };

/**
 * Returns the context that the pages of a browser share; they store nothing in it. A new window
 * takes several times as long as a new tab, so an empty tab keeps the window open.
 */
async function sharedContext(browser: Browser): Promise<BrowserContext> {
  const [existing] = browser.contexts();
  if (existing) return existing;
  const context = await browser.newContext();
  await context.newPage();
  return context;
}

/** Opens a page; `errors` fills with what goes wrong in it. */
export async function open(
  browser: Browser,
  url: string,
  { width, height, dark = false }: Look,
): Promise<{ page: Page; errors: string[] }> {
  const page = await (await sharedContext(browser)).newPage();
  page.setDefaultTimeout(Number(process.env.PAGE_TIMEOUT ?? 30_000));
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ colorScheme: dark ? 'dark' : 'light' });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text());
  });
  await page.goto(url);
  await page.locator('.seen canvas, .seen .anomalies, .history, .campaign').first().waitFor();
  return { page, errors };
}
