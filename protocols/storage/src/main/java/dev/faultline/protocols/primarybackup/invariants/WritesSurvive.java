package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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

/** A promotion keeps the acknowledged writes: all of them, or all that it could have found. */
final class WritesSurvive extends Promise {
  private final BiPredicate<Acknowledged, Promoted> excused;
  private final Losses<Sighting> losses = new Losses<>();
  private final Map<Promoted, Sighting> promotions = new HashMap<>();

  private WritesSurvive(String name, String reason, BiPredicate<Acknowledged, Promoted> excused) {
    super(name, reason, List.of(Promoted.class, Acknowledged.class));
    this.excused = excused;
  }

  static WritesSurvive always() {
    return new WritesSurvive(
        "nothing-lost",
        "Clients wait for the backups so that no failover takes back what they were told is done.",
        (write, promoted) -> false);
  }

  /** This covers failing back too, where the old primary takes part. */
  static WritesSurvive withAnyCopy() {
    return new WritesSurvive(
        "copies-survive",
        "A copy of a write is of no use if the server that has it takes part in a promotion and is passed over.",
        (write, promoted) -> Collections.disjoint(write.copies(), promoted.consulted()));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Promoted promoted) {
      promotions.put(promoted, verdicts.sighting());
    }
    for (Losses.Loss<Sighting> loss : losses.on(fact, verdicts.sighting())) {
      if (!excused.test(loss.write(), loss.by())) {
        Sighting promotion = Objects.requireNonNull(promotions.get(loss.by()));
        verdicts.violated(
            inOrder(loss.evidence(), promotion),
            "%s acknowledged %s, which %s does not have as primary of epoch %d",
            loss.evidence().node(),
            loss.write().write(),
            promotion.node(),
            loss.by().epoch());
        return;
      }
    }
  }
}
