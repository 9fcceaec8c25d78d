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
final class ReadsFrom {
  final AccessHistory history;
  private final @Nullable Sources[] chosen;
  private final BitSet effective = new BitSet();

  private ReadsFrom(AccessHistory history, Function<Query, @Nullable Sources> choice) {
    this.history = history;
    chosen = new Sources[history.reads.size()];
    Deque<Event> pending = new ArrayDeque<>();
    history.events().stream().filter(Event::isOk).forEach(event -> markEffective(event, pending));
    while (!pending.isEmpty()) {
      for (Query read : history.readsOf(pending.remove())) {
        chosen[read.id()] =
            read.candidates().isUnique() ? read.candidates().all().getFirst() : choice.apply(read);
        observedBy(read).forEach(update -> markEffective(update.event(), pending));
      }
    }
  }

  private void markEffective(Event event, Deque<Event> pending) {
    if (!tookEffect(event)) {
      effective.set(event.index());
      pending.add(event);
    }
  }

  /** Chooses only where there is no alternative. */
  static ReadsFrom certain(AccessHistory history) {
    return new ReadsFrom(history, read -> null);
  }

  /** Chooses for each read the candidate that is most plausible in real time. */
  static ReadsFrom likely(AccessHistory history) {
    return new ReadsFrom(history, ReadsFrom::mostRecent);
  }

  private static @Nullable Sources mostRecent(Query read) {
    for (Sources sources : read.candidates().invokedBy(read.event().completed()).reversed()) {
      if (sources.all().stream()
          .noneMatch(update ->
              update.event().index() == read.event().index()
                  || read.event().precedesInSession(update.event()))) {
        return sources;
      }
    }
    return read.candidates().all().isEmpty() ? null : read.candidates().all().getFirst();
  }

  ReadsFrom with(Query query, Sources sources) {
    return new ReadsFrom(history, read -> read.id() == query.id() ? sources : of(read));
  }

  @Nullable Sources of(Query read) {
    return chosen[read.id()];
  }

  List<Update> observedBy(Query read) {
    Sources sources = of(read);
    return sources == null ? List.of() : sources.all();
  }

  boolean tookEffect(Event event) {
    return effective.get(event.index());
  }

  /** Returns the reads that took place and have no sources, in the order of invocation. */
  List<Query> unresolved() {
    return history.reads.stream()
        .filter(read -> tookEffect(read.event()) && of(read) == null)
        .sorted(Comparator.comparingInt(read -> read.event().index()))
        .toList();
  }
}
