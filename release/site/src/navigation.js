import { posix } from 'node:path';
import { parse, plainText } from './markdown.js';

export const INDEX = 'docs/README.md';

/** Returns a group for each `##` heading of the index, with the pages in its lists and tables. */
export function navigation(index) {
  const groups = [];
  const tokens = parse(index);
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open' && token.tag === 'h2') {
      groups.push({ title: plainText(tokens[i + 1].children), sources: [] });
    }
    // The text of a paragraph has level 1, and that of a list or table a deeper one.
    if (token.type === 'inline' && token.level > 1 && groups.length > 0) {
      const group = groups.at(-1);
      group.sources = [...new Set([...group.sources, ...linkedPages(token.children)])];
    }
  });
  return groups.filter(({ sources }) => sources.length > 0);
}

function linkedPages(tokens) {
  return tokens
    .filter(({ type }) => type === 'link_open')
    .map((link) => link.attrGet('href').split('#')[0])
    .filter((file) => file.endsWith('.md') && !file.includes('://'))
    .map((file) => posix.join(posix.dirname(INDEX), file));
}
