import type { FaultData } from '../data.ts';

/** The fault kinds that restart a node's process. */
const ENDS_INCARNATION = ['crash', 'wipe', 'kill', 'stop', 'upgrade'];

/** An interval in which a node was down or paused. */
export interface Downtime {
  node: number;
  from: number;
  to: number;
  /** The event in which it began. */
  event: number;
  /** Whether the node lost its memory; otherwise it only paused. */
  losesMemory: boolean;
}

export function downtimesOf(faults: FaultData[]): Downtime[] {
  return faults
    .filter((fault) => causesDowntime(fault) && !fault.skipped)
    .flatMap(({ kind, nodes, from, to, exits, event }) =>
      nodes.map((node, place) => ({
        node,
        from: exits?.[place] ?? from,
        to,
        event,
        losesMemory: ENDS_INCARNATION.includes(kind),
      })),
    );
}

export function causesDowntime({ kind }: FaultData): boolean {
  return kind === 'pause' || ENDS_INCARNATION.includes(kind);
}
