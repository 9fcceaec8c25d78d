import type { RunData } from './data.ts';

/** Compares the verdict with the scenario's expectation; empty if it only expects a pass. */
export function expectation({ expected, verdict }: RunData): string {
  if (expected === '') return '';
  if (expected !== 'as expected') return 'the scenario expects a different result';
  return `the scenario expects this ${verdict === 'violation' ? 'violation' : 'result'}`;
}
