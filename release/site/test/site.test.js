import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { check } from '../src/check.js';
import { render, shownFile } from '../src/markdown.js';
import { navigation } from '../src/navigation.js';
import { Pages } from '../src/pages.js';
import { Repository } from '../src/repository.js';

function folderWith(context, files) {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-site-'));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

test('headings have the anchors of GitHub', () => {
  const text = '# `fuzz` and --watch\n## 1. Run it: now?\n## Sagas (长事务)\n## Keys\n## Keys';
  assert.deepEqual(
    render(text).headings.map(({ id }) => id),
    ['fuzz-and---watch', '1-run-it-now', 'sagas-长事务', 'keys', 'keys-1'],
  );
});

test('placeholders stay visible, and line breaks stay tags', () => {
  assert.equal(render('a<br><name> {{id}}').html, '<p>a<br>&lt;name&gt; {{id}}</p>\n');
});

test('a shown file is the first block under its name', () => {
  const text =
    '```\nother\n```\n\n**`a.py`**\n\n```python\nfirst\n```\n\n**`a.py`**\n\n```diff\n+x\n```';
  assert.equal(shownFile(text, 'a.py'), 'first\n');
  assert.equal(shownFile(text, 'b.py'), undefined);
});

test('the navigation has the pages in the lists and tables of each group, once', () => {
  const index = [
    '# Manual\n\n- [before](a.md)',
    '## Test\n\n[prose](b.md)\n\n- [find a bug](guides/c.md), [again](guides/c.md#x)',
    '## Nothing\n\nText.',
    '## Look up\n\n| page |\n|---|\n| [`fuzz`](d.md) [file](e.yaml) |',
  ];
  assert.deepEqual(navigation(index.join('\n\n')), [
    { title: 'Test', sources: ['docs/guides/c.md'] },
    { title: 'Look up', sources: ['docs/d.md'] },
  ]);
});

test('links into the repository lead to pages of the site', (context) => {
  const targets = [
    '../README.md#top',
    '../library',
    '../.github/ci.yml',
    '../m/src/main/java/p/Stable.java',
    '../m/src/main/java/p/Inner.java',
    '../src-test/user-programs/Bug.java',
  ];
  const folder = folderWith(context, {
    'docs/a.md': targets.map((target) => `[x](${target})`).join(' '),
    'README.md': '# Top\n\n[back](docs/a.md)',
    'library/raft/calm.yaml': 'name: <calm>',
    'library/target/built.txt': '',
    '.github/ci.yml': '',
    'm/src/main/java/p/Stable.java': '',
    'm/src/main/java/p/Inner.java': '',
    'src-test/user-programs/Bug.java': '',
  });
  const pages = new Pages(new Repository(folder), (page) => page === 'p/Stable.html');
  pages.add('docs/a.md');

  assert.deepEqual(pages.bySource.get('docs/a.md').html.match(/(?<=href=")[^"]+/g), [
    '../index.html#top',
    '../library/files.html',
    '../dot-github/ci.yml.html',
    '../api/p/Stable.html',
    '../m/src/main/java/p/Inner.java.html',
  ]);
  assert.deepEqual(pages.bySource.get('library').files, [
    { name: 'raft/calm.yaml', url: 'library/raft/calm.yaml.html' },
  ]);
  assert.match(pages.bySource.get('library/raft/calm.yaml').html, /&lt;calm&gt;/);
});

test('the check finds each kind of broken address, and accepts the others', (context) => {
  const links = ['../b.html#%E9%95%BF', '#own', '../b.html?q=1', 'https://example.org/'];
  const broken = ['gone.html', '../b.html#gone', '#gone', '/b.html', '../../b.html'];
  const folder = folderWith(context, {
    'docs/a.html':
      [...links, ...broken].map((link) => `<a href="${link}"></a>`).join('') +
      '<p id="own"><img src="gone.png"><link href="https://example.org/a.css">',
    'b.html': '<h1 id="长">',
  });
  assert.deepEqual(check(folder), [
    'docs/a.html: gone.html leads to no file',
    'docs/a.html: ../b.html#gone leads to no anchor',
    'docs/a.html: #gone leads to no anchor',
    'docs/a.html: /b.html is not relative',
    'docs/a.html: ../../b.html leads to no file',
    'docs/a.html: gone.png leads to no file',
    'docs/a.html: https://example.org/a.css is loaded from another host',
  ]);
});

test('only the keys that a row or item begins with rank higher in a search', () => {
  const { html } = render(
    '- `-w`, `--workload`: as `--bin`\n\n| a | b |\n|-|-|\n| `key` | `value` |',
  );
  assert.deepEqual(html.match(/(?<=weight="10">)[^<]+/g), ['-w', '--workload', 'key']);
});
