import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Build output, and hidden folders. */
const SKIPPED = /^(target|node_modules|faultline-out|__pycache__|\..*)$/;

/** The sources of the blind scores contain their bugs, so the site shows only their READMEs. */
const UNPUBLISHED = /^src-test\/user-(protocols|programs)\/(?!README\.md$)/;

/** The files of a checkout, by their paths from its root, with `/` as the separator. */
export class Repository {
  constructor(root) {
    this.root = root;
  }

  has(path) {
    return !path.startsWith('..') && existsSync(join(this.root, path));
  }

  isFolder(path) {
    return statSync(join(this.root, path)).isDirectory();
  }

  isPublished(path) {
    return !UNPUBLISHED.test(path);
  }

  read(path) {
    return readFileSync(join(this.root, path));
  }

  filesBelow(folder) {
    return readdirSync(join(this.root, folder), { withFileTypes: true })
      .filter((entry) => !SKIPPED.test(entry.name))
      .map((entry) => ({ path: `${folder}/${entry.name}`, isFolder: entry.isDirectory() }))
      .filter(({ path }) => this.isPublished(path))
      .flatMap(({ path, isFolder }) => (isFolder ? this.filesBelow(path) : [path]))
      .sort();
  }
}
