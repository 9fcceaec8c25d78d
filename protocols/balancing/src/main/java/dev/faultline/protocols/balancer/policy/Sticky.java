package dev.faultline.protocols.balancer.policy;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * A table of sessions, one for each key. A new session gets any server, as likely as its weight
 * says. It stays until a request finds that server not offered, and does not move back.
 */
final class Sticky implements Policy {
  private final int mostSessions;
  private final Policy firstChoice = new WeightedRandom();
  private final PerList<BitSet> offered = new PerList<>(PerList::indexes);
  private final SequencedMap<Long, Host> byLastUse = new LinkedHashMap<>();

  Sticky(int mostSessions) {
    this.mostSessions = mostSessions;
  }

  @Override
  public Host pick(Pick pick) {
    Host home = byLastUse.get(pick.key());

    if (home == null || !offered.of(pick.hosts()).get(home.index())) {
      return remember(pick.key(), firstChoice.pick(pick));
    }
    remember(pick.key(), home);
    return pick.attempt() == 0 ? home : another(home, pick);
  }

  private Host remember(long session, Host home) {
    byLastUse.putLast(session, home);
    if (byLastUse.size() > mostSessions) {
      byLastUse.pollFirstEntry();
    }
    return home;
  }

  /** Sessions begin at different servers, so that no one server gets all retries of another. */
  private static Host another(Host home, Pick pick) {
    List<Host> hosts = pick.hosts();
    int distance =
        1 + Math.floorMod(KeyOwner.position(pick) + pick.attempt(), Math.max(1, hosts.size() - 1));
    return hosts.get((hosts.indexOf(home) + distance) % hosts.size());
  }
}
