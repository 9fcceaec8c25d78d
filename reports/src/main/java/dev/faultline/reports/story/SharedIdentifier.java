package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value, such as a transaction's id, that a violation names and all its facts begin with. Other
 * messages may mention it in passing, so only those that begin with it too are about it.
 */
record SharedIdentifier(Object value) {
  static Optional<SharedIdentifier> of(List<?> facts, String message) {
    if (facts.isEmpty()) {
      return Optional.empty();
    }
    return records(facts.getFirst()).stream()
        .findFirst()
        .filter(first -> message.contains(first.toString()))
        .filter(first ->
            facts.stream()
                .map(fact -> records(fact).stream().filter(first.getClass()::isInstance).toList())
                .allMatch(List.of(first)::equals))
        .map(SharedIdentifier::new);
  }

  private static List<Object> records(@Nullable Object content) {
    List<Object> found = new ArrayList<>();
    ContentWalker.walk(
        content,
        (name, part) -> {
          if (!name.isEmpty() && part instanceof Record && !(part instanceof NodeId)) {
            found.add(part);
          }
          return true;
        });
    return found;
  }

  boolean isSubjectOf(Handler handler) {
    return firstIn(handler).filter(value::equals).isPresent();
  }

  /** Returns whether a handler received a message about another transaction or the like. */
  boolean excludes(Handler handler) {
    return firstIn(handler).filter(first -> !value.equals(first)).isPresent();
  }

  private Optional<Object> firstIn(Handler handler) {
    return handler.step().kind() == EventKind.MESSAGE
        ? records(handler.step().content()).stream()
            .filter(value.getClass()::isInstance)
            .findFirst()
        : Optional.empty();
  }
}
