import { useState } from 'preact/hooks';
import type { Verdict } from '../common-data.ts';
import { Copy, VERDICTS } from '../header.tsx';
import type { HistoryPageData, ReportData } from './data.ts';
import { Notes, Report } from './report.tsx';

const HEADLINES: Record<Verdict, string> = {
  pass: 'No violation was found of',
  violation: 'The history violates',
  undecided: 'The check is undecided for',
};

/** The page for a history file. It opens with the first model that has the worst verdict. */
export function HistoryPage({ page: { history, program } }: { page: HistoryPageData }) {
  const { reports, verdict } = history;
  const [chosen, choose] = useState(reports.findIndex((each) => each.verdict === verdict));
  const report = reports[chosen];
  const warned = (each: ReportData) =>
    each.verdict === 'pass' &&
    [...each.notes, ...history.notes].some((note) => note.label === 'warning');
  const doubtful = verdict === 'pass' && reports.some(warned);
  const headline = warned(report)
    ? 'The check passes with warnings for'
    : HEADLINES[report.verdict];
  return (
    <>
      <header class="top history-top">
        <span class={`verdict ${doubtful ? 'undecided' : verdict}`}>
          {VERDICTS[verdict]}
          {doubtful && ' with warnings'}
        </span>
        <b class="scenario">{history.file}</b>
        <code class="replay">{history.command}</code>
        <Copy text={history.command} />
      </header>
      <main class="history">
        {reports.length > 1 && (
          <div class="choice">
            <fieldset>
              <legend class="unseen">Consistency model</legend>
              {reports.map((each, index) => (
                <button
                  key={index}
                  type="button"
                  aria-pressed={index === chosen}
                  onClick={() => choose(index)}
                >
                  {each.model}{' '}
                  <span class="faint whole">
                    {VERDICTS[each.verdict]}
                    {warned(each) && ' with warnings'}
                  </span>
                </button>
              ))}
            </fieldset>
          </div>
        )}
        <h1>{`${headline} the model “${report.model}”`}</h1>
        <Report report={report} />
        <footer>
          <Notes notes={[...history.notes, { label: 'written by', text: program }]} />
        </footer>
      </main>
    </>
  );
}
