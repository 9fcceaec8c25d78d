import { useState } from 'preact/hooks';
import type { Verdict } from './common-data.ts';
import type { ProblemsData, RunData } from './data.ts';
import { expectation, hasError } from './expectation.ts';
import { useKeptOpen } from './kept.ts';
import { sentence } from './panels/words.ts';

export const VERDICTS: Record<Verdict, string> = {
  pass: '✓ Passed',
  violation: '✗ Violation',
  undecided: '? Undecided',
};

/** Shows the run's verdict and the command that replays it. */
export function Header(props: {
  runs: RunData[];
  chosen: number;
  choose: (run: number) => void;
  /** Returns to the overview, if the page has one. */
  back?: () => void;
}) {
  const { runs, chosen, choose, back } = props;
  const run = runs[chosen];
  const expected = expectation(run);
  return (
    <header class="top">
      {back && (
        <button type="button" class="whole" onClick={back}>
          ‹ Overview
        </button>
      )}
      {(run.problems || hasError(run)) && run.verdict === 'pass' ? (
        <span class="verdict doubtful">! Passed with problems</span>
      ) : (
        <span class={`verdict ${run.verdict}`}>{VERDICTS[run.verdict]}</span>
      )}
      {runs.length > 1 && (
        <select
          aria-label="Which run"
          value={chosen}
          onChange={(event) => choose(Number(event.currentTarget.value))}
        >
          {runs.map((each, index) => (
            <option key={index} value={index}>
              {each.label}
            </option>
          ))}
        </select>
      )}
      <span class="scenario">
        <b>{run.scenario}</b> <span class="faint whole">seed {run.seed}</span>
        {expected && <span class="faint">{` · ${expected}`}</span>}
      </span>
      <code class="replay">{run.replay}</code>
      <Copy text={run.replay} />
    </header>
  );
}

/** Shows what no check covers, and on request its causes and the gates to add. */
export function Problems({ problems }: { problems: ProblemsData }) {
  const headline = sentence(problems.headline);
  const disclosure = useKeptOpen('problems');
  if (problems.yaml === '') return <p class="problems">{headline}</p>;
  return (
    <details class="problems" {...disclosure}>
      <summary>
        {headline} <span class="more">Details and gates</span>
      </summary>
      {problems.details.map((detail) => (
        <p key={detail}>{sentence(detail)}.</p>
      ))}
      <p>{sentence(problems.instruction)}</p>
      <pre>{problems.yaml}</pre>
    </details>
  );
}

/** Copies the command, or selects it if the page may not write to the clipboard. */
export function Copy({ text }: { text: string }) {
  const [copied, setCopied] = useState(false);
  const copy = async ({ currentTarget }: { currentTarget: HTMLElement }) => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
      setTimeout(() => setCopied(false), 2_000);
    } catch {
      const command = currentTarget.previousElementSibling;
      if (command) getSelection()?.selectAllChildren(command);
    }
  };
  return (
    <button type="button" class="copy" title="Copy the command" onClick={copy}>
      <span aria-live="polite">{copied ? 'Copied' : 'Copy'}</span>
    </button>
  );
}
