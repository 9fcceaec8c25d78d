package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Placement;
import dev.faultline.values.Hash;
import java.util.List;

/** Picks the key's owner regardless of load, and the key's next choice for each further attempt. */
record KeyAffinity(PerList<Placement> placements) implements Policy {
  private static final long SALT = Hash.of("placement");

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    return hosts.get(
        placements.of(hosts).after(pick.attempt() % hosts.size(), position(pick), place -> true));
  }

  /**
   * Returns the hash by which the request's key is mapped to a host. The key is rehashed because it
   * may also have selected the host list, and the keys of a list must spread over all its hosts.
   */
  static long position(Pick pick) {
    return Hash.combine(SALT, pick.key());
  }
}
