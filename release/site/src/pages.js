import { isUtf8 } from 'node:buffer';
import { posix } from 'node:path';
import { highlight, render } from './markdown.js';
import { INDEX } from './navigation.js';

/** A larger file is only offered for download. */
const MAX_SHOWN_BYTES = 300_000;

const IMAGE = /\.(png|svg|jpg|gif)$/;
const JAVA_TYPE = /\/src\/main\/java\/(.+)\.java$/;

/** Some hosts do not serve files and folders whose names begin with a dot. */
function visible(path) {
  return path.replaceAll(/(^|\/)\./g, '$1dot-');
}

function markdownUrl(source) {
  return source === 'README.md' || source === INDEX
    ? source.replace('README.md', 'index.html')
    : visible(source).replace(/\.md$/, '.html');
}

/** All addresses are relative, so that the site works below any path. */
export function relativeUrl(from, to) {
  return encodeURI(posix.relative(posix.dirname(`/${from}`), `/${to}`));
}

/**
 * Makes a page of each given file or folder, and of everything in the repository that these link
 * to. A link to a Java type leads to its Javadoc if `hasJavadoc` is true of the type's page.
 */
export class Pages {
  /** The pages by their sources. */
  bySource = new Map();

  /** The files to copy unchanged: their addresses by their sources. */
  copies = new Map();

  constructor(repository, hasJavadoc) {
    this.repository = repository;
    this.hasJavadoc = hasJavadoc;
  }

  /** Adds a file or folder, and returns its address in the site. */
  add(source) {
    if (this.bySource.has(source)) return this.bySource.get(source).url;
    if (this.repository.isFolder(source)) return this.#addFolder(source);
    if (source.endsWith('.md')) return this.#addMarkdown(source);
    return this.#addFile(source);
  }

  /** Returns the address of a link's target from the page `url`, which shows the file `source`. */
  resolve(link, source, url) {
    if (/^([a-z]+:|#)/.test(link)) return link;
    const [file, anchor] = link.split('#');
    const target = posix.join(posix.dirname(source), decodeURI(file)).replace(/\/$/, '');
    // The check of the built site reports a missing target, together with all others.
    if (!this.repository.has(target)) return link;
    if (!this.repository.isPublished(target)) return undefined;
    const javadoc = `${target.match(JAVA_TYPE)?.[1]}.html`;
    const address = this.hasJavadoc(javadoc) ? `api/${javadoc}` : this.add(target);
    return relativeUrl(url, address) + (anchor ? `#${anchor}` : '');
  }

  #register(page) {
    this.bySource.set(page.source, page);
    return page;
  }

  #addMarkdown(source) {
    // Registered before it is rendered, because pages link to each other.
    const page = this.#register({ kind: 'markdown', source, url: markdownUrl(source) });
    const text = this.repository.read(source).toString();
    const { html, headings } = render(text, (link) => this.resolve(link, source, page.url));
    page.html = html;
    page.title = headings[0]?.text ?? source;
    page.sections = headings.filter(({ tag }) => tag === 'h2');
    page.language = source.endsWith('.zh-CN.md') ? 'zh-CN' : 'en';
    page.isSearched = source.startsWith('docs/') || ['README.md', 'CHANGELOG.md'].includes(source);
    return page.url;
  }

  #addFolder(source) {
    const url = `${visible(source)}/files.html`;
    const page = this.#register({ kind: 'folder', source, title: source, url });
    page.files = this.repository
      .filesBelow(source)
      .map((file) => ({ name: posix.relative(source, file), url: this.add(file) }));
    return url;
  }

  #addFile(source) {
    const content = this.repository.read(source);
    const download = visible(source);
    this.copies.set(source, download);
    if (IMAGE.test(source) || content.length > MAX_SHOWN_BYTES || !isUtf8(content)) return download;
    const html = highlight(content.toString(), posix.extname(source).slice(1));
    const url = `${download}.html`;
    return this.#register({ kind: 'file', source, title: source, url, download, html }).url;
  }
}
