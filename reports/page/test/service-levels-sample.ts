import type { ServiceLevelData } from '../src/service-levels/data.ts';

/** Has an objective of 100 ms, and shards of which the nth is down in the nth second. */
export function sampleLevels(shards: number): ServiceLevelData {
  return {
    summary: [{ name: 'Latency', items: ['p50 3.1 ms', 'p99 12.7 ms'], isList: false }],
    details: [{ name: 'Losses', items: ['2 failed: <img>', '1 timed out'], isList: true }],
    objective: { latency: 100_000, text: '100 ms' },
    lanes: Array.from({ length: shards }, (_, shard) => ({
      name: `shard ${shard}`,
      outages: [
        { from: shard * 1e6, to: (shard + 1) * 1e6, text: `no write succeeded on shard ${shard}` },
      ],
    })),
    omittedLanes: 0,
  };
}
