package dev.faultline.consistency;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A choice of sources for some of the reads. Reads without one constrain nothing, so a violation
 * holds whatever their sources are. An operation of unknown outcome counts only if it was read.
 */
final class ReadsFromRelation {
  final ReadWriteHistory history;
  private final @Nullable WritesObservedByRead[] chosen;
  private final BitSet effective = new BitSet();

  private ReadsFromRelation(
      ReadWriteHistory history, Function<ReadAccess, @Nullable WritesObservedByRead> choice) {
    this.history = history;
    chosen = new WritesObservedByRead[history.reads.size()];
    Deque<HistoryEvent> pending = new ArrayDeque<>();
    history.events().stream()
        .filter(HistoryEvent::isOk)
        .forEach(event -> markEffective(event, pending));
    while (!pending.isEmpty()) {
      for (ReadAccess read : history.readsOf(pending.remove())) {
        chosen[read.id()] =
            read.candidates().isUnique() ? read.candidates().all().getFirst() : choice.apply(read);
        observedBy(read).forEach(update -> markEffective(update.event(), pending));
      }
    }
  }

  private void markEffective(HistoryEvent event, Deque<HistoryEvent> pending) {
    if (!tookEffect(event)) {
      effective.set(event.index());
      pending.add(event);
    }
  }

  /** Chooses only where there is no alternative. */
  static ReadsFromRelation certain(ReadWriteHistory history) {
    return new ReadsFromRelation(history, read -> null);
  }

  /** Chooses for each read the candidate that is most plausible in real time. */
  static ReadsFromRelation likely(ReadWriteHistory history) {
    return new ReadsFromRelation(history, ReadsFromRelation::mostRecent);
  }

  private static @Nullable WritesObservedByRead mostRecent(ReadAccess read) {
    for (WritesObservedByRead sources :
        read.candidates().invokedBy(read.event().completed()).reversed()) {
      if (sources.all().stream()
          .noneMatch(update ->
              update.event().index() == read.event().index()
                  || read.event().precedesInSession(update.event()))) {
        return sources;
      }
    }
    return read.candidates().all().isEmpty() ? null : read.candidates().all().getFirst();
  }

  ReadsFromRelation with(ReadAccess query, WritesObservedByRead sources) {
    return new ReadsFromRelation(history, read -> read.id() == query.id() ? sources : of(read));
  }

  @Nullable WritesObservedByRead of(ReadAccess read) {
    return chosen[read.id()];
  }

  List<WriteAccess> observedBy(ReadAccess read) {
    WritesObservedByRead sources = of(read);
    return sources == null ? List.of() : sources.all();
  }

  boolean tookEffect(HistoryEvent event) {
    return effective.get(event.index());
  }

  /** Returns the reads that took place and have no sources, in the order of invocation. */
  List<ReadAccess> unresolved() {
    return history.reads.stream()
        .filter(read -> tookEffect(read.event()) && of(read) == null)
        .sorted(Comparator.comparingInt(read -> read.event().index()))
        .toList();
  }
}
