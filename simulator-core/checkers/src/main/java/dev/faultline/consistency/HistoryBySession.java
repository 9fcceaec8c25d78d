package dev.faultline.consistency;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A history by session. A session is the operations of one process, up to and including the first
 * of unknown outcome. Failed operations and reads without a result are left out.
 */
final class HistoryBySession {
  private final List<HistoryEvent> events = new ArrayList<>();
  private final List<HistoryEvent> firsts = new ArrayList<>();
  private final List<Operation> failed = new ArrayList<>();
  private final @Nullable HistoryEvent[] next;

  HistoryBySession(UntypedModelAdapter specification, List<Operation> history) {
    List<Operation> ordered = new ArrayList<>(specification.atomicParts(history));
    ordered.sort(Comparator.comparingLong(Operation::invoked).thenComparingLong(Operation::id));
    next = new HistoryEvent[ordered.size()];
    Map<Long, HistoryEvent> latest = new HashMap<>();
    for (Operation operation : ordered) {
      if (operation.outcome() instanceof Outcome.Failed) {
        failed.add(operation);
      } else if (operation.outcome() instanceof Outcome.Unknown
          && specification.isReadOnly(operation)) {
        latest.remove(operation.process());
      } else {
        HistoryEvent previous = latest.get(operation.process());
        boolean continues =
            previous != null && (previous.isOk() || previous.operation().id() == operation.id());
        latest.put(operation.process(), add(operation, continues ? previous : null));
      }
    }
  }

  /** Restricts sessions to some of their events, which are in the order of invocation. */
  HistoryBySession(List<HistoryEvent> subset) {
    next = new HistoryEvent[subset.size()];
    Map<Integer, HistoryEvent> latest = new HashMap<>();
    for (HistoryEvent event : subset) {
      latest.put(event.session(), add(event.operation(), latest.get(event.session())));
    }
  }

  private HistoryEvent add(Operation operation, @Nullable HistoryEvent previous) {
    HistoryEvent event =
        new HistoryEvent(
            events.size(), previous == null ? firsts.size() : previous.session(), operation);
    events.add(event);
    if (previous == null) {
      firsts.add(event);
    } else {
      next[previous.index()] = event;
    }
    return event;
  }

  /** Returns the events in the order of invocation. */
  List<HistoryEvent> events() {
    return events;
  }

  /** Returns the first event of each session. */
  List<HistoryEvent> firsts() {
    return firsts;
  }

  /** Counts the operations; the parts of one that is not atomic count once. */
  long operations() {
    return events.stream()
        .filter(event -> {
          HistoryEvent following = next(event);
          return following == null || following.operation().id() != event.operation().id();
        })
        .count();
  }

  List<Operation> failed() {
    return failed;
  }

  @Nullable HistoryEvent next(HistoryEvent event) {
    return next[event.index()];
  }
}
