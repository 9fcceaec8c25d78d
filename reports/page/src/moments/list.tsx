import './moments.css';
import type { MomentData, RunData } from '../data.ts';
import { consequences } from '../event-text.ts';
import { sentence } from '../panels/words.ts';
import { Steps } from '../steps.tsx';
import { clock, unbroken } from '../time.ts';
import type { View } from '../view.ts';
import { Words } from '../words.tsx';

/**
 * Lists the key moments in time order, with the steps of the selected one.
 *
 * @param selected may be an operation that is no key moment
 */
export function Moments(props: { data: RunData; selected?: MomentData; view: View }) {
  const { data, selected, view } = props;
  const key = data.moments ?? [];
  const all = selected && !key.includes(selected) ? [...key, selected] : [...key];
  if (all.length === 0) return null;
  const faults = key.filter(({ fault }) => fault >= 0).length;
  return (
    <>
      <h2 class="moments-title">
        {key.length > 0 ? 'Key moments' : 'Selected operation'}
        {key.length > 0 && faults < data.faults.length && (
          <span class="faint">{` with ${faults} of ${data.faults.length} faults`}</span>
        )}
      </h2>
      <ul class="moments">
        {all
          .sort((a, b) => a.time - b.time)
          .map((moment) => (
            <li key={moment.option}>
              <button
                type="button"
                class="moment"
                aria-expanded={moment === selected}
                onClick={() => view.tell(moment === selected ? '' : moment.option)}
              >
                <time class="faint">{`${clock(moment.time)}\u00a0s`}</time>
                <span>
                  <span class="kind">{`${sentence(moment.kind)}: `}</span>
                  <Words text={unbroken(moment.title)} nodes={data.nodes} values={[]} />
                  {moment.fault >= 0 && (
                    <span class="effect faint">
                      {unbroken(consequences(data.faults[moment.fault]).join('; '))}
                    </span>
                  )}
                </span>
              </button>
              {moment === selected && <Told data={data} moment={moment} view={view} />}
            </li>
          ))}
      </ul>
    </>
  );
}

function Told({ data, moment, view }: { data: RunData; moment: MomentData; view: View }) {
  const lacksEvents = moment.story.events.length === 0 && moment.note === '';
  const wasOmitted = lacksEvents && data.explain && data.steps.rows < data.events;
  return (
    <div class="told">
      <Steps data={{ ...data, story: moment.story, opening: 'moment' }} view={view} />
      {moment.note && <p class="note">{moment.note}</p>}
      {wasOmitted && (
        <p class="note">
          {`This page does not keep its events. For all its steps: ${data.explain} ${moment.option}`}
        </p>
      )}
    </div>
  );
}
