import { Fragment } from 'preact';
import { sentence } from '../panels/words.ts';
import type { MeasurementsData } from './data.ts';

/** The rows that a system words itself: its figures, and then those that consist of sentences. */
export function MeasuredRows({ of }: { of: MeasurementsData }) {
  const rows = of.rows
    .filter(({ items }) => items.length > 0)
    .sort((one, other) => Number(one.hasSentences) - Number(other.hasSentences));
  return rows.length === 0 ? null : (
    <dl class="figures measured-rows">
      {rows.map(({ name, items, hasSentences }, index) => (
        <Fragment key={index}>
          <dt>{sentence(name)}</dt>
          {hasSentences ? (
            items.map((sentence) => (
              <dd key={sentence} class="remark">
                {sentence}
              </dd>
            ))
          ) : (
            <dd>{items.join(' · ')}</dd>
          )}
        </Fragment>
      ))}
    </dl>
  );
}
