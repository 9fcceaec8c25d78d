import type { Value } from './node-states.ts';

export const NOT_KEPT = 'not kept';

/** Splits a field name into words: "commitIndex" becomes "commit index". */
export function fieldWords(field: string): string {
  return field.replace(
    /([a-z])([A-Z])/g,
    (_, before, capital) => `${before} ${capital.toLowerCase()}`,
  );
}

/** Formats a value: "PRE_COMMITTED" becomes "pre committed", and an empty one a dash. */
export function valueWords(value: Value | undefined): string {
  if (value === null) return NOT_KEPT;
  if (value === '') return '–';
  if (value === undefined) return '';
  return /^[A-Z][A-Z_]+$/.test(value) ? value.toLowerCase().replaceAll('_', ' ') : value;
}
