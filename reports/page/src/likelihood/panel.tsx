import type { RunData } from '../data.ts';
import { Curve } from './curve.tsx';
import type { LikelihoodData, PassingData, StepData } from './data.ts';
import { place, shareText, timeText } from './text.ts';

interface Props {
  data: RunData;
  choose(event: number): void;
}

/** The jumps of the likelihood, and the failing run beside the nearest passing one. */
export function LikelihoodPanel({ data, event, choose }: Props & { event: number }) {
  const { likelihood } = data;
  if (!likelihood) return null;
  return (
    <>
      <section aria-labelledby="likelihood">
        <h2 id="likelihood">Likelihood of failure</h2>
        {likelihood.curve.length > 1 && <Curve of={likelihood} event={event} choose={choose} />}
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
        {'. From the first difference to the violation, only one of the runs has these steps'}
        {of.omitted ? '; later ones are left out.' : '.'}
      </p>
      <div class="side-by-side">
        <div>
          <h3 class="failing">Failing run</h3>
          <Steps of={of.onlyFailing} choose={choose} />
        </div>
        <div>
          <h3 class="passing">Passing run</h3>
          <Steps of={of.onlyPassing} />
        </div>
      </div>
      {data.runPassing && <pre class="faint">{data.runPassing}</pre>}
    </>
  );
}

/** Only the steps of the failing run can be selected, because the page has no other events. */
function Steps({ of, choose }: { of: StepData[]; choose?: Props['choose'] }) {
  if (of.length === 0) return <p class="faint">No step that the other run lacks.</p>;
  return (
    <ul>
      {of.map(({ event, timeNanos, text }, index) => (
        <li key={index}>
          <span class="faint">{timeText(timeNanos)}</span>
          {choose ? (
            <button type="button" class="event-link" onClick={() => choose(event)}>
              <bdi>{text}</bdi>
            </button>
          ) : (
            <bdi>{text}</bdi>
          )}
        </li>
      ))}
    </ul>
  );
}
