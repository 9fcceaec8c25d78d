package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values that a violation is about: the request ids, strings, records and numbers in its facts
 * and operations.
 */
final class ViolationValues {
  /** A number is taken for a position, such as a log index, if at most this many facts have it. */
  private static final int MAX_FACTS_AT_POSITION = 4;

  /** Small numbers are everywhere, so one matches only in a field of the same name. */
  record NamedNumber(String name, long value) {}

  /** Never iterated in a way that depends on its order. */
  private final Set<Object> values = new HashSet<>();

  private ViolationValues() {}

  static ViolationValues of(ExplanationInput account, CausalGraph graph, Criterion criterion) {
    ViolationValues set = new ViolationValues();
    criterion.contents().forEach(set::add);
    for (Operation operation : criterion.operations()) {
      set.add(operation.operation());
      set.add(ExplanationInput.result(operation));
      graph.requests(operation).forEach(set::add);
    }
    return set;
  }

  /**
   * Returns a copy with the values of the facts that share a position with one of these contents. A
   * value may be wrong for its position because of what others put there.
   */
  ViolationValues withFactsAtSamePosition(CausalGraph graph, List<?> contents) {
    ViolationValues wider = new ViolationValues();
    wider.values.addAll(values);
    contents.stream()
        .filter(content -> !parts(content).stream().allMatch(NamedNumber.class::isInstance))
        .flatMap(content -> ownNumbers(content).stream())
        .flatMap(position -> factsAt(position.value(), graph).stream())
        .forEach(wider::add);
    return wider;
  }

  /** Returns the distinct facts with this number; none if it is too common to be a position. */
  private static List<Fact> factsAt(long position, CausalGraph graph) {
    List<Fact> facts =
        graph
            .facts()
            .map(Reported::fact)
            .filter(fact ->
                parts(fact).stream()
                    .anyMatch(
                        part -> part instanceof NamedNumber number && number.value() == position))
            .distinct()
            .limit(MAX_FACTS_AT_POSITION + 1)
            .toList();
    return facts.size() <= MAX_FACTS_AT_POSITION ? facts : List.of();
  }

  /** Adds the parts of a content; numbers only if they are its own components. */
  private void add(@Nullable Object content) {
    parts(content).stream().filter(part -> !(part instanceof NamedNumber)).forEach(values::add);
    values.addAll(ownNumbers(content));
  }

  /** Returns a new set of those values that occur in a content. */
  Set<Object> in(@Nullable Object content) {
    Set<Object> found = new LinkedHashSet<>();
    if (!values.isEmpty()) {
      parts(content).stream().filter(values::contains).forEach(found::add);
    }
    return found;
  }

  /** Returns the numbers, strings and nested records in a content; a request id is one part. */
  private static List<Object> parts(@Nullable Object content) {
    List<Object> parts = new ArrayList<>();
    ContentWalker.walk(
        content,
        (name, part) -> {
          number(name, part).ifPresent(parts::add);
          boolean isNested = part instanceof Record && !(part instanceof NodeId) && !name.isEmpty();
          if (isNested || part instanceof String) {
            parts.add(part);
          }
          return !ContentFormatter.isRequestId(part);
        });
    return parts;
  }

  private static List<NamedNumber> ownNumbers(@Nullable Object content) {
    List<NamedNumber> numbers = new ArrayList<>();
    ContentWalker.walk(
        content,
        (name, part) -> {
          number(name, part).ifPresent(numbers::add);
          return name.isEmpty();
        });
    return numbers;
  }

  private static Optional<NamedNumber> number(String name, Object part) {
    return part instanceof Long || part instanceof Integer
        ? Optional.of(new NamedNumber(name, ((Number) part).longValue()))
        : Optional.empty();
  }
}
