import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';

/** The program under test: the checkout's, unless `FAULTLINE` names another launcher. */
export const FAULTLINE = process.env.FAULTLINE ?? resolve('../../faultline');

/** Returns a folder that lasts as long as this program. */
export function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-watch-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Replaces a file in one step, so that each edit starts exactly one run. */
export function save(file: string, content: string | Buffer): void {
  const next = join(file, '../.saving');
  writeFileSync(next, content);
  renameSync(next, file);
}

/** A process of Faultline with `--watch`. */
export class WatchProcess {
  readonly child: ChildProcess;
  private readonly lines: AsyncIterator<string>;

  constructor(folder: string, words: string[]) {
    const child = spawn(FAULTLINE, [...words, '--watch'], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    this.child = child;
    this.lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  }

  /** Waits for the end of the next run, and returns the address of the page and what was printed. */
  async next(): Promise<{ address: string; printed: string }> {
    let printed = '';
    for (;;) {
      const line = await this.lines.next();
      if (line.done) throw new Error(`the command has ended: ${printed}`);
      printed += `${line.value}\n`;
      const address = line.value.match(/watching +(\S+)/)?.[1];
      if (address) return { address, printed };
    }
  }

  /** Presses Ctrl-C, and returns the exit code. */
  async stop(): Promise<number | null> {
    if (this.child.kill('SIGINT')) await once(this.child, 'exit');
    return this.child.exitCode;
  }
}
