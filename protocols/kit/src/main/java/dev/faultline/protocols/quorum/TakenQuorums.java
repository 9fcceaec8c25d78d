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
 * Whom servers took for quorums, rightly or not. By this, invariants judge whether each quorum of
 * one phase has an acceptor in common with each of the other ("Flexible Paxos", section 4).
 *
 * @param <P> what quorums decide on: a key, a slot
 * @param <A> acceptors
 */
public final class TakenQuorums<P, A> {
  private final Map<P, List<Taken<A>>> byPlace = new HashMap<>();

  private record Taken<A>(Phase phase, Set<A> acceptors, Sighting seen) {}

  /**
   * A server took some acceptors for a quorum.
   *
   * @return when another was taken for a quorum of the other phase that has nobody in common with
   *     this one; null when there is none
   */
  public @Nullable Sighting add(P place, Phase phase, Set<A> acceptors, Sighting seen) {
    List<Taken<A>> before = byPlace.computeIfAbsent(place, absent -> new ArrayList<>(2));
    Sighting apart = null;
    for (Taken<A> other : before) {
      if (other.phase() != phase && Collections.disjoint(other.acceptors(), acceptors)) {
        apart = other.seen();
      }
    }
    // Servers take the same few quorums again and again.
    before.removeIf(other -> other.phase() == phase && other.acceptors().equals(acceptors));
    before.add(new Taken<>(phase, Set.copyOf(acceptors), seen));
    return apart;
  }
}
