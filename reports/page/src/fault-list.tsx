import type { FaultData, RunData } from './data.ts';
import { consequences, faultText } from './event-text.ts';
import { clock, duration } from './time.ts';
import type { View } from './view.ts';
import { Words } from './words.tsx';

/** Lists the faults of a run without a violation. A click zooms to a fault. */
export function FaultList({ data, view }: { data: RunData; view: View }) {
  const show = (fault: FaultData) => {
    const margin = Math.max(50_000, (fault.to - fault.from) / 2);
    view.zoom(Math.max(0, fault.from - margin), Math.min(data.end, fault.to + margin));
    if (fault.event > 0) view.choose(fault.event);
  };
  return (
    <ol class="faults">
      {data.faults.map((fault, index) => (
        <li key={index}>
          <button type="button" class="step" onClick={() => show(fault)}>
            <time>{clock(fault.from)}</time>
            <span>
              <Words text={faultText(fault)} nodes={data.nodes} values={[]} />{' '}
              <span class="faint">
                {fault.skipped
                  ? `skipped: ${fault.skipped}`
                  : `for ${duration(fault.to - fault.from)}`}
              </span>
              {consequences(fault).map((effect) => (
                <span key={effect} class="effect">
                  <Words text={effect} nodes={data.nodes} values={[]} />
                </span>
              ))}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
