package dev.faultline.consistency;

import dev.faultline.check.Finding;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains a failed {@link InterleavingSearch} by where one of its longest orders gets stuck. */
final class InterleavingFailureExplainer {
  private static final int MAX_SHOWN = 3;

  private final UntypedModelAdapter specification;
  private final Map<Object, Object> states = new HashMap<>();
  private final Map<Object, HistoryEvent> lastWrites = new HashMap<>();
  private final Map<Integer, HistoryEvent> lastOfSession = new HashMap<>();
  private final BitSet executed = new BitSet();

  private InterleavingFailureExplainer(UntypedModelAdapter specification) {
    this.specification = specification;
  }

  static Finding explain(
      UntypedModelAdapter specification, HistoryBySession sessions, List<HistoryEvent> prefix) {
    InterleavingFailureExplainer order = new InterleavingFailureExplainer(specification);
    prefix.forEach(order::execute);
    // The search abandons an order early, so continue it to the operations that are impossible.
    Map<Integer, HistoryEvent> stuck = new LinkedHashMap<>();
    for (HistoryEvent event : sessions.events()) {
      if (event.isOk()
          && !order.executed.get(event.index())
          && stuck.isEmpty()
          && !order.execute(event)) {
        stuck.put(event.session(), event);
      }
    }
    for (HistoryEvent first : sessions.firsts()) {
      HistoryEvent last = order.lastOfSession.get(first.session());
      HistoryEvent next = last == null ? first : sessions.next(last);
      if (next != null && stuck.size() < MAX_SHOWN && order.step(next).isEmpty()) {
        stuck.put(next.session(), next);
      }
    }
    return order.describe(stuck.values());
  }

  private Optional<Object> step(HistoryEvent event) {
    Object state =
        states.getOrDefault(
            specification.partition(event.operation()), specification.model().initial());
    return specification.step(state, event.operation());
  }

  private boolean execute(HistoryEvent event) {
    Optional<Object> after = step(event);
    if (after.isPresent()) {
      Object partition = specification.partition(event.operation());
      states.put(partition, after.get());
      executed.set(event.index());
      lastOfSession.put(event.session(), event);
      if (!specification.isReadOnly(event.operation())) {
        lastWrites.put(partition, event);
      }
    }
    return after.isPresent();
  }

  private Finding describe(Collection<HistoryEvent> stuck) {
    AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(specification);
    List<String> clauses = new ArrayList<>();
    for (HistoryEvent event : stuck) {
      HistoryEvent write = lastWrites.get(specification.partition(event.operation()));
      String state = write == null ? " in the initial state" : " after " + finding.phrase(write);
      HistoryEvent previous = lastOfSession.get(event.session());
      if (previous != null) {
        finding.session(previous, event);
      }
      clauses.add(finding.phrase(event) + state);
    }
    return finding.build(
        AnomalyType.NO_SEQUENTIAL_ORDER,
        1,
        "No interleaving of the sessions explains all results; the best attempt cannot explain that "
            + String.join(", or that ", clauses));
  }
}
