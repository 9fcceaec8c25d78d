import type { Run } from '../run.ts';
import type { Choose } from './links.tsx';

/** Buttons for the previous, next and causing event, each with its keyboard shortcut. */
export function Steps({ run, event, choose }: { run: Run; event: number; choose: Choose }) {
  const row = run.rowUntil(event);
  const cause = run.row(event) < 0 ? -1 : run.causeRow(row);
  const step = (name: string, key: string, title: string, to: number) => (
    <button
      type="button"
      title={`${title}: key ${key}`}
      aria-keyshortcuts={key}
      disabled={to < 0 || to >= run.steps.rows}
      onClick={() => choose(run.steps.event[to])}
    >
      {name} <kbd>{key}</kbd>
    </button>
  );
  return (
    <nav class="event-steps" aria-label="Steps through the events">
      {step('‹ Previous', 'k', 'The event before this one', row - 1)}
      {step('Next ›', 'j', 'The event after this one', row + 1)}
      {step('Its cause', 'c', 'The event that caused this one', cause)}
    </nav>
  );
}
