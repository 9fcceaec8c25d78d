const SECOND = 1_000_000;

/** A moment of the run as seconds, without the unit: "1.794". */
export function clock(micros: number): string {
  return (micros / SECOND).toFixed(3);
}

/** How long something took, in the unit that reads best. */
export function duration(micros: number): string {
  if (micros < 1_000) return `${Math.round(micros)} µs`;
  if (micros < SECOND) return `${short(micros / 1_000)} ms`;
  return `${short(micros / SECOND)} s`;
}

/** A number in three digits. */
export function short(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 });
}
