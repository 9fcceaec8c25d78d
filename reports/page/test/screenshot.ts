// Takes a screenshot for the manual. Arguments: a report.html; the height of its first screen in
// pixels, or the selector of one element; the PNG file to write.
import { pathToFileURL } from 'node:url';
import { DESK, launch, open } from './browser.ts';

const [report, part, path] = process.argv.slice(2);
const height = Number(part);
const browser = await launch();
const { page, errors } = await open(browser, pathToFileURL(report).href, {
  width: 1200,
  height: height || DESK.height,
});
await (height ? page : page.locator(part)).screenshot({ path });
await browser.close();
if (errors.length > 0) throw new Error(errors.join('\n'));
