// Takes a screenshot for the manual. Arguments: a report.html; the height of its first screen in
// pixels, as in 760 or with a moment 760:fault+1, or the selector of one element; the PNG file to write.
import { pathToFileURL } from 'node:url';
import { DESK, launch, open } from './browser.ts';

const WIDTH = 1200;
const MARGIN = 12;

const [report, part, path] = process.argv.slice(2);
const [pixels, moment] = part.split(':');
const height = Number(pixels);
const address = pathToFileURL(report).href + (height && moment ? `#moment=${moment}` : '');
const browser = await launch();
const { page, errors } = await open(browser, address, {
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
