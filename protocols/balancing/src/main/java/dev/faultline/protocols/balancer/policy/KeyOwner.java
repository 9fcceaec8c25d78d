package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Placement;
import dev.faultline.values.Hash;
import java.util.List;

/**
 * The server that owns the key, whatever its load; for each further attempt, the key's next choice.
 */
record KeyOwner(PerList<Placement> placements) implements Policy {
  private static final long SALT = Hash.of("placement");

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    return hosts.get(
        placements.of(hosts).after(pick.attempt() % hosts.size(), position(pick), place -> true));
  }

  /**
   * The key may have chosen the list too. Hashed anew, the keys of one list cover all its hosts.
   */
  static long position(Pick pick) {
    return Hash.combine(SALT, pick.key());
  }
}
