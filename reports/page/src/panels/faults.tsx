import type { FaultData } from '../data.ts';
import { consequences, faultText } from '../event-text.ts';
import type { Run } from '../run.ts';
import { Phases } from '../service-levels/phases.tsx';
import { clock } from '../time.ts';

interface Props {
  run: Run;
  /** Selects a fault's first event, and zooms to its time range. */
  show(event: number, from: number, to: number): void;
}

/** Lists the injected faults and the impact of each. */
export function Faults({ run, show }: Props) {
  if (run.data.faults.length === 0) return null;
  // A fault that was scheduled to outlast the run ends with the run.
  const faults = run.data.faults.map((fault) => ({
    ...fault,
    to: Math.min(fault.to, run.data.end),
  }));
  // The first screen has the impact of those.
  const isKeyMoment = (index: number) => run.data.moments?.some(({ fault }) => fault === index);
  const hasPhases = faults.some(({ impact }) => impact?.phases.length);
  const omitsPhases = faults.some(({ impact }) => impact?.omitsPhases);
  return (
    <section aria-labelledby="faults">
      <h2 id="faults">Faults</h2>
      {hasPhases && (
        <p class="faint">
          In each phase, availability counts operations by scheduled time, and throughput by
          completion; p50 and p99 leave out those that waited for an outage to end.
        </p>
      )}
      {omitsPhases && <p class="faint">Phases are shown for the worst faults only.</p>}
      <ul class={hasPhases ? 'fault-list with-phases' : 'fault-list'}>
        {faults.map((fault, index) => (
          <li key={index} class={fault.skipped === '' ? '' : 'faint'}>
            <span class="time">{`${clock(fault.from)} – ${clock(fault.to)} s`}</span>
            <div>
              <button
                type="button"
                class="event-link"
                onClick={() => show(eventOf(run, fault), fault.from, fault.to)}
              >
                <bdi>{faultText(fault)}</bdi>
              </button>
              {fault.skipped !== '' && (
                <p>
                  {'did nothing: '}
                  <bdi>{fault.skipped}</bdi>
                </p>
              )}
              {(isKeyMoment(index) ? [] : consequences(fault)).map((effect) => (
                <p key={effect}>
                  <bdi>{effect}</bdi>
                </p>
              ))}
            </div>
            <Phases tables={fault.impact?.phases ?? []} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Returns the event in which a fault began, or the last event before it. */
function eventOf(run: Run, { event, from }: FaultData): number {
  return event || run.steps.event[Math.max(0, run.rowAt(from))];
}
