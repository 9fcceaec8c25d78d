import type { FaultData } from '../data.ts';

/** Kinds after which a node's program starts anew. */
const ENDS_LIFE = ['crash', 'wipe', 'kill', 'stop', 'upgrade'];

/** A stretch in which a node did nothing. */
export interface Strike {
  node: number;
  from: number;
  to: number;
  /** The event in which it began. */
  event: number;
  /** It lost what it had in memory; otherwise it only paused. */
  deadly: boolean;
}

export function strikesOf(faults: FaultData[]): Strike[] {
  return faults
    .filter((fault) => isStrike(fault) && !fault.skipped)
    .flatMap(({ kind, nodes, from, to, exits, event }) =>
      nodes.map((node, place) => ({
        node,
        from: exits?.[place] ?? from,
        to,
        event,
        deadly: ENDS_LIFE.includes(kind),
      })),
    );
}

export function isStrike({ kind }: FaultData): boolean {
  return kind === 'pause' || ENDS_LIFE.includes(kind);
}
