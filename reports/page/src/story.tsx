import type { MomentData, RunData } from './data.ts';
import { Diagnostics } from './diagnostics.tsx';
import { MeasuredRows } from './measurements/rows.tsx';
import { MeasuredValues } from './measurements/values.tsx';
import { Moments } from './moments/list.tsx';
import { Stacks } from './node-logs/stacks.tsx';
import { sentence } from './panels/words.ts';
import { Rows } from './service-levels/rows.tsx';
import { Steps } from './steps.tsx';
import { unbroken } from './time.ts';
import type { View } from './view.ts';
import { Words } from './words.tsx';

/** The text of the first screen: a violation in numbered steps, or else the run's key moments. */
export function StoryText(props: { data: RunData; moment?: MomentData; view: View }) {
  const { data, moment, view } = props;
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
      {data.opening === 'faults' && data.about && <p class="about">{data.about}</p>}
      <Moments data={data} selected={moment} view={view} />
      {data.opening === 'faults' ? (
        <>
          <Rows of={[...(data.serviceLevels?.summary ?? []), ...highlights]} />
          <Diagnostics run={data} />
          {data.measurements && <MeasuredRows of={data.measurements} />}
          {data.measurements && <MeasuredValues of={data.measurements} />}
        </>
      ) : (
        !moment && <Steps data={data} view={view} />
      )}
      {data.likelihood?.passing && (
        <p class="passes">
          <a href="#passing">The run passes</a> <bdi>{data.likelihood.passing.change}</bdi>.
        </p>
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
      {data.opening !== 'faults' && data.about && (
        <p class="note">{`The scenario: ${data.about}`}</p>
      )}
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
