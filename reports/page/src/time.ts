const SECOND = 1_000_000;

/** Formats a time in seconds, without the unit: "1.794". It is truncated, as in the terminal. */
export function clock(micros: number): string {
  return (Math.floor(micros / 1_000) / 1_000).toFixed(3);
}

/** Formats a duration in the most readable unit. */
export function duration(micros: number): string {
  if (micros < 1_000) return `${Math.round(micros)} µs`;
  if (micros < SECOND) return `${short(micros / 1_000)} ms`;
  return `${short(micros / SECOND)} s`;
}

/** Formats a number with three significant digits. */
export function short(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 }).replaceAll(',', '\u202f');
}

/** Keeps each number of a sentence on one line with its unit. */
export function unbroken(text: string): string {
  return text.replace(/(\d) (?=%|[mµn]?s\b|\d{3}\b)/g, '$1\u00a0');
}
