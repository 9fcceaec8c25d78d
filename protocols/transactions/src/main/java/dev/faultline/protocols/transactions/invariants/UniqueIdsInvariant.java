package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A server that has lost its disk continues with greater ids. The other invariants identify a
 * transaction by its id, so without this one they would take a new transaction for an old one.
 *
 * <p>After a mere crash an id may be assigned again, if its first use was neither durable nor sent.
 */
public final class UniqueIdsInvariant extends NamedInvariant {
  // Never iterated.
  private final Map<NodeId, Sighting> latest = new HashMap<>();
  private final Map<NodeId, Sighting> wipes = new HashMap<>();

  public UniqueIdsInvariant(String protocol) {
    super(
        protocol + "/unique-ids",
        "Ids are counted in the log. A server that loses it assigns them again, and the others"
            + " take new requests for ones that have ended.",
        List.of(Attempted.class, Wiped.class));
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!(fact instanceof Attempted attempt)) {
      wipes.put(node, verdicts.sighting());
      return;
    }
    Sighting before = latest.put(node, verdicts.sighting());
    Sighting wipe = wipes.remove(node);
    if (before != null && wipe != null) {
      Txid last = ((Attempted) before.fact()).id();
      if (attempt.id().compareTo(last) <= 0) {
        verdicts.violated(
            List.of(before, wipe, verdicts.sighting()),
            "%s lost its log, and its ids went back: it began %s after %s",
            node,
            attempt.id(),
            last);
      }
    }
  }
}
