package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latest report about each step of each order. The invariants of a run share one index. Each of
 * them adds every report, because any of the others may be disabled.
 */
final class LatestStepStateIndex {
  /** The number of the latest entry that each server reported; never iterated. */
  private final Map<NodeId, Long> lastEntries = new HashMap<>();

  /** One report for each step, in the order of their first reports; never iterated. */
  private final Map<Txid, List<Sighting>> orders = new HashMap<>();

  private @Nullable Sighting current;
  private boolean currentIsNew;
  private @Nullable Sighting replaced;

  /** Adds a report, and returns false if it only repeats an earlier one, as after a restart. */
  boolean add(OfService report, Sighting seen) {
    // By identity: the invariants share a report's sighting, and an event can repeat a report.
    if (seen != current) {
      current = seen;
      currentIsNew = report.line() > lastEntries.getOrDefault(seen.node(), 0L);
      if (currentIsNew) {
        lastEntries.put(seen.node(), report.line());
        store(report, seen);
      }
    }
    return currentIsNew;
  }

  private void store(OfService report, Sighting seen) {
    List<Sighting> steps = orders.computeIfAbsent(report.id(), id -> new ArrayList<>(4));
    int place = indexOf(report.step(), steps);
    if (place < 0) {
      steps.add(seen);
      replaced = null;
    } else {
      replaced = steps.set(place, seen);
    }
  }

  /** Returns the previous report about the step whose report was just added. */
  Optional<Sighting> replaced() {
    return Optional.ofNullable(replaced);
  }

  private static int indexOf(String step, List<Sighting> steps) {
    for (int i = 0; i < steps.size(); i++) {
      if (((OfService) steps.get(i).fact()).step().equals(step)) {
        return i;
      }
    }
    return -1;
  }

  Optional<Sighting> latest(Txid id, String step) {
    List<Sighting> steps = orders.getOrDefault(id, List.of());
    int place = indexOf(step, steps);
    return place < 0 ? Optional.empty() : Optional.of(steps.get(place));
  }

  /** Returns the report of a step, if it is executed and not compensated. */
  Optional<Sighting> done(Txid id, String step) {
    return latest(id, step).filter(seen -> isDone(seen.fact()));
  }

  /** Returns the reports of an order's steps that are executed and not compensated. */
  List<Sighting> done(Txid id) {
    List<Sighting> done = new ArrayList<>(orders.getOrDefault(id, List.of()));
    done.removeIf(seen -> !isDone(seen.fact()));
    return done;
  }

  /** Returns whether a fact says that a step is executed and not compensated. */
  static boolean isDone(Fact fact) {
    return fact instanceof CarriedOut || fact instanceof CannotUndo;
  }
}
