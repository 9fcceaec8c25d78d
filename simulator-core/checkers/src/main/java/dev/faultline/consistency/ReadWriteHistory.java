package dev.faultline.consistency;

import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A history as reads and writes, each read with the writes that it can have returned. */
final class ReadWriteHistory {
  final UntypedModelAdapter specification;
  final HistoryBySession sessions;
  final List<KeyHistory> keys = new ArrayList<>();
  final List<CounterHistory> counters = new ArrayList<>();

  /** By id. */
  final List<ReadAccess> reads = new ArrayList<>();

  /** By id. */
  final List<ReadAccess> mismatches = new ArrayList<>();

  private final List<List<ReadAccess>> readsByEvent = new ArrayList<>();
  private final List<List<WriteAccess>> updatesByEvent = new ArrayList<>();
  private final BitSet writers = new BitSet();
  private int updateCount;

  /** An access and the event that made it. */
  record Step(HistoryEvent event, Access access) {
    boolean writes() {
      return access.writes();
    }
  }

  ReadWriteHistory(UntypedModelAdapter specification, List<Operation> history) {
    this.specification = specification;
    sessions = new HistoryBySession(specification, history);
    ExternalReadsAndWrites external = new ExternalReadsAndWrites(specification, events());
    Map<Object, List<Step>> byKey = new LinkedHashMap<>();
    for (HistoryEvent event : events()) {
      readsByEvent.add(new ArrayList<>(0));
      updatesByEvent.add(new ArrayList<>(0));
      for (Access access : external.of(event.operation())) {
        Step step = new Step(event, access);
        byKey.computeIfAbsent(access.key(), key -> new ArrayList<>()).add(step);
        if (step.writes()) {
          writers.set(event.index());
        }
      }
    }
    byKey.forEach((name, steps) -> addKey(name, external.initialValue(name), steps));
  }

  private void addKey(Object name, @Nullable Object initial, List<Step> steps) {
    Access first = steps.getFirst().access();
    if (first instanceof Access.Increment || first instanceof Access.ReadCounter) {
      counters.add(
          new CounterHistory(
              name, initial instanceof Number number ? number.longValue() : 0, steps));
      return;
    }
    KeyHistory key = new KeyHistory(name, initial);
    keys.add(key);
    steps.stream()
        .filter(Step::writes)
        .sorted(Comparator.comparingInt(step -> step.event().session()))
        .forEachOrdered(step -> addUpdate(key, step));
    WritesByValueIndex values = new WritesByValueIndex(initial, key.updates);
    steps.stream()
        .filter(step -> !step.writes())
        .forEachOrdered(step -> addQuery(key, step, values.trace(step.access())));
  }

  private void addUpdate(KeyHistory key, Step step) {
    WriteAccess update = new WriteAccess(updateCount++, step.event(), key, step.access());
    key.updates.add(update);
    updatesOf(step.event()).add(update);
  }

  private void addQuery(KeyHistory key, Step step, CandidateWrites candidates) {
    if (step.access() instanceof Access.Mismatch) {
      mismatches.add(
          new ReadAccess(mismatches.size(), step.event(), key, step.access(), candidates));
      return;
    }
    ReadAccess read = new ReadAccess(reads.size(), step.event(), key, step.access(), candidates);
    reads.add(read);
    key.reads.add(read);
    readsOf(step.event()).add(read);
  }

  List<HistoryEvent> events() {
    return sessions.events();
  }

  List<ReadAccess> readsOf(HistoryEvent event) {
    return readsByEvent.get(event.index());
  }

  List<WriteAccess> updatesOf(HistoryEvent event) {
    return updatesByEvent.get(event.index());
  }

  boolean writes(HistoryEvent event) {
    return writers.get(event.index());
  }

  boolean hasSuccessfulRead() {
    return reads.stream().anyMatch(read -> read.event().isOk())
        || counters.stream().anyMatch(counter -> !counter.reads.isEmpty());
  }
}
