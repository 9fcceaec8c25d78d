// Takes a screenshot for the manual. Arguments: a report.html; the height of its first screen in
// pixels, or the selector of one element; the PNG file to write.
import { pathToFileURL } from 'node:url';
import { DESK, launch, open } from './browser.ts';

const WIDTH = 1200;
const MARGIN = 12;

const [report, part, path] = process.argv.slice(2);
const height = Number(part);
const browser = await launch();
const { page, errors } = await open(browser, pathToFileURL(report).href, {
  width: WIDTH,
  height: height || DESK.height,
});
if (height) {
  await page.screenshot({ path });
} else {
  const box = await page.locator(part).boundingBox();
  if (!box) throw new Error(`${part} is not visible`);
  const clip = { x: 0, y: box.y - MARGIN, width: WIDTH, height: box.height + 2 * MARGIN };
  await page.screenshot({ path, clip, fullPage: true });
}
await browser.close();
if (errors.length > 0) throw new Error(errors.join('\n'));
