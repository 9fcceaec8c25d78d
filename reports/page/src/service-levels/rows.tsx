import './service-levels.css';
import { Fragment } from 'preact';
import { unbroken } from '../time.ts';
import type { RowData, ServiceLevelData } from './data.ts';

/** Named rows of figures or sentences. */
export function Rows({ of: rows }: { of: RowData[] }) {
  if (rows.length === 0) return null;
  return (
    <dl class="figures levels">
      {rows.map(({ name, items, isList }, row) => (
        <Fragment key={row}>
          <dt>{name}</dt>
          <dd>
            {items.map((item, index) =>
              isList ? (
                <div key={index}>{unbroken(item)}</div>
              ) : (
                <Fragment key={index}>
                  <span>{index < items.length - 1 ? `${item} ·` : item}</span>{' '}
                </Fragment>
              ),
            )}
          </dd>
        </Fragment>
      ))}
    </dl>
  );
}

/**
 * The section with the latency objective, the outages and the reasons for losses.
 *
 * @param hasSummary whether the first screen has the main figures
 */
export function Availability(props: { levels: ServiceLevelData; hasSummary: boolean }) {
  const { levels, hasSummary } = props;
  const others = levels.summary.filter(
    ({ name }) => !levels.details.some((row) => row.name === name),
  );
  return (
    <section aria-labelledby="availability">
      <h2 id="availability">Availability</h2>
      <Rows of={hasSummary ? levels.details : [...others, ...levels.details]} />
    </section>
  );
}
