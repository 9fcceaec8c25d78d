// Runs the commands of gallery.js, and keeps their reports and output in target/gallery.
// The argument is the folder of a built distribution.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, delimiter, extname, join, resolve } from 'node:path';
import { gallery } from '../gallery.js';
import { GALLERY, ROOT } from './folders.js';
import { shownFile } from './markdown.js';

const TIMEOUT_MILLIS = 10 * 60_000;
const distribution = resolve(process.argv[2]);

/** Makes a folder that looks like the unpacked archive, so the commands are those of its users. */
function workFolder({ name, files = {} }) {
  const folder = join(GALLERY, 'work', name);
  mkdirSync(folder, { recursive: true });
  symlinkSync(join(distribution, 'bin/faultline'), join(folder, 'faultline'));
  symlinkSync(join(distribution, 'lib'), join(folder, 'lib'));
  cpSync(join(ROOT, 'docs/examples'), join(folder, 'docs/examples'), { recursive: true });
  for (const [file, page] of Object.entries(files)) {
    const text = shownFile(readFileSync(join(ROOT, page), 'utf8'), file);
    writeFileSync(join(folder, file), text ?? fail(`${page} shows no file ${file}`));
  }
  return folder;
}

function run(command, folder, expectedExit) {
  const { JAVA_HOME, PATH } = process.env;
  // On GitHub Actions, a campaign would add its failure to the summary of the job.
  const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('GITHUB_'));
  const { status, stdout, stderr } = spawnSync('bash', ['-c', command], {
    cwd: folder,
    env: { ...Object.fromEntries(variables), PATH: join(JAVA_HOME, 'bin') + delimiter + PATH },
    encoding: 'utf8',
    timeout: TIMEOUT_MILLIS,
  });
  if (status !== expectedExit) {
    fail(`'${command}' exited with ${status}, expected ${expectedExit}`, stdout + stderr);
  }
  return stdout.replaceAll(`${folder}/`, '');
}

function fail(message, output = '') {
  console.error(`${output}site: ${message}`);
  process.exit(1);
}

rmSync(GALLERY, { recursive: true, force: true });
const reports = gallery.map((entry) => {
  const folder = workFolder(entry);
  for (const command of entry.commands.slice(0, -1)) run(command, folder, 0);
  const output = run(entry.commands.at(-1), folder, entry.exit);
  const wanted = 'report.html';
  const [result] = readdirSync(join(folder, 'faultline-out'), { recursive: true })
    .filter((path) => basename(path) === wanted)
    .sort();
  if (!result) fail(`the entry ${entry.name} wrote no ${wanted}`, output);
  const file = entry.name + extname(wanted);
  cpSync(join(folder, 'faultline-out', result), join(GALLERY, file));
  console.log(`site: gallery/${file}`);
  return { ...entry, file, output };
});
writeFileSync(join(GALLERY, 'reports.json'), JSON.stringify(reports));
