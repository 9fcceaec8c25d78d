import type { SpanData, TraceData } from './data.ts';

export type Selection = 'failed' | 'slowest' | 'all';

/** Returns the failed traces, the successful ones from the slowest, or all in order of time. */
export function selected(traces: TraceData[], selection: Selection): TraceData[] {
  if (selection === 'all') return traces;
  if (selection === 'failed') return traces.filter(({ spans }) => spans[0].error !== '');
  return traces
    .filter(({ spans }) => spans[0].error === '')
    .sort((a, b) => b.spans[0].to - a.spans[0].to);
}

/** Orders the spans depth first, so that each is followed by its descendants. */
export function tree({ spans }: TraceData): { span: SpanData; depth: number }[] {
  const children: number[][] = spans.map(() => []);
  const roots: number[] = [];
  for (const [index, { parent }] of spans.entries()) (children[parent] ?? roots).push(index);
  const below = (index: number, depth: number): ReturnType<typeof tree> => [
    { span: spans[index], depth },
    ...children[index].flatMap((child) => below(child, depth + 1)),
  ];
  return roots.flatMap((root) => below(root, 0));
}

/** Returns the time for which a span itself is on the critical path. */
export function criticalTime({ critical }: SpanData): number {
  return critical.reduce((sum, [from, to]) => sum + to - from, 0);
}
