import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Page } from 'playwright-core';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** Returns what axe objects to, and whether the page is wider than its window. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  await page.addScriptTag({ path: AXE });
  const { violations, overflows } = await page.evaluate(async () => ({
    violations: (await (window as unknown as { axe: { run(): Promise<AxeResults> } }).axe.run())
      .violations,
    overflows: document.documentElement.scrollWidth > innerWidth,
  }));
  return [
    ...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)}`),
    ...(overflows ? ['the page scrolls sideways'] : []),
  ];
}
