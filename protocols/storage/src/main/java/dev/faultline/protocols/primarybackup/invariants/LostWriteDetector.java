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
 * Finds acknowledged writes that are missing from the log of a later primary, whichever is reported
 * first. Each lost write is returned once, with the evidence {@code E} of its acknowledgement.
 */
final class LostWriteDetector<E> {
  /** The state of each group; never iterated. */
  private final Map<Integer, GroupState> groups = new HashMap<>();

  record Loss<E>(Acknowledged write, E evidence, Promoted by) {}

  private record AckedWrite<E>(Acknowledged write, E evidence) {}

  /** Processes a fact, and returns the writes that it shows to be lost. */
  List<Loss<E>> on(Fact fact, E evidence) {
    return switch (fact) {
      case Promoted promoted -> stateOf(promoted.group()).promoted(promoted);
      case Acknowledged write -> stateOf(write.write().group()).acknowledged(write, evidence);
      default -> List.of();
    };
  }

  private GroupState stateOf(int group) {
    return groups.computeIfAbsent(group, absent -> new GroupState());
  }

  private final class GroupState {
    private final PrimaryLogLineage history = new PrimaryLogLineage();

    /** The acknowledged writes in the latest epoch's log. A promotion can only cut off a suffix. */
    private final NavigableMap<Position, AckedWrite<E>> surviving = new TreeMap<>();

    private final Set<Position> lost = new HashSet<>();

    List<Loss<E>> acknowledged(Acknowledged write, E evidence) {
      Position entry = write.position();
      if (lost.contains(entry)) {
        return List.of();
      }

      Optional<Promoted> without = history.firstWithout(entry, write.epoch());
      if (without.isEmpty()) {
        surviving.putIfAbsent(entry, new AckedWrite<>(write, evidence));
        return List.of();
      }
      return List.of(markLost(new AckedWrite<>(write, evidence), without.get()));
    }

    List<Loss<E>> promoted(Promoted promoted) {
      // An epoch is used twice only after lost disks, and then the new log has no older entry.
      boolean startsOver = !history.add(promoted) && promoted.base().index() == 0;
      List<AckedWrite<E>> cut =
          surviving.descendingMap().values().stream()
              .takeWhile(each -> !history.includes(promoted.base(), each.write().position()))
              .filter(each -> startsOver || each.write().epoch() < promoted.epoch())
              .toList();
      List<Loss<E>> lostWrites =
          cut.reversed().stream().map(each -> markLost(each, promoted)).toList();
      if (startsOver) {
        lost.clear(); // The new log uses the same positions again.
      }
      return lostWrites;
    }

    private Loss<E> markLost(AckedWrite<E> gone, Promoted by) {
      surviving.remove(gone.write().position());
      lost.add(gone.write().position());
      return new Loss<>(gone.write(), gone.evidence(), by);
    }
  }
}
