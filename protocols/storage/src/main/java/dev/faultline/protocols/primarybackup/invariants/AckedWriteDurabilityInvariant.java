package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * Checks that a promotion loses no acknowledged write. A weaker form checks only the writes that
 * were on a server that the new primary consulted.
 */
final class AckedWriteDurabilityInvariant extends NamedInvariant {
  private final BiPredicate<Acknowledged, Promoted> mayBeLost;
  private final LostWriteDetector<Sighting> lostWrites = new LostWriteDetector<>();
  private final Map<Promoted, Sighting> promotions = new HashMap<>();

  private AckedWriteDurabilityInvariant(
      String name, String reason, BiPredicate<Acknowledged, Promoted> mayBeLost) {
    super(
        ReplicationFactSummarizer.GROUP, name, reason, List.of(Promoted.class, Acknowledged.class));
    this.mayBeLost = mayBeLost;
  }

  static AckedWriteDurabilityInvariant always() {
    return new AckedWriteDurabilityInvariant(
        "nothing-lost",
        "Clients wait for the backups so that no failover can lose a write that was acknowledged.",
        (write, promoted) -> false);
  }

  /** Returns the weaker form. In a failback, the old primary counts as a consulted server. */
  static AckedWriteDurabilityInvariant withAnyCopy() {
    return new AckedWriteDurabilityInvariant(
        "copies-survive",
        "A copy of a write is useless if the server that has it takes part in a promotion and its log is ignored.",
        (write, promoted) -> Collections.disjoint(write.copies(), promoted.consulted()));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Promoted promoted) {
      promotions.put(promoted, verdicts.sighting());
    }
    for (LostWriteDetector.Loss<Sighting> loss : lostWrites.on(fact, verdicts.sighting())) {
      if (!mayBeLost.test(loss.write(), loss.by())) {
        Sighting promotion = Objects.requireNonNull(promotions.get(loss.by()));
        verdicts.violated(
            inOrder(loss.evidence(), promotion),
            ViolationMessage.of(
                "%s acknowledged %s, but it is missing on %s, the primary of epoch %d",
                loss.evidence().node(), loss.write().write(), promotion.node(), loss.by().epoch()));
        return;
      }
    }
  }
}
