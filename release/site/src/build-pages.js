// Builds target/site from the Markdown, target/apidocs and target/gallery, and checks its links.
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, posix } from 'node:path';
import Eleventy from '@11ty/eleventy';
import { check } from './check.js';
import { GALLERY, JAVADOC, ROOT, SITE } from './folders.js';
import { render } from './markdown.js';
import { INDEX, navigation } from './navigation.js';
import { Pages, relativeUrl } from './pages.js';
import { Repository } from './repository.js';
import { writeSearchIndex } from './search-index.js';

const REPORTS = join(GALLERY, 'reports.json');

for (const [step, file] of [
  ['javadoc', join(JAVADOC, 'index.html')],
  ['gallery', REPORTS],
]) {
  if (!existsSync(file)) {
    console.error(`site: ${file} is missing; run 'release/site/build ${step}' first`);
    process.exit(1);
  }
}

const repository = new Repository(ROOT);
const pages = new Pages(repository, (page) => existsSync(join(JAVADOC, page)));
const manual = repository.filesBelow('docs').filter((file) => file.endsWith('.md'));
for (const source of ['README.md', 'CHANGELOG.md', 'LICENSE', 'scenarios/library', ...manual]) {
  pages.add(source);
}
// A broken link of the index is reported for the index, not for every page.
const groups = navigation(repository.read(INDEX).toString()).map(({ title, sources }) => ({
  title,
  entries: sources.flatMap((source) => pages.bySource.get(source) ?? []),
}));
const reports = JSON.parse(readFileSync(REPORTS, 'utf8')).map((report) => ({
  ...report,
  about: render(report.about, (link) => pages.resolve(link, '.', 'gallery.html')).html,
}));

/** Marks the entry of a page, or else that of its index: `protocols.md` for `protocols/raft.md`. */
function navigationOf(source = '') {
  const listed = groups.flatMap(({ entries }) => entries.map((entry) => entry.source));
  const current = listed.includes(source) ? source : `${posix.dirname(source)}.md`;
  const open = groups.find(({ entries }) => entries.some((entry) => entry.source === current));
  return groups.map((group) => ({
    title: group.title,
    isOpen: group === (open ?? groups[0]),
    entries: group.entries.map((entry) => ({
      title: entry.title,
      url: entry.url,
      isCurrent: entry.source === current,
    })),
  }));
}

rmSync(SITE, { recursive: true, force: true });
await new Eleventy('templates', SITE, {
  quietMode: true,
  config(config) {
    config.addGlobalData('documents', [...pages.bySource.values()]);
    config.addGlobalData('reports', reports);
    config.addFilter('navigation', navigationOf);
    config.addFilter('href', function (to) {
      return relativeUrl(this.page.url.replace(/\/$/, '/index.html').slice(1), to);
    });
  },
}).write();

cpSync('assets', join(SITE, 'assets'), { recursive: true });
cpSync(JAVADOC, join(SITE, 'api'), { recursive: true });
// Javadoc's style sheet imports this file even if it was told to use no fonts of its own.
mkdirSync(join(SITE, 'api/resource-files/fonts'), { recursive: true });
appendFileSync(join(SITE, 'api/resource-files/fonts/dejavu.css'), '');
for (const { file } of reports) cpSync(join(GALLERY, file), join(SITE, 'gallery', file));
for (const [source, url] of pages.copies) cpSync(join(ROOT, source), join(SITE, url));
await writeSearchIndex(SITE);

const problems = check(SITE);
for (const problem of problems) console.error(`site: ${problem}`);
console.log(`site: ${SITE} has ${problems.length} broken links`);
process.exitCode = problems.length > 0 ? 1 : 0;
