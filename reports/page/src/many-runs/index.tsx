import './many-runs.css';
import { Copy } from '../header.tsx';
import { sentence } from '../panels/words.ts';
import { Rows } from '../service-levels/rows.tsx';
import { unbroken } from '../time.ts';
import type { OverviewData } from './data.ts';
import { RunTable } from './table.tsx';

interface Props {
  of: OverviewData;
  title: string;
  program: string;
  /** The labels of the runs that the page has. */
  runs: string[];
  open(run: string): void;
}

/** A longer table would push the charts off the screen, so it starts closed. */
const MAX_OPEN_ROWS = 12;

/** The page of a comparison, a sweep or a campaign: its conclusion, tables and charts. */
export function ManyRuns({ of, title, program, runs, open }: Props) {
  const tables = (areMain: boolean) =>
    of.tables
      .filter(({ isMain }) => isMain === areMain)
      .map((table) => (
        <RunTable
          key={table.title}
          {...{ table, runs, open }}
          isOpen={areMain || of.charts.length === 0 || table.rows.length <= MAX_OPEN_ROWS}
        />
      ));
  const notes = of.notes.map(({ label, texts }) => ({
    name: sentence(label),
    items: texts,
    isList: true,
  }));
  return (
    <>
      <header class="top">
        <span class={`verdict ${toneOf(of.verdict)}`}>{sentence(of.verdict.toLowerCase())}</span>
        <b class="scenario">{title}</b>
        <code class="replay">{of.command}</code>
        <Copy text={of.command} />
      </header>
      <main class="campaign">
        <h1>{unbroken(of.conclusion)}</h1>
        {of.context.map((text) => (
          <p key={text}>{unbroken(text)}</p>
        ))}
        {tables(true)}
        <Rows of={notes} />
        {tables(false)}
        {of.charts.map(({ name, svg }) => (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a narrow screen
          <figure key={name} tabIndex={0}>
            <img src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt={`The chart ${name}`} />
          </figure>
        ))}
        <footer class="faint">{`Written by ${program}`}</footer>
      </main>
    </>
  );
}

function toneOf(verdict: string): string {
  if (verdict.startsWith('VIOLATION')) return 'violation';
  return verdict === 'PASS' ? 'pass' : '';
}
