package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.Key;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the values that clients wrote or read, in operations and in messages of any protocol. */
public final class ClientValueFinder {
  /** Longer strings are not taken as a client's value, because they would dominate a sentence. */
  private static final int MAX_LENGTH = 40;

  /** The recursion limit, which ends the search in a message that contains itself. */
  private static final int MAX_DEPTH = 12;

  private ClientValueFinder() {}

  /** Returns the strings in an operation and its result, excluding keys. */
  static SortedSet<String> of(Operation operation) {
    SortedSet<String> values = in(operation.operation());
    values.addAll(in(ExplanationInput.result(operation)));
    return values;
  }

  /** Returns the strings in a message or a result, at any depth. */
  public static SortedSet<String> in(@Nullable Object content) {
    SortedSet<String> values = new TreeSet<>();
    collect(content, MAX_DEPTH, values);
    return values;
  }

  private static void collect(@Nullable Object part, int depth, SortedSet<String> values) {
    if (depth == 0) {
      return;
    }
    switch (part) {
      case null -> {}
      case NodeId node -> {}
      case String text when !text.isEmpty() && text.length() <= MAX_LENGTH -> values.add(text);
      case CustomOperation operation -> values.add(operation.requestId());
      case NamedMessage message -> collect(message.fields(), depth - 1, values);
      case Envelope envelope -> collect(envelope.content(), depth - 1, values);
      case Optional<?> optional -> collect(optional.orElse(null), depth - 1, values);
      case Collection<?> all -> all.forEach(each -> collect(each, depth - 1, values));
      case Map<?, ?> map -> collect(map.values(), depth - 1, values);
      case Record record -> {
        RecordShape shape = RecordShape.of(record.getClass());
        List<RecordComponent> components = shape.components();
        for (int i = 0; i < shape.size(); i++) {
          if (!components.get(i).isAnnotationPresent(Key.class)) {
            collect(shape.read(record, i), depth - 1, values);
          }
        }
      }
      default -> {}
    }
  }
}
