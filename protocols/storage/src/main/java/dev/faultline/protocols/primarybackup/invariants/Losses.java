package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Fact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the acknowledged writes that a primary of a later epoch began without, whichever of the two
 * came first. Each is found once.
 *
 * @param <E> what is kept of an acknowledgement as evidence
 */
final class Losses<E> {
  /** By group; looked up only. */
  private final Map<Integer, Ledger> ledgers = new HashMap<>();

  record Loss<E>(Acknowledged write, E evidence, Promoted by) {}

  private record Kept<E>(Acknowledged write, E evidence) {}

  /** What turns out to be lost with a fact. */
  List<Loss<E>> on(Fact fact, E evidence) {
    return switch (fact) {
      case Promoted promoted -> ledger(promoted.group()).promoted(promoted);
      case Acknowledged write -> ledger(write.write().group()).acknowledged(write, evidence);
      default -> List.of();
    };
  }

  private Ledger ledger(int group) {
    return ledgers.computeIfAbsent(group, absent -> new Ledger());
  }

  private final class Ledger {
    private final Lineage lineage = new Lineage();

    /** All are in the log of the latest epoch, so a promotion can only cut off an end. */
    private final NavigableMap<Position, Kept<E>> kept = new TreeMap<>();

    private final Set<Position> lost = new HashSet<>();

    List<Loss<E>> acknowledged(Acknowledged write, E evidence) {
      Position entry = write.position();
      if (lost.contains(entry)) {
        return List.of();
      }

      Optional<Promoted> without = lineage.firstWithout(entry, write.epoch());
      if (without.isEmpty()) {
        kept.putIfAbsent(entry, new Kept<>(write, evidence));
        return List.of();
      }
      return List.of(lose(new Kept<>(write, evidence), without.get()));
    }

    List<Loss<E>> promoted(Promoted promoted) {
      // An epoch is used twice only after lost disks, and then the new log has no older entry.
      boolean startsOver = !lineage.add(promoted) && promoted.base().index() == 0;
      List<Kept<E>> cut =
          kept.descendingMap().values().stream()
              .takeWhile(each -> !lineage.includes(promoted.base(), each.write().position()))
              .filter(each -> startsOver || each.write().epoch() < promoted.epoch())
              .toList();
      List<Loss<E>> losses = cut.reversed().stream().map(each -> lose(each, promoted)).toList();
      if (startsOver) {
        lost.clear(); // The new log uses the same positions again.
      }
      return losses;
    }

    private Loss<E> lose(Kept<E> gone, Promoted by) {
      kept.remove(gone.write().position());
      lost.add(gone.write().position());
      return new Loss<>(gone.write(), gone.evidence(), by);
    }
  }
}
