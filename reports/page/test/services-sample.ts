import { deflateSync } from 'node:zlib';
import type { CallGraphData, EdgeData, SpanData, TraceData } from '../src/services/data.ts';

export function edge(from: string, to: string, failed = [0, 0, 0]): EdgeData {
  const totals = { calls: 350, failed: failed[0] + failed[1] + failed[2], attempts: 450 };
  return { from, to, calls: [100, 200, 50], failed, attempts: [100, 300, 50], totals };
}

function span(
  parent: number,
  name: string,
  from: number,
  to: number,
  more: Partial<SpanData> = {},
): SpanData {
  return {
    parent,
    kind: 'server',
    service: 'api',
    node: 'api-1',
    name,
    from,
    to,
    error: '',
    critical: [],
    ...more,
  };
}

export const TRACES: TraceData[] = [
  { start: 100_000, dropped: 0, spans: [span(-1, 'fast', 0, 2_000)] },
  { start: 200_000, dropped: 3, spans: [span(-1, 'slow', 0, 9_000)] },
  {
    start: 1_500_000,
    dropped: 0,
    spans: [
      span(-1, '<b>order</b>', 0, 10_000, {
        error: 'timeout',
        critical: [
          [0, 2_000],
          [8_000, 10_000],
        ],
      }),
      span(0, 'get', 1_000, 3_000),
      span(0, 'query', 2_000, 8_000, { critical: [[2_000, 8_000]] }),
      span(1, 'lookup', 2_500, 2_800),
    ],
  },
];

/** Three windows of a second each, of which a run of 2.5 s fills the last only half. */
export function sampleGraph(change: Partial<CallGraphData> = {}): CallGraphData {
  return {
    window: 1_000_000,
    services: [
      {
        name: 'api',
        replicas: [
          [0, 3, 3],
          [1_200_000, 1, 3],
          [2_000_000, 3, 3],
        ],
      },
      { name: 'cache', replicas: [[0, 1, 1]] },
      { name: 'db', replicas: [[0, 2, 2]] },
    ],
    edges: [
      edge('ingress', 'api', [0, 50, 1]),
      edge('api', 'cache', [90, 0, 0]),
      edge('api', 'db'),
      edge('cache', 'db'),
    ],
    alerts: [{ name: 'HighErrorRatio', pages: true, from: 2_000_000, to: 2_500_000 }],
    traces: deflateSync(JSON.stringify({ traces: TRACES, omitted: 0 })).toString('base64'),
    ...change,
  };
}
