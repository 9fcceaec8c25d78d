// Measures --watch against separate commands, in turns: npm run bench:watch -- edit | fuzz | memory.
// SEPARATE names the launcher of the separate commands, if it is another one.
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { DESK, launch } from './browser.ts';
import { FAULTLINE, save, scratch, WatchProcess } from './watch-process.ts';

const RAFT = readFileSync('../../scenarios/library/raft/minority-partition.yaml', 'utf8');
const ROUNDS = 5;
const RELOADS = 200;

/** The milliseconds that a user takes for the first edit, and for each later one. */
const THINKING = { first: 20_000, later: 1_000 };

const folder = scratch();
const scenario = join(folder, 'raft.yaml');

async function seconds(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
}

/** Prints the time from each edit to its result, and then beside a separate command. */
async function compare(words: string[], warmUp: number, rerun: (round: number) => Promise<void>) {
  const ratios: number[] = [];
  for (let round = 1; round <= warmUp + ROUNDS; round++) {
    await pause(round === 1 ? THINKING.first : THINKING.later);
    const watched = await seconds(() => rerun(round));
    let line = `edit ${round}: ${watched.toFixed(2)} s`;
    if (round > warmUp) {
      const launcher = process.env.SEPARATE ?? FAULTLINE;
      const separate = await seconds(() =>
        spawnSync(launcher, [...words, '--out', 'separate'], { cwd: folder }),
      );
      ratios.push(watched / separate);
      line += `; separate: ${separate.toFixed(2)} s`;
    }
    console.log(line);
  }
  const [least, , median, , most] = ratios.sort((a, b) => a - b).map((each) => each.toFixed(2));
  console.log(`watched / separate: ${median} (${least} to ${most})`);
}

/** From saving the scenario until the browser has drawn the new report. */
async function edit() {
  const words = ['run', 'raft.yaml'];
  const watch = new WatchProcess(folder, words);
  const browser = await launch();
  const page = await browser.newPage({ viewport: DESK });
  await page.goto((await watch.next()).address);
  await page.locator('.seen canvas').first().waitFor();
  await compare(words, 5, async (round) => {
    const drawn = page.evaluate(async () => {
      const content = document.querySelector('.watched') as HTMLElement;
      await new Promise((done) =>
        new MutationObserver(done).observe(content, { attributeFilter: ['data-result'] }),
      );
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    });
    save(scenario, RAFT.replace('heartbeat: 50ms', `heartbeat: ${50 + round}ms`));
    await Promise.all([watch.next(), drawn]);
  });
  await Promise.all([watch.stop(), browser.close()]);
}

async function fuzz() {
  const words = ['fuzz', 'raft.yaml', '--seeds', '600'];
  const watch = new WatchProcess(folder, words);
  await watch.next();
  await compare(words, 1, async (round) => {
    save(scenario, `${RAFT}# edit ${round}\n`);
    await watch.next();
  });
  await watch.stop();
}

/** What the JVM holds while the template of `new protocol` is reloaded, with all its files. */
async function memory() {
  const created = execFileSync(FAULTLINE, ['new', 'protocol', 'mine'], { cwd: folder }).toString();
  const javac = created.match(/compile it +(.*)/)?.[1] ?? '';
  execSync(javac, { cwd: folder });
  const file = join(folder, 'mine/classes/mine/Mine.class');
  const watch = new WatchProcess(folder, ['run', 'mine/mine.yaml', '-cp', 'mine/classes']);
  const jcmd = (command: string) =>
    execSync(`${javac.replace(/javac .*/, 'jcmd')} ${watch.child.pid} ${command}`).toString();
  await watch.next();
  for (let reload = 1; reload <= RELOADS; reload++) {
    save(file, readFileSync(file));
    await watch.next();
    if (reload % 25 === 0) {
      const live = Number(jcmd('GC.class_histogram').match(/Total +\d+ +(\d+)/)?.[1]) / 1e6;
      const loaders = jcmd('VM.classloader_stats').match(/DisposableClassLoader/g)?.length ?? 0;
      const resident = Number(execSync(`ps -o rss= -p ${watch.child.pid}`)) / 1_000;
      console.log(
        `${reload} reloads: live heap ${live.toFixed(1)} MB, ${loaders} class loaders,`,
        `resident ${resident.toFixed(0)} MB`,
      );
    }
  }
  await watch.stop();
}

save(scenario, RAFT);
const benchmark = { edit, fuzz, memory }[process.argv[2]];
if (!benchmark) throw new Error('expected edit, fuzz or memory');
await benchmark();
