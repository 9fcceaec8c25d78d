package dev.faultline.reports.story;

import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Visits the records, strings and numbers in a message, fact or operation of any protocol. */
final class ContentWalker {
  /** Ends the search in a message that contains itself. */
  private static final int MAX_DEPTH = 8;

  /** Of a longer collection, such as a whole log, only this many last elements are visited. */
  private static final int MAX_ELEMENTS = 64;

  /** Receives each part, including records and collections before their own parts. */
  interface Visitor {
    /**
     * Returns whether to visit the parts of this part too.
     *
     * @param name the name of the record component that holds it; empty for the whole content
     */
    boolean visit(String name, Object part);
  }

  private ContentWalker() {}

  static void walk(@Nullable Object content, Visitor visitor) {
    walk("", content, MAX_DEPTH, visitor);
  }

  static boolean contains(@Nullable Object content, Predicate<Object> isWanted) {
    boolean[] isFound = {false};
    walk(
        content,
        (name, part) -> {
          isFound[0] |= isWanted.test(part);
          return !isFound[0];
        });
    return isFound[0];
  }

  private static void walk(String name, @Nullable Object part, int depth, Visitor visitor) {
    if (part instanceof Envelope envelope && depth > 0) {
      walk(name, envelope.content(), depth - 1, visitor);
    } else if (part instanceof Optional<?> optional) {
      walk(name, optional.orElse(null), depth, visitor);
    } else if (part != null && depth > 0 && visitor.visit(name, part)) {
      if (part instanceof NamedMessage message) {
        message.fields().forEach((field, value) -> walk(field, value, depth - 1, visitor));
      } else if (part instanceof Record record && !(part instanceof NodeId)) {
        RecordShape shape = RecordShape.of(record.getClass());
        for (int i = 0; i < shape.size(); i++) {
          walk(shape.name(i), shape.read(record, i), depth - 1, visitor);
        }
      } else {
        Collection<?> elements = elements(part);
        elements.stream()
            .skip(Math.max(0, elements.size() - MAX_ELEMENTS))
            .forEach(each -> walk(name, each, depth - 1, visitor));
      }
    }
  }

  private static Collection<?> elements(Object part) {
    return switch (part) {
      case Collection<?> all -> all;
      case Map<?, ?> map -> map.values();
      default -> List.of();
    };
  }
}
