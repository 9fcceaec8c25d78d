/** Moves positions apart to a minimum distance, as little as possible and within the range. */
export function spread(places: number[], apart: number, [start, end]: [number, number]): number[] {
  const order = places.map((_, index) => index).sort((a, b) => places[a] - places[b] || a - b);
  // Positions that collide form a cluster, centred on the mean of their preferred positions.
  const clusters: { sum: number; count: number }[] = [];
  order.forEach((index, rank) => {
    let cluster = { sum: places[index] - rank * apart, count: 1 };
    for (let before = clusters.pop(); before; before = clusters.pop()) {
      if (before.sum / before.count < cluster.sum / cluster.count) {
        clusters.push(before);
        break;
      }
      cluster = { sum: before.sum + cluster.sum, count: before.count + cluster.count };
    }
    clusters.push(cluster);
  });
  const last = end - (places.length - 1) * apart;
  const firsts = clusters.flatMap(({ sum, count }) =>
    Array.from({ length: count }, () => Math.max(start, Math.min(last, sum / count))),
  );
  const moved: number[] = [];
  order.forEach((index, rank) => {
    moved[index] = firsts[rank] + rank * apart;
  });
  return moved;
}
