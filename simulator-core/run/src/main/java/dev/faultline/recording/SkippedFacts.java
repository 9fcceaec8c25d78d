package dev.faultline.recording;

import dev.faultline.trace.SilentFact;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Counts the facts before the tail of a run, and keeps those of rare types. */
final class SkippedFacts {
  /** A type with more facts than this is not rare. */
  private static final int MAX_KEPT = 2_000;

  private final Map<Class<?>, long[]> counts = new LinkedHashMap<>();
  private final List<Reported> kept = new ArrayList<>();

  void add(Reported fact) {
    if (counts.computeIfAbsent(fact.fact().getClass(), type -> new long[1])[0]++ < MAX_KEPT) {
      kept.add(fact);
    }
  }

  /** Returns the count of each type, without the silent ones. */
  Map<Class<?>, Long> counts() {
    Map<Class<?>, Long> traced = new LinkedHashMap<>();
    counts.forEach((type, count) -> traced.put(type, count[0]));
    traced.keySet().removeIf(SilentFact.class::isAssignableFrom);
    return traced;
  }

  /** Returns the types of which some facts were not kept. */
  Set<Class<?>> frequentTypes() {
    Set<Class<?>> types = new LinkedHashSet<>(counts.keySet());
    types.removeIf(type -> Objects.requireNonNull(counts.get(type))[0] <= MAX_KEPT);
    return types;
  }

  /** Returns the facts of the other types, in order. */
  List<Reported> rare() {
    Set<Class<?>> frequent = frequentTypes();
    return kept.stream().filter(fact -> !frequent.contains(fact.fact().getClass())).toList();
  }
}
