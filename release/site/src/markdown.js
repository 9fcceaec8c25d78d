import GithubSlugger from 'github-slugger';
import highlighter from 'highlight.js';
import MarkdownIt from 'markdown-it';
import anchors from 'markdown-it-anchor';

/** Any other tag is a placeholder such as `<name>`, which a browser would hide. */
const HTML = /^\s*<(!--|\/?(br|details|summary|sub|sup|kbd)\b)/;

const LANGUAGES = { edn: 'clojure', jsonl: 'json', yml: 'yaml' };

/** A table with few columns and a longer cell than this becomes a list on a phone. */
const SHORT_CELL = 60;
const FEW_COLUMNS = 4;

const markdown = new MarkdownIt({ html: true, highlight }).use(anchors, {
  slugifyWithState: (title, state) => state.env.slugger.slug(title),
  permalink: anchors.permalink.linkInsideHeader({
    symbol: '',
    space: false,
    renderAttrs: () => ({ 'aria-label': 'Link to this section' }),
  }),
  tabIndex: false,
});
export const { escapeHtml } = markdown.utils;

const { rules } = markdown.renderer;
rules.html_inline = rules.html_block = (tokens, i) =>
  HTML.test(tokens[i].content) ? tokens[i].content : escapeHtml(tokens[i].content);
rules.table_open = (tokens, i, options, _, renderer) =>
  `<div class="table" tabindex="0">${renderer.renderToken(tokens, i, options)}`;
rules.table_close = () => '</table></div>\n';
rules.code_inline = (tokens, i) => {
  const { content } = tokens[i];
  // A flag or a short key is unreadable once a line breaks inside it.
  const whole = content.length <= 24 ? ' class="whole"' : '';
  const weight = tokens[i].meta?.isDefined ? ' data-pagefind-weight="10"' : '';
  // The search would index `--seed=N` as one word.
  const code = escapeHtml(content).replace(/^(--[\w-]+)=/, '$1<span hidden> </span>=');
  return `<code${whole}${weight}>${code}</code>`;
};

export function highlight(code, name) {
  const language = LANGUAGES[name] ?? name;
  return highlighter.getLanguage(language)
    ? highlighter.highlight(code, { language }).value
    : escapeHtml(code);
}

export function parse(text) {
  return markdown.parse(text, { slugger: new GithubSlugger() });
}

export function plainText(tokens) {
  return tokens
    .filter(({ type }) => type === 'text' || type === 'code_inline')
    .map(({ content }) => content)
    .join('');
}

/** Returns the first code block that follows the name of this file in bold. */
export function shownFile(text, name) {
  return parse(text).find(
    ({ type }, i, tokens) => type === 'fence' && tokens[i - 2]?.content === `**\`${name}\`**`,
  )?.content;
}

/**
 * Renders a page, with the anchors that GitHub gives its headings. `resolve` turns the target of a
 * link or image into an address, or into nothing if the site leaves it out.
 */
export function render(text, resolve = (link) => link) {
  const tokens = parse(text);
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    const attribute = { link_open: 'href', image: 'src' }[token.type];
    if (attribute) {
      const address = resolve(token.attrGet(attribute));
      if (address === undefined) token.attrs = null;
      else token.attrSet(attribute, address);
    }
  }
  for (const [i, { type }] of tokens.entries()) {
    if (type === 'table_open') labelCells(tokens, i);
    if (type === 'tr_open' || type === 'list_item_open') markDefinition(tokens[i + 2]);
  }
  const headings = tokens.flatMap((token, i) =>
    token.type === 'heading_open'
      ? [{ tag: token.tag, id: token.attrGet('id'), text: plainText(tokens[i + 1].children) }]
      : [],
  );
  return { html: markdown.renderer.render(tokens, markdown.options, {}), headings };
}

/** A row or item that begins with a key or flag defines it, and ranks first in a search for it. */
function markDefinition(inline) {
  for (const token of inline?.children ?? []) {
    if (token.type === 'code_inline') token.meta = { isDefined: true };
    else if (!/^[, ]*$/.test(token.content)) return;
  }
}

/** Gives the cells of a table of sentences the names of their columns, for the style sheet. */
function labelCells(tokens, start) {
  const columns = [];
  const cells = [];
  for (let i = start; tokens[i].type !== 'table_close'; i++) {
    const { type } = tokens[i];
    if (type === 'th_open') columns.push(plainText(tokens[i + 1].children));
    if (type === 'td_open')
      cells.push({ token: tokens[i], text: plainText(tokens[i + 1].children) });
  }
  for (const { token, text } of cells) {
    if (text.length > SHORT_CELL) token.attrSet('class', 'long');
  }
  if (columns.length <= FEW_COLUMNS && cells.some(({ text }) => text.length > SHORT_CELL)) {
    tokens[start].attrSet('class', 'sentences');
    for (const [i, { token }] of cells.entries()) {
      token.attrSet('data-column', columns[i % columns.length]);
    }
  }
}
