package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the nodes that a fault names, so that a misspelt one is noticed before the run. */
final class FaultNodeNameCollector {
  private FaultNodeNameCollector() {}

  /** Returns every node that the effect names, searching nested records, lists and optionals. */
  static List<NodeId> of(Effect effect) {
    List<NodeId> named = new ArrayList<>();
    collect(effect, named);

    return named;
  }

  private static void collect(@Nullable Object value, List<NodeId> named) {
    switch (value) {
      case NodeId node -> named.add(node);
      case List<?> list -> list.forEach(item -> collect(item, named));
      case Optional<?> given -> given.ifPresent(item -> collect(item, named));
      case Record record -> {
        RecordShape shape = RecordShape.of(record.getClass());
        for (int i = 0; i < shape.size(); i++) {
          collect(shape.read(record, i), named);
        }
      }
      case null, default -> {}
    }
  }

  /** Returns the group that the effect targets, if any. */
  static Optional<String> group(Effect effect) {
    return switch (effect.aim().orElse(null)) {
      case Target.Group(String name) -> Optional.of(name);
      case Target.RandomOf(int count, String group) -> Optional.of(group);
      case null, default -> Optional.empty();
    };
  }
}
