/** Splits a field name into words: "commitIndex" becomes "commit index". */
export function fieldWords(field: string): string {
  return field.replace(
    /([a-z])([A-Z])/g,
    (_, before, capital) => `${before} ${capital.toLowerCase()}`,
  );
}

/** Formats a value: "PRE_COMMITTED" becomes "pre committed", and an empty one a dash. */
export function valueWords(value: string | undefined): string {
  if (value === '') return '–';
  if (value === undefined) return '';
  return /^[A-Z][A-Z_]+$/.test(value) ? value.toLowerCase().replaceAll('_', ' ') : value;
}
