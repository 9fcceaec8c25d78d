import { Fragment } from 'preact';
import type { LogData } from './data.ts';

/** The figures of a partitioned log, and what its settings promise. */
export function LogAnswers({ log }: { log: LogData }) {
  return (
    <dl class="figures log-answers">
      {log.answers.map(({ name, items }, index) => (
        <Fragment key={index}>
          <dt>{name[0].toUpperCase() + name.slice(1)}</dt>
          <dd>{items.join(' · ')}</dd>
        </Fragment>
      ))}
      {log.promises.length > 0 && <dt>Promises</dt>}
      {log.promises.map((promise) => (
        <dd key={promise} class="promise">
          {promise}
        </dd>
      ))}
    </dl>
  );
}
