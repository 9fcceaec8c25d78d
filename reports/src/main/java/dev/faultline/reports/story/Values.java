package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.network.Envelope;
import dev.faultline.service.Key;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the values that clients wrote or read, in operations and in messages of any protocol. */
final class Values {
  /** A longer text would fill its sentence. */
  private static final int LONGEST = 40;

  /** Deeper than any message; it ends the search in one that contains itself. */
  private static final int DEEPEST = 12;

  private Values() {}

  /** The texts in an operation and in its result, without keys. */
  static SortedSet<String> of(Operation operation) {
    SortedSet<String> values = in(operation.operation());
    values.addAll(in(Account.result(operation)));
    return values;
  }

  /** The texts in a message or a result, at any depth. */
  static SortedSet<String> in(@Nullable Object content) {
    SortedSet<String> values = new TreeSet<>();
    collect(content, DEEPEST, values);
    return values;
  }

  private static void collect(@Nullable Object part, int depth, SortedSet<String> values) {
    if (depth == 0) {
      return;
    }
    switch (part) {
      case null -> {}
      case NodeId node -> {}
      case String text when !text.isEmpty() && text.length() <= LONGEST -> values.add(text);
      case Envelope envelope -> collect(envelope.content(), depth - 1, values);
      case Optional<?> optional -> collect(optional.orElse(null), depth - 1, values);
      case Collection<?> all -> all.forEach(each -> collect(each, depth - 1, values));
      case Map<?, ?> map -> collect(map.values(), depth - 1, values);
      case Record record -> {
        RecordShape shape = RecordShape.of(record.getClass());
        RecordComponent[] components = record.getClass().getRecordComponents();
        for (int i = 0; i < shape.size(); i++) {
          if (!components[i].isAnnotationPresent(Key.class)) {
            collect(shape.read(record, i), depth - 1, values);
          }
        }
      }
      default -> {}
    }
  }
}
