import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DomUtils, parseDocument } from 'htmlparser2';
import * as pagefind from 'pagefind';

/** Writes the search index of the manual and of the stable types' descriptions. */
export async function writeSearchIndex(site) {
  const { index } = succeeded(await pagefind.createIndex({ forceLanguage: 'en' }));
  succeeded(await index.addDirectory({ path: site, glob: '{*.html,docs/**/*.html}' }));
  for (const url of stableTypes(site)) {
    succeeded(await index.addCustomRecord(record(site, url)));
  }
  succeeded(await index.writeFiles({ outputPath: join(site, 'pagefind') }));
  await pagefind.close();
}

function succeeded(response) {
  if (response.errors.length > 0) throw new Error(response.errors.join('\n'));
  return response;
}

/** The Javadoc's overview lists the stable types between two headings. */
function stableTypes(site) {
  const overview = readFileSync(join(site, 'api/index.html'), 'utf8');
  const list = overview.slice(overview.indexOf('id="stable"'), overview.indexOf('id="internal"'));
  const urls = DomUtils.getElementsByTagName('a', parseDocument(list)).map((a) => a.attribs.href);
  if (urls.length === 0) throw new Error('the overview of the Javadoc lists no stable type');
  return urls.map((url) => `api/${url}`);
}

function record(site, url) {
  const page = parseDocument(readFileSync(join(site, url), 'utf8'));
  const name = basename(url, '.html');
  const description = DomUtils.getElementById('class-description', page);
  const comment = DomUtils.findOne(({ attribs }) => attribs.class === 'block', description);
  const content = `${name}: ${comment ? DomUtils.textContent(comment) : ''}`;
  return { url: `/${url}`, content, language: 'en', meta: { title: `${name} (Javadoc)` } };
}
