import { KINDS, type MomentData } from '../data.ts';
import { nodeName, operationText, STATUSES } from '../panels/words.ts';
import type { Run } from '../run.ts';
import { duration } from '../time.ts';

/** A longer chain is shown from its end. */
const MAX_EVENTS = 30;

/**
 * Tells an operation for which the page has no story: its first request, and the chain of causes
 * that led to its end. The page keeps those for all its events.
 */
export function chainOfOperation(run: Run, index: number, option: string): MomentData | undefined {
  const { operations, steps, data } = run;
  if (index >= operations.rows) return undefined;
  const [client, from] = [operations.client[index], operations.from[index]];
  const to = from + operations.took[index];
  const rows = rowsOf(run, index);
  const status = STATUSES[operations.state[index]];
  const told = rows.filter((row) => KINDS[steps.kind[row]] !== 'sync');
  const lanes = [...new Set(rows.map((row) => steps.node[row]))];
  const kept = rows.length === 0 ? 'does not keep its events' : 'keeps only its chain of causes';
  const command = data.explain ? ` For all its steps: ${data.explain} ${option}` : '';
  return {
    kind: 'operation',
    title: `${nodeName(run, client)}, ${operationText(run, index)}: ${status} after ${duration(to - from + operations.waited[index])}`,
    time: from,
    option,
    fault: -1,
    note:
      operations.begins[index] === 0 && rows.length === 0 && operations.took[index] === 0
        ? 'It never started.'
        : `This page ${kept}.${command}`,
    story: {
      ...{ subject: '', values: [], marks: [], contradiction: '', gaps: [], bars: [] },
      steps: told.map((row) => ({
        text: sentence(run, row),
        events: [steps.event[row]],
        time: steps.time[row],
        culprit: false,
      })),
      events: rows.map((row) => steps.event[row]),
      lanes: lanes.sort((a, b) => Number(b === client) - Number(a === client) || a - b),
      faults: [...data.faults.keys()].filter(
        (fault) => data.faults[fault].from <= to && data.faults[fault].to >= from,
      ),
    },
  };
}

function rowsOf(run: Run, index: number): number[] {
  const first = run.row(run.operations.begins[index]);
  if (first < 0) return [];
  const requests = [...run.effectRows(first)].filter(
    (row) => KINDS[run.steps.kind[row]] === 'message',
  );
  const rows = new Set([first, ...requests]);
  let row = run.row(run.operations.ends[index]);
  for (; row > first && rows.size < MAX_EVENTS; row = run.causeRow(row)) {
    if (!KINDS[run.steps.kind[row]].startsWith('fault')) rows.add(row);
  }
  return [...rows].sort((a, b) => a - b);
}

function sentence(run: Run, row: number): string {
  const { steps, data } = run;
  const [kind, type, cause] = [
    KINDS[steps.kind[row]],
    data.names[steps.type[row]],
    run.causeRow(row),
  ];
  const sender = cause < 0 ? '' : ` from ${nodeName(run, steps.node[cause])}`;
  const actions: Partial<Record<typeof kind, string>> = {
    message: `gets ${type}${sender}`,
    timer: `runs the timer '${type}'`,
    operation: `begins ${type}`,
    start: 'starts',
  };
  const lost = run.lostOf(steps.event[row]).length;
  return `${nodeName(run, steps.node[row])} ${actions[kind] ?? kind}${lost > 0 ? `; ${lost} of its messages ${lost > 1 ? 'are' : 'is'}  lost` : ''}`;
}
