import type { Verdict } from '../common-data.ts';
import type { CheckData, RunData } from '../data.ts';
import { expectation } from '../expectation.ts';
import { useKeptOpen } from '../kept.ts';
import { counted, sentence } from './words.ts';

const MARKS: Record<Verdict, string> = { violation: '✗', undecided: '?', pass: '✓' };
const ORDER = Object.keys(MARKS);

/** Lists the checks: the failed ones first, then the undecided ones. */
export function Checks({ data }: { data: RunData }) {
  const { checks } = data;
  const expected = expectation(data);
  if (checks.length === 0) return null;
  const sorted = [...checks].sort(
    (one, other) => ORDER.indexOf(one.verdict) - ORDER.indexOf(other.verdict),
  );
  return (
    <section aria-labelledby="checks">
      <h2 id="checks">Checks</h2>
      {expected !== '' && <p>{`${sentence(expected)}.`}</p>}
      <ul class="checks">
        {sorted.map((check) => (
          <Check
            key={check.name}
            check={check}
            reason={check.reason || (check.name === data.check ? data.reason : '')}
          />
        ))}
      </ul>
    </section>
  );
}

function Check({ check, reason }: { check: CheckData; reason: string }) {
  const { name, verdict, evaluations, why } = check;
  const disclosure = useKeptOpen(`check ${name}`);
  const broken = verdict === 'violation';
  const collapsible = reason !== '' && !broken;
  const line = (
    <>
      <span role="img" aria-label={verdict} class={`mark ${verdict}`}>
        {MARKS[verdict]}
      </span>
      <bdi class={collapsible ? 'asks' : ''}>{name}</bdi>
      <span class="faint">
        {evaluations > 0 ? `evaluated ${counted(evaluations, 'time')}` : 'never evaluated'}
      </span>
    </>
  );
  return (
    <li>
      {collapsible ? (
        <details {...disclosure}>
          <summary class="check" title="Why it matters">
            {line}
          </summary>
          <Note text={reason} />
        </details>
      ) : (
        <div class="check">{line}</div>
      )}
      <Note text={why} faint={verdict === 'pass'} />
      {broken && <Note text={reason} />}
    </li>
  );
}

function Note({ text, faint = false }: { text: string; faint?: boolean }) {
  if (text === '') return null;
  return (
    <p class={faint ? 'faint' : ''}>
      <bdi>{text}</bdi>
    </p>
  );
}
