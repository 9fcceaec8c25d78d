import * as pagefind from '../pagefind/pagefind.js';

const RESULTS_AT_A_TIME = 10;
const SECTIONS_PER_RESULT = 3;

const input = document.querySelector('input[name=q]');
const [status, list, more] = ['status', 'results', 'more'].map((id) => document.getElementById(id));
let remaining = [];

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** Shows a page with those of its sections that match best. Pagefind escapes the excerpts. */
function item(page) {
  const score = (section) =>
    section.weighted_locations.reduce((sum, at) => sum + at.balanced_score, 0);
  const sections = page.sub_results
    .toSorted((a, b) => score(b) - score(a))
    .slice(0, SECTIONS_PER_RESULT)
    .map(({ url, title, excerpt }) =>
      element(
        'p',
        {},
        title === page.meta.title ? '' : element('a', { href: url }, title),
        element('span', { innerHTML: excerpt }),
      ),
    );
  const title = element('h2', {}, element('a', { href: page.url }, page.meta.title));
  return element('li', {}, title, ...sections);
}

async function showMore() {
  const results = remaining;
  const pages = await Promise.all(results.splice(0, RESULTS_AT_A_TIME).map(({ data }) => data()));
  if (results !== remaining) return; // The query has changed meanwhile.
  list.append(...pages.map(item));
  more.hidden = remaining.length === 0;
}

async function search() {
  const query = input.value.trim();
  history.replaceState(null, '', `?${new URLSearchParams({ q: query })}`);
  const found = await pagefind.debouncedSearch(query);
  if (found === null) return;
  remaining = found.results;
  const count = remaining.length === 1 ? '1 page matches' : `${remaining.length} pages match`;
  status.textContent = query ? `${count} “${query}”.` : 'Type into the search field above.';
  list.replaceChildren();
  await showMore();
}

status.textContent = 'Searching…';
await pagefind.options({
  baseUrl: new URL('..', import.meta.url).pathname,
  excerptLength: 24,
  // The pages that define keys and flags are long, which by default lowers their rank.
  ranking: { pageLength: 0.2 },
});
input.value = new URLSearchParams(location.search).get('q') ?? '';
input.addEventListener('input', search);
more.addEventListener('click', showMore);
await search();
