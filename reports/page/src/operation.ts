import type { Bar } from './data.ts';
import type { Run } from './run.ts';
import { after } from './table.ts';

/** Returns the event that ended a bar's operation, or its first event if it never ended. */
export function eventOf({ operations }: Run, bar: Bar): number {
  for (let index = after(operations.from, bar.from) - 1; index >= 0; index--) {
    if (operations.from[index] !== bar.from) break;
    if (operations.client[index] === bar.node) {
      return operations.ends[index] || operations.begins[index];
    }
  }
  return 0;
}

/** Returns an operation's label, with its result unless it succeeded. */
export function barText({ text, result }: Bar): string {
  return result === 'ok' ? text : `${text} → ${result}`;
}
