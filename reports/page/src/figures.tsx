import type { FiguresData } from './data.ts';
import { duration } from './time.ts';

/** How clients fared, in a few lines. */
export function Figures({ of: figures }: { of: FiguresData }) {
  const { due, succeeded, outages, longestOutage, mean = 0, warmUp = 0 } = figures;
  if (due === 0) return null;
  const count = (number: number) => number.toLocaleString('en');
  const share = Math.floor((10_000 * succeeded) / due) / 100;
  return (
    <dl class="figures">
      <dt>Operations</dt>
      <dd>
        {count(due)}, {share} % succeeded{warmUp > 0 && `, after a warm-up of ${duration(warmUp)}`}
      </dd>
      {succeeded > 0 && (
        <>
          <dt>Latency</dt>
          <dd>
            {mean > 0 && `${duration(mean)} on average, `}half within {duration(figures.median)}, 99
            % within {duration(figures.p99)}, all within {duration(figures.slowest)}
          </dd>
        </>
      )}
      <dt>Outages</dt>
      <dd>{outages === 0 ? 'none' : `${outages}, the longest ${duration(longestOutage)}`}</dd>
      <dt>Messages</dt>
      <dd>{count(figures.messages)}</dd>
    </dl>
  );
}
