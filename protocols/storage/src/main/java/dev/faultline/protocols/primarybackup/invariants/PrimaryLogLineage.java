package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks the log that each primary of a group started with; the logs fork at promotions. */
final class PrimaryLogLineage {
  private final NavigableMap<Long, Promoted> promotions = new TreeMap<>();

  /** Records a promotion, and returns whether it is the first one in its epoch. */
  boolean add(Promoted promoted) {
    return promotions.put(promoted.epoch(), promoted) == null;
  }

  /** Returns whether the log that ends at {@code end} contains an entry. */
  boolean includes(Position end, Position entry) {
    Position reached = end;
    while (reached.epoch() > entry.epoch()) {
      Promoted promoted = promotions.get(reached.epoch());
      if (promoted == null || promoted.base().epoch() >= reached.epoch()) {
        return false;
      }
      reached = promoted.base();
    }
    return reached.epoch() == entry.epoch() && reached.index() >= entry.index();
  }

  /** Returns the first promotion after {@code epoch} whose log lacks {@code entry}. */
  Optional<Promoted> firstWithout(Position entry, long epoch) {
    if (promotions.higherKey(epoch) == null) {
      return Optional.empty();
    }
    return promotions.tailMap(epoch, false).values().stream()
        .filter(promoted -> !includes(promoted.base(), entry))
        .findFirst();
  }
}
