package dev.faultline.protocols.quorum;

import dev.faultline.check.Sighting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the acceptor sets that servers treated as quorums. Invariants use it to check that
 * quorums of different phases intersect ("Flexible Paxos", section 4).
 *
 * @param <P> what a quorum decides on, such as a key or a log slot
 * @param <A> the type that identifies an acceptor
 */
public final class ObservedQuorums<P, A> {
  private final Map<P, List<Taken<A>>> bySubject = new HashMap<>();

  private record Taken<A>(Phase phase, Set<A> acceptors, Sighting seen) {}

  /**
   * Records that a server treated these acceptors as a quorum.
   *
   * @return an earlier quorum of the other phase that does not intersect them, or null
   */
  public @Nullable Sighting add(P subject, Phase phase, Set<A> acceptors, Sighting seen) {
    List<Taken<A>> before = bySubject.computeIfAbsent(subject, absent -> new ArrayList<>(2));
    Sighting disjoint = null;
    for (Taken<A> other : before) {
      if (other.phase() != phase && Collections.disjoint(other.acceptors(), acceptors)) {
        disjoint = other.seen();
      }
    }
    // Servers reuse the same few quorums, so duplicates are removed.
    before.removeIf(other -> other.phase() == phase && other.acceptors().equals(acceptors));
    before.add(new Taken<>(phase, Set.copyOf(acceptors), seen));
    return disjoint;
  }
}
