/** Separates overlapping spans by putting each on the first track that is free. */
export function tracksOf<T extends { from: number; to: number }>(spans: T[]): T[][] {
  const tracks: T[][] = [];
  for (const span of [...spans].sort((one, other) => one.from - other.from || one.to - other.to)) {
    const free = tracks.find((track) => track[track.length - 1].to <= span.from);
    if (free) {
      free.push(span);
    } else {
      tracks.push([span]);
    }
  }
  return tracks;
}
