/** Maps between times and positions on the time axis. */
export interface Scale {
  at(time: number): number;
  /** Returns the time at a position. */
  time(place: number): number;
}

/** A layout constraint: the minimum distance in pixels between two times. */
export interface MinDistance {
  from: number;
  to: number;
  pixels: number;
}

/**
 * Builds a scale that compresses idle periods: distances grow with the square root of the elapsed
 * time, subject to the minimum distances. Returns null if those do not fit.
 *
 * @param moments the times of events, ascending and distinct
 * @param halves half the width of what is drawn at each time
 */
export function compressTime(
  moments: number[],
  distances: MinDistance[],
  halves: Map<number, number>,
  start: number,
  end: number,
): Scale | null {
  const place = new Map(moments.map((moment, index) => [moment, index]));
  const before: { index: number; pixels: number }[][] = moments.map(() => []);
  for (const { from, to, pixels } of distances) {
    const [first, second] = [place.get(from), place.get(to)];
    if (first !== undefined && second !== undefined && first < second) {
      before[second].push({ index: first, pixels });
    }
  }
  const half = moments.map((moment) => halves.get(moment) ?? 0);
  const places = (stretch: number) => {
    const result: number[] = [];
    for (const [index, moment] of moments.entries()) {
      let at = start + half[index];
      if (index > 0) {
        at = Math.max(at, result[index - 1] + stretch * Math.sqrt(moment - moments[index - 1]));
      }
      for (const room of before[index]) at = Math.max(at, result[room.index] + room.pixels);
      result.push(at);
    }
    return result;
  };
  const fits = (stretch: number) => places(stretch).every((at, index) => at + half[index] <= end);
  if (moments.length < 2) return scale(moments, [(start + end) / 2]);
  if (!fits(0)) return null;
  let [low, high] = [0, (end - start) / Math.sqrt(moments[moments.length - 1] - moments[0])];
  for (let round = 0; round < 40; round++) {
    const middle = (low + high) / 2;
    if (fits(middle)) {
      low = middle;
    } else {
      high = middle;
    }
  }
  return scale(moments, places(low));
}

/** Interpolates linearly between the given times, and clamps outside them. */
function scale(moments: number[], places: number[]): Scale {
  return {
    at: (time) => between(moments, places, time),
    time: (place) => between(places, moments, place),
  };
}

function between(from: number[], to: number[], value: number): number {
  const last = from.length - 1;
  if (last < 0) return 0;
  if (value <= from[0]) return to[0];
  if (value >= from[last]) return to[last];
  let [low, high] = [0, last];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (from[middle] <= value) {
      low = middle;
    } else {
      high = middle;
    }
  }
  const share = (value - from[low]) / (from[high] - from[low] || 1);
  return to[low] + share * (to[high] - to[low]);
}
