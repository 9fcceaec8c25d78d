// Bundles the tests, because Node 20 reads no TypeScript, and runs them with Node's own runner.
// `node test.mjs browser` runs those that need a browser, and `system` those that also start Faultline.
import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { build } from 'esbuild';

const kind = process.argv[2] ?? 'test';
const out = `node_modules/.${kind}`;
rmSync(out, { recursive: true, force: true });
await build({
  entryPoints: readdirSync('test')
    .filter((name) => name.endsWith(`.${kind}.ts`))
    .map((name) => `test/${name}`),
  bundle: true,
  platform: 'node',
  format: 'esm',
  packages: 'external',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  outdir: out,
  outExtension: { '.js': '.mjs' },
});
const files = readdirSync(out).map((name) => `${out}/${name}`);
process.exit(spawnSync(process.execPath, ['--test', ...files], { stdio: 'inherit' }).status ?? 1);
