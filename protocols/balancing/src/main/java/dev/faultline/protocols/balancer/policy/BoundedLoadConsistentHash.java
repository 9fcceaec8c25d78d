package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Placement;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Consistent hashing with bounded loads (Mirrokni and others, arXiv 1608.01350), as in Envoy's
 * {@code hash_balance_factor}. Picks the next server on the ring that, with this request, has at
 * most {@code factor} times its share of the active requests, rounded up.
 */
record BoundedLoadConsistentHash(PerList<Placement> rings, double factor) implements Policy {
  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    double bound = boundPerWeight(hosts);
    Placement ring = rings.of(hosts);
    long key = KeyHashPolicy.position(pick);
    int rank = pick.attempt() % hosts.size();
    IntPredicate hasRoom = index -> hosts.get(index).active() < bound * hosts.get(index).weight();
    // Some server always has room. A retry prefers a full server to the same server again.
    int withRoom = rank == 0 ? 1 : (int) IntStream.range(0, hosts.size()).filter(hasRoom).count();
    return hosts.get(
        rank < withRoom
            ? ring.after(rank, key, hasRoom)
            : ring.after(rank - withRoom, key, hasRoom.negate()));
  }

  private double boundPerWeight(List<Host> hosts) {
    long active = 1;
    long weight = 0;
    for (Host host : hosts) {
      active += host.active();
      weight += host.weight();
    }
    return factor * active / weight;
  }
}
