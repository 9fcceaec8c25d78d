import type { FaultData } from '../data.ts';
import { faultOf } from '../event-text.ts';
import { operationOption } from '../moments/find.ts';
import type { Run } from '../run.ts';
import { duration } from '../time.ts';
import { type Choose, EventLink, Find, LongList, type Search } from './links.tsx';
import { Part } from './part.tsx';
import { fieldsOf, layOut } from './record.ts';
import { NO_FILTER } from './search.ts';
import { States } from './states.tsx';
import { Steps } from './steps.tsx';
import {
  action,
  actor,
  kindOf,
  lostMessage,
  moment,
  nodeName,
  operationText,
  STATUSES,
  whyLost,
} from './words.ts';

interface Props {
  run: Run;
  event: number;
  choose: Choose;
}

interface ChosenProps extends Props {
  search: Search;
  /** Shows the story that an option selects. */
  tell(option: string): void;
}

/** Shows the selected event: what was handled, its cause and its effects. */
export function ChosenEvent({ run, event, choose, search, tell }: ChosenProps) {
  const row = run.row(event);
  return (
    <>
      <Steps run={run} event={event} choose={choose} />
      {row < 0 ? (
        <p class="faint">{`This page does not have event ${event}.`}</p>
      ) : (
        <Contents key={event} {...{ run, row, choose, search, tell }} />
      )}
    </>
  );
}

function Contents({
  run,
  row,
  choose,
  search,
  tell,
}: Omit<ChosenProps, 'event'> & { row: number }) {
  const { steps } = run;
  const event = steps.event[row];
  const content = run.contentOf(event);
  const facts = run.factsOf(event);
  // A fault event belongs to no node.
  const isFault = kindOf(run, row).startsWith('fault');
  return (
    <>
      <h2 class="event-title">
        <b>{actor(run, row)}</b> <bdi>{action(run, row)}</bdi>
      </h2>
      <p class="faint">{`event ${event} · ${moment(steps.time[row])} s`}</p>
      {!run.hasDetails(event) && (
        <p class="faint">The facts, content and delays of this event were not kept.</p>
      )}
      {facts.length > 0 && (
        <ul class="facts">
          {facts.map((index) => (
            <li key={index}>
              <b>{nodeName(run, run.details.facts.node[index])}</b>{' '}
              <bdi>{run.details.facts.words[index]}</bdi>{' '}
              <Find
                name={run.data.names[run.details.facts.type[index]]}
                filter={{ ...NO_FILTER, fact: run.details.facts.type[index] }}
                search={search}
              />
            </li>
          ))}
        </ul>
      )}
      <dl>
        <Cause run={run} row={row} choose={choose} />
        {run.heldOf(event).map((index) => (
          <Part key={index} name="Held back">
            {`${duration(run.details.held.time[index])}: `}
            <bdi>{run.details.held.why[index]}</bdi>
          </Part>
        ))}
        <FaultEffects fault={faultOf(run, row)} />
        <Operations {...{ run, event, choose, tell }} />
        {content !== '' && (
          <Part name={kindOf(run, row) === 'message' ? 'Message' : 'Content'}>
            <Content text={content} />
          </Part>
        )}
        <States run={run} event={event} node={isFault ? -1 : steps.node[row]} />
        <Effects run={run} row={row} choose={choose} />
      </dl>
    </>
  );
}

/** Shows a message or an operation: a record as a table of fields, other text unchanged. */
function Content({ text }: { text: string }) {
  const parts = fieldsOf(text);
  if (parts.length === 0) return <pre>{layOut(text)}</pre>;
  return (
    <table class="state">
      <tbody>
        {parts.map(([name, value], index) => (
          <tr key={index}>
            <th scope="row">{name}</th>
            <td>
              <pre>{layOut(value)}</pre>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cause({ run, row, choose }: { run: Run; row: number; choose: Choose }) {
  const cause = run.causeRow(row);
  if (cause < 0) {
    return run.steps.cause[row] > 0 ? (
      <Part name="Cause">{`event ${run.steps.event[row] - run.steps.cause[row]}, not on this page`}</Part>
    ) : null;
  }
  const message = run.steps.message[row];
  const duplicates = [...run.effectRows(cause)].filter(
    (each) => message > 0 && each !== row && run.steps.message[each] === message,
  );
  return (
    <>
      <Part name="Cause">
        <EventLink run={run} row={cause} choose={choose} />
        <span class="faint whole">
          {`${duration(run.steps.time[row] - run.steps.time[cause])} before`}
        </span>
      </Part>
      {duplicates.length > 0 && (
        <Part name="Twice">
          {duplicates.map((duplicate) => (
            <EventLink key={duplicate} run={run} row={duplicate} choose={choose} />
          ))}
          <span class="faint">The network delivered the same message again.</span>
        </Part>
      )}
    </>
  );
}

function FaultEffects({ fault }: { fault?: FaultData }) {
  if (!fault || fault.effects.length === 0) return null;
  return (
    <Part name="What it did">
      {fault.effects.map((effect) => (
        <p key={effect}>
          <bdi>{effect}</bdi>
        </p>
      ))}
    </Part>
  );
}

/** Shows the client operations that began or ended in this event. */
function Operations({ run, event, choose, tell }: Props & Pick<ChosenProps, 'tell'>) {
  const { operations } = run;
  return (
    <>
      {run.operationsOf(event).map((index) => {
        const { result } = run.wordsOf(index);
        const status = STATUSES[operations.state[index]];
        const began = operations.begins[index] === event;
        const other = run.row(began ? operations.ends[index] : operations.begins[index]);
        return (
          <Part key={index} name="Operation">
            <pre>{operationText(run, index)}</pre>
            <p>
              {`${status} after ${duration(operations.took[index])}`}
              {result !== '' && result !== status && (
                <>
                  {': '}
                  <bdi>{result}</bdi>
                </>
              )}
            </p>
            <button type="button" class="event-link" onClick={() => tell(operationOption(index))}>
              Show its steps
            </button>
            {other >= 0 && (
              <button
                type="button"
                class="event-link"
                onClick={() => choose(run.steps.event[other])}
              >
                <bdi>{began ? 'Where it ended' : 'Where it began'}</bdi>
              </button>
            )}
          </Part>
        );
      })}
    </>
  );
}

/** Lists the events that this one caused, and the messages it sent that were lost. */
function Effects({ run, row, choose }: { run: Run; row: number; choose: Choose }) {
  const { lost, steps } = run;
  const time = steps.time[row];
  const caused = [...run.effectRows(row)].map((effect) => () => (
    <>
      <EventLink run={run} row={effect} choose={choose} />
      <span class="faint whole">{`after ${duration(steps.time[effect] - time)}`}</span>
    </>
  ));
  const gone = run.lostOf(steps.event[row]).map((index) => () => (
    <span class="lost">
      <bdi>{lostMessage(run, index)}</bdi>
      <span class="faint">{whyLost(run.data.names[lost.why[index]])}</span>
    </span>
  ));
  const mayLackSome = run.omittedTimes().some(({ to }) => to > time);
  if (caused.length + gone.length === 0 && !mayLackSome) return null;
  return (
    <Part name="Effects">
      <LongList name="Effects" items={[...gone, ...caused]} />
      {mayLackSome && <p class="faint">Effects among the omitted events are not listed.</p>}
    </Part>
  );
}
