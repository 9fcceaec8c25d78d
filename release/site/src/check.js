import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { Parser } from 'htmlparser2';

/**
 * Returns the problems of a built site: links to missing files or anchors, addresses that depend
 * on where the site is served, and anything that a page loads from another host.
 */
export function check(folder) {
  const files = new Set(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/')),
  );
  const pages = new Map();
  for (const file of files) {
    if (file.endsWith('.html')) pages.set(file, scan(readFileSync(join(folder, file), 'utf8')));
  }

  function problem(file, address, isLoaded) {
    if (address.startsWith('data:')) return undefined;
    if (/^([a-z]+:|\/\/)/i.test(address))
      return isLoaded ? 'is loaded from another host' : undefined;
    if (address.startsWith('/')) return 'is not relative';
    const [, path, anchor] = address.match(/^([^?#]*)[^#]*#?(.*)$/s);
    const target = path ? posix.join(posix.dirname(file), decodeURIComponent(path)) : file;
    if (!files.has(target)) return 'leads to no file';
    // Javadoc links to every type parameter, but has anchors only for those with a comment.
    if (file.startsWith('api/') && anchor.startsWith('type-param-')) return undefined;
    const hasAnchor = !anchor || pages.get(target)?.ids.has(decodeURIComponent(anchor));
    return hasAnchor ? undefined : 'leads to no anchor';
  }

  return [...pages].flatMap(([file, { links, loaded }]) =>
    [...new Set([...links, ...loaded])].flatMap((address) => {
      const found = problem(file, address, loaded.has(address));
      return found ? [`${file}: ${address} ${found}`] : [];
    }),
  );
}

function scan(html) {
  const page = { ids: new Set(), links: new Set(), loaded: new Set() };
  new Parser({
    onopentag(tag, { id, href, src, action }) {
      if (id) page.ids.add(id);
      if (src) page.loaded.add(src);
      if (action) page.links.add(action);
      if (href) (tag === 'a' ? page.links : page.loaded).add(href);
    },
  }).end(html);
  return page;
}
