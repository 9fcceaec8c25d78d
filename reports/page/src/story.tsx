import type { RunData } from './data.ts';
import { Diagnostics } from './diagnostics.tsx';
import { FaultList } from './fault-list.tsx';
import { MeasuredRows } from './measurements/rows.tsx';
import { MeasuredValues } from './measurements/values.tsx';
import { Stacks } from './node-logs/stacks.tsx';
import { sentence } from './panels/words.ts';
import { Rows } from './service-levels/rows.tsx';
import { clock, unbroken } from './time.ts';
import type { View } from './view.ts';
import { Words } from './words.tsx';

/** The story's text, in numbered steps. */
export function StoryText({ data, view }: { data: RunData; view: View }) {
  const { story, nodes } = data;
  const highlighted = (text: string) => <Words text={text} nodes={nodes} values={story.values} />;
  // The anomalies beside the story have the details.
  const headline = data.anomalies
    ? `The history violates the model “${data.anomalies.model}”`
    : data.headline;
  const highlights = (data.summary?.highlights ?? []).map(({ name, text }) => ({
    name: sentence(name),
    items: [text],
    isList: true,
  }));
  return (
    <section class="story" aria-label="What happened">
      <h1 class={headline.length > 90 ? 'long' : ''}>{highlighted(unbroken(headline))}</h1>
      {data.opening === 'faults' ? (
        <>
          <Rows of={[...(data.serviceLevels?.summary ?? []), ...highlights]} />
          <Diagnostics run={data} />
          {data.measurements && <MeasuredRows of={data.measurements} />}
          {data.measurements && <MeasuredValues of={data.measurements} />}
          <FaultList data={data} view={view} />
        </>
      ) : (
        <Steps data={data} view={view} />
      )}
      {data.reason && (
        <p class="reason">
          <b>Why it matters.</b> {highlighted(data.reason)}
        </p>
      )}
      {(data.opening === 'load' || data.opening === 'outage') && <Rows of={highlights} />}
      {data.opening !== 'faults' && <Diagnostics run={data} />}
      {data.stack &&
        (data.nodeLogs ? <Stacks text={data.stack} /> : <pre class="stack">{data.stack}</pre>)}
      {data.notes.map((note) => (
        <p key={note} class="note">
          {note}
        </p>
      ))}
      {data.measurements && data.opening !== 'faults' && <MeasuredRows of={data.measurements} />}
      {data.measurements && data.opening !== 'faults' && <MeasuredValues of={data.measurements} />}
    </section>
  );
}

function Steps({ data, view }: { data: RunData; view: View }) {
  const { story, nodes } = data;
  return (
    <ol>
      {story.steps.map((step, index) => (
        <li key={index}>
          <button
            type="button"
            class={step.culprit ? 'step culprit' : 'step'}
            aria-current={step.events.includes(view.event) ? 'step' : undefined}
            onClick={() => view.choose(step.events[0] ?? view.event)}
          >
            <span class="number">{index + 1}</span>
            <span>
              <time class="faint">{`${clock(step.time)}\u00a0s `}</time>
              <Words text={step.text} nodes={nodes} values={story.values} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
