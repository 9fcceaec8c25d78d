import { useMemo } from 'preact/hooks';
import type { Run } from '../run.ts';
import { Find, type Search } from './links.tsx';
import {
  add,
  factsOf,
  LOST_KIND,
  lostTypesOf,
  NO_FILTER,
  typeKey,
  typeOf,
  typesOf,
} from './search.ts';
import { count, counted, whyLost } from './words.ts';

/** Counts facts and messages by type, which shows what the run did not cover. */
export function Coverage({ run, search }: { run: Run; search: Search }) {
  const facts = useMemo(() => new Map(factsOf(run).map(({ label, key }) => [label, key])), [run]);
  const messages = useMemo(() => messagesOf(run), [run]);
  const { names, coverage } = run.data;
  const seen = coverage.reduce((sum, [, times]) => sum + times, 0);
  const kept = run.details.facts.event.length;
  const reasons = [...new Set(messages.flatMap(({ lost }) => [...lost.keys()]))];
  return (
    <>
      {coverage.length > 0 && (
        <section aria-labelledby="facts">
          <h2 id="facts">Facts seen</h2>
          <table class="counts">
            <tbody>
              {coverage.map(([name, times]) => (
                <tr key={name}>
                  <th scope="row">
                    {facts.has(name) ? (
                      <Find
                        name={name}
                        filter={{ ...NO_FILTER, fact: facts.get(name) ?? -1 }}
                        search={search}
                      />
                    ) : (
                      <bdi>{name}</bdi>
                    )}
                  </th>
                  <td>{count(times)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          {kept < seen && (
            <p class="faint">{`The page keeps the text of ${count(kept)} of them; the links find only those.`}</p>
          )}
        </section>
      )}
      {messages.length > 0 && (
        <section aria-labelledby="messages">
          <h2 id="messages">Messages</h2>
          <table class="counts">
            <thead>
              <tr>
                <td />
                <th scope="col">arrived</th>
                {reasons.map((why) => (
                  <th key={why} scope="col">
                    {`lost: ${whyLost(names[why])}`}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {messages.map(({ type, key, arrived, lost }) => (
                <tr key={type}>
                  <th scope="row">
                    {key < 0 ? (
                      <bdi>{names[type]}</bdi>
                    ) : (
                      <Find
                        name={names[type]}
                        filter={{ ...NO_FILTER, type: key }}
                        search={search}
                      />
                    )}
                  </th>
                  <td>{count(arrived)}</td>
                  {reasons.map((why) => (
                    <td key={why}>{lost.has(why) && count(lost.get(why) ?? 0)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
          {run.steps.rows < run.data.events && (
            <p class="faint">{`Counted in the ${counted(run.steps.rows, 'event')} of this page.`}</p>
          )}
        </section>
      )}
    </>
  );
}

interface Messages {
  /** An index into `names`. */
  type: number;
  /** The event filter's key for its deliveries, or for its senders if all were lost; else -1. */
  key: number;
  arrived: number;
  /** The number of lost messages by reason, which is an index into `names`. */
  lost: Map<number, number>;
}

/** Counts messages by type: delivered types by frequency, then those that never arrived. */
export function messagesOf(run: Run): Messages[] {
  const lost = new Map<number, Map<number, number>>();
  for (let index = 0; index < run.lost.rows; index++) {
    // Arrivals can be counted only in the events of the page, and losses must match them.
    if (run.steps.rows < run.data.events && run.row(run.lost.event[index]) < 0) continue;
    const type = run.lost.type[index];
    const reasons = lost.get(type) ?? new Map<number, number>();
    lost.set(type, reasons);
    add(reasons, run.lost.why[index]);
  }
  const messages = typesOf(run, 'message').map(({ key, count }) => {
    const type = typeOf(key);
    const gone = lost.get(type) ?? new Map<number, number>();
    lost.delete(type);
    return { type, key, arrived: count, lost: gone };
  });
  const sent = new Set(lostTypesOf(run).map(({ key }) => key));
  for (const [type, gone] of lost) {
    const key = typeKey(LOST_KIND, type);
    messages.push({ type, key: sent.has(key) ? key : -1, arrived: 0, lost: gone });
  }
  return messages;
}
