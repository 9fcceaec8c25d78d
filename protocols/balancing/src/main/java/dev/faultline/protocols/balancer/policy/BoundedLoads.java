package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Placement;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The next server on the ring that has room: with this request, it has at most {@code factor} times
 * its share of the active ones, rounded up. Consistent hashing with bounded loads (Mirrokni and
 * others, arXiv 1608.01350), applied to requests as by Envoy's {@code hash_balance_factor}.
 */
record BoundedLoads(PerList<Placement> rings, double factor) implements Policy {
  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    double bound = boundPerWeight(hosts);
    Placement ring = rings.of(hosts);
    long key = KeyOwner.position(pick);
    int rank = pick.attempt() % hosts.size();
    IntPredicate hasRoom = place -> hosts.get(place).active() < bound * hosts.get(place).weight();
    // Some server always has room. A further attempt takes a full one rather than the same again.
    int roomy = rank == 0 ? 1 : (int) IntStream.range(0, hosts.size()).filter(hasRoom).count();
    return hosts.get(
        rank < roomy
            ? ring.after(rank, key, hasRoom)
            : ring.after(rank - roomy, key, hasRoom.negate()));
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
