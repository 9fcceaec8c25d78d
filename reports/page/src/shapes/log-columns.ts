import type { Log } from './history.ts';

/** Only this many entries before the end of a log are searched for the start of its epoch. */
const MAX_SEARCHED = 100_000;

/** Returns the last index of a log, also if only its snapshot has it. */
export function lastIndex({ entries, snapshot }: Log): number {
  return Math.max(entries.length - 1, snapshot);
}

/**
 * Chooses the indexes to draw side by side: where logs end, where their commit indexes are and where
 * their last epochs begin, and then the neighbours of those. A null stands for omitted indexes.
 */
export function logColumns(logs: Log[], most: number): (number | null)[] {
  const end = Math.max(0, ...logs.map(lastIndex));
  const anchors = [
    end,
    ...logs.map(lastIndex),
    ...logs.map(({ commit }) => commit),
    ...logs.map(epochStart).flatMap((start) => (start > 1 ? [start, start - 1] : [])),
  ];
  let chosen: number[] = [];
  for (let distance = 0; distance < most; distance++) {
    for (const index of anchors.flatMap((anchor) => [anchor - distance, anchor + distance])) {
      if (index < 1 || index > end || chosen.includes(index)) continue;
      const more = [...chosen, index].sort((a, b) => a - b);
      if (withGaps(more).length <= most) chosen = more;
    }
  }
  return withGaps(chosen);
}

function epochStart({ entries }: Log): number {
  const last = entries.length - 1;
  let first = last;
  while (first > Math.max(1, last - MAX_SEARCHED) && entries[first - 1] === entries[last]) first--;
  return first;
}

function withGaps(indexes: number[]): (number | null)[] {
  return indexes.flatMap((index, place) =>
    index > (indexes[place - 1] ?? 0) + 1 ? [null, index] : [index],
  );
}
