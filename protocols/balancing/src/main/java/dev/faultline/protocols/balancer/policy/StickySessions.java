package dev.faultline.protocols.balancer.policy;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Sticky sessions, one per key. A new session gets a weighted random server. It moves only when a
 * request finds that server ineligible, and it does not move back.
 */
final class StickySessions implements Policy {
  private final int maxSessions;
  private final Policy firstChoice = new WeightedRandom();
  private final PerList<BitSet> offered = new PerList<>(PerList::indexes);
  private final SequencedMap<Long, Host> byLastUse = new LinkedHashMap<>();

  StickySessions(int maxSessions) {
    this.maxSessions = maxSessions;
  }

  @Override
  public Host pick(Pick pick) {
    Host assigned = byLastUse.get(pick.key());

    if (assigned == null || !offered.of(pick.hosts()).get(assigned.index())) {
      return remember(pick.key(), firstChoice.pick(pick));
    }
    remember(pick.key(), assigned);
    return pick.attempt() == 0 ? assigned : retryHost(assigned, pick);
  }

  private Host remember(long session, Host assigned) {
    byLastUse.putLast(session, assigned);
    if (byLastUse.size() > maxSessions) {
      byLastUse.pollFirstEntry();
    }
    return assigned;
  }

  /** Picks a retry host that varies by session, to spread a server's retries over the others. */
  private static Host retryHost(Host assigned, Pick pick) {
    List<Host> hosts = pick.hosts();
    int others = Math.max(1, hosts.size() - 1);
    int distance = 1 + Math.floorMod(KeyHashPolicy.position(pick) + pick.attempt(), others);
    return hosts.get((hosts.indexOf(assigned) + distance) % hosts.size());
  }
}
