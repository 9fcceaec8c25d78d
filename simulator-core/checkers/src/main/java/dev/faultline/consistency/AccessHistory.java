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
final class AccessHistory {
  final Specification specification;
  final Sessions sessions;
  final List<KeyHistory> keys = new ArrayList<>();
  final List<CounterHistory> counters = new ArrayList<>();

  /** By id. */
  final List<Query> reads = new ArrayList<>();

  /** By id. */
  final List<Query> mismatches = new ArrayList<>();

  private final List<List<Query>> readsByEvent = new ArrayList<>();
  private final List<List<Update>> updatesByEvent = new ArrayList<>();
  private final BitSet writers = new BitSet();
  private int updateCount;

  /** An access and the event that made it. */
  record Step(Event event, Access access) {
    boolean writes() {
      return access.writes();
    }
  }

  AccessHistory(Specification specification, List<Operation> history) {
    this.specification = specification;
    sessions = new Sessions(specification, history);
    ExternalAccesses external = new ExternalAccesses(specification, events());
    Map<Object, List<Step>> byKey = new LinkedHashMap<>();
    for (Event event : events()) {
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
    ValueIndex values = new ValueIndex(initial, key.updates);
    steps.stream()
        .filter(step -> !step.writes())
        .forEachOrdered(step -> addQuery(key, step, values.trace(step.access())));
  }

  private void addUpdate(KeyHistory key, Step step) {
    Update update = new Update(updateCount++, step.event(), key, step.access());
    key.updates.add(update);
    updatesOf(step.event()).add(update);
  }

  private void addQuery(KeyHistory key, Step step, Candidates candidates) {
    if (step.access() instanceof Access.Mismatch) {
      mismatches.add(new Query(mismatches.size(), step.event(), key, step.access(), candidates));
      return;
    }
    Query read = new Query(reads.size(), step.event(), key, step.access(), candidates);
    reads.add(read);
    key.reads.add(read);
    readsOf(step.event()).add(read);
  }

  List<Event> events() {
    return sessions.events();
  }

  List<Query> readsOf(Event event) {
    return readsByEvent.get(event.index());
  }

  List<Update> updatesOf(Event event) {
    return updatesByEvent.get(event.index());
  }

  boolean writes(Event event) {
    return writers.get(event.index());
  }

  boolean hasSuccessfulRead() {
    return reads.stream().anyMatch(read -> read.event().isOk())
        || counters.stream().anyMatch(counter -> !counter.reads.isEmpty());
  }
}
