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

/** What services said last about each step of each order. */
final class LastWords {
  /** The newest line that each server reported; looked up only. */
  private final Map<NodeId, Long> lines = new HashMap<>();

  /** One for each step, in the order of their first reports; looked up only. */
  private final Map<Txid, List<Sighting>> orders = new HashMap<>();

  /**
   * Takes a report into account, unless a server that came back only repeats it.
   *
   * @return is it news?
   */
  boolean hear(OfService report, Sighting seen) {
    if (report.line() <= lines.getOrDefault(seen.node(), 0L)) {
      return false;
    }
    lines.put(seen.node(), report.line());
    List<Sighting> steps = orders.get(report.id());
    if (steps == null) {
      steps = new ArrayList<>(4);
      orders.put(report.id(), steps);
    }
    int place = indexOf(report.step(), steps);
    if (place < 0) {
      steps.add(seen);
    } else {
      steps.set(place, seen);
    }
    return true;
  }

  private static int indexOf(String step, List<Sighting> steps) {
    for (int i = 0; i < steps.size(); i++) {
      if (((OfService) steps.get(i).fact()).step().equals(step)) {
        return i;
      }
    }
    return -1;
  }

  /** About one step. */
  Optional<Sighting> about(Txid id, String step) {
    List<Sighting> steps = orders.getOrDefault(id, List.of());
    int place = indexOf(step, steps);
    return place < 0 ? Optional.empty() : Optional.of(steps.get(place));
  }

  /** That a step is done, if it is, and has not been undone. */
  Optional<Sighting> done(Txid id, String step) {
    return about(id, step).filter(seen -> isDone(seen.fact()));
  }

  /** That steps of an order are done and have not been undone. */
  List<Sighting> done(Txid id) {
    List<Sighting> done = new ArrayList<>(orders.getOrDefault(id, List.of()));
    done.removeIf(seen -> !isDone(seen.fact()));
    return done;
  }

  /** Does it tell of a step that is done, and has not been undone? */
  static boolean isDone(Fact fact) {
    return fact instanceof CarriedOut || fact instanceof CannotUndo;
  }
}
