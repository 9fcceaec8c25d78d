import type { RunData } from '../data.ts';
import type { LikelihoodData, PassingData } from './data.ts';
import { place, shareText, timeText } from './text.ts';

interface Props {
  data: RunData;
  choose(event: number): void;
}

/** The jumps of the likelihood, and the failing run beside the nearest passing one. */
export function LikelihoodPanel({ data, choose }: Props) {
  const { likelihood } = data;
  if (!likelihood) return null;
  return (
    <>
      <section aria-labelledby="likelihood">
        <h2 id="likelihood">Likelihood of failure</h2>
        <Jumps of={likelihood} choose={choose} />
        {likelihood.remarks.map((remark) => (
          <p key={remark}>{remark}</p>
        ))}
        <p class="faint">{`${likelihood.measure} ${likelihood.fixed}`}</p>
        {data.forkAsFound && (
          <>
            <p>To fork the run as it was found, with its fault rules and a larger budget:</p>
            <pre class="faint">{data.forkAsFound}</pre>
          </>
        )}
      </section>
      <section aria-labelledby="passing">
        <h2 id="passing">Nearest passing run</h2>
        {likelihood.passing ? (
          <SideBySide of={likelihood.passing} data={data} choose={choose} />
        ) : (
          <p>None of the runs that were tried passes.</p>
        )}
      </section>
    </>
  );
}

function Jumps({ of, choose }: { of: LikelihoodData; choose: Props['choose'] }) {
  return (
    <ul class="jumps">
      {of.curve.length > 0 && (
        <li>
          <b>{shareText(of.curve[0])}</b>
          <div>{place(of.curve[0])}</div>
        </li>
      )}
      {of.jumps.map(({ before, after, text, decisions }) => (
        <li key={after.event}>
          <b>{`${shareText(before)} → ${shareText(after)}`}</b>
          <div>
            <button type="button" class="event-link" onClick={() => choose(after.event)}>
              {`${place(after)}: `}
              <bdi>{text}</bdi>
            </button>
            {decisions.map((decision) => (
              <p key={decision} class="faint">{`decides ${decision}`}</p>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}

function SideBySide({ of, data, choose }: Props & { of: PassingData }) {
  return (
    <>
      <p>
        {'The run passes '}
        <b>
          <bdi>{of.change}</bdi>
        </b>
        . The table starts at the first difference, and leaves out the steps that both runs have.
      </p>
      {data.runPassing && <pre class="faint">{data.runPassing}</pre>}
      <table class="side-by-side">
        <thead>
          <tr>
            <th>Time</th>
            <th class="failing">Only in the failing run</th>
            <th class="passing">Only in the passing run</th>
          </tr>
        </thead>
        <tbody>
          {of.rows.map(({ failing, event, timeNanos, text }, index) => (
            <tr key={index}>
              <td class="faint">{timeText(timeNanos)}</td>
              <td>
                {failing && (
                  <button type="button" class="event-link" onClick={() => choose(event)}>
                    <bdi>{text}</bdi>
                  </button>
                )}
              </td>
              <td>{!failing && <bdi>{text}</bdi>}</td>
            </tr>
          ))}
          {of.omitted && (
            <tr class="faint">
              <td>…</td>
              <td colSpan={2}>Later differences are left out.</td>
            </tr>
          )}
        </tbody>
        <tfoot>
          <tr>
            <td />
            <td class="failing">{`violates ${data.check}`}</td>
            <td class="passing">violates no check</td>
          </tr>
        </tfoot>
      </table>
    </>
  );
}
