package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Placement;
import dev.faultline.values.Hash;
import java.util.List;

/** Picks the server that a key hashes to, whatever its load; retries take the next servers. */
record KeyHashPolicy(PerList<Placement> placements) implements Policy {
  private static final long SALT = Hash.of("placement");

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    return hosts.get(
        placements.of(hosts).after(pick.attempt() % hosts.size(), position(pick), place -> true));
  }

  /** Rehashes the request's key, because the plain hash may also have selected the host list. */
  static long position(Pick pick) {
    return Hash.combine(SALT, pick.key());
  }
}
