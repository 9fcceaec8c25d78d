import type { RunData } from './data.ts';

export function hasError({ diagnostics = [] }: RunData): boolean {
  return diagnostics.some(({ severity }) => severity === 'error');
}

/** Compares the verdict with the scenario's expectation; empty if it only expects a pass. */
export function expectation(run: RunData): string {
  const { expected, verdict } = run;
  if (hasError(run)) return 'a diagnostic is an error';
  if (expected === '') return '';
  if (expected !== 'as expected') return 'the scenario expects a different result';
  return `the scenario expects this ${verdict === 'violation' ? 'violation' : 'result'}`;
}
