package dev.faultline.histories;

import dev.faultline.histories.model.Elements;
import dev.faultline.histories.model.QueueModel;
import dev.faultline.histories.model.QueueOperation;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decodes enqueue, dequeue and drain of a queue that is initially empty. */
final class QueueDecoder implements JepsenOperationDecoder {
  private final boolean fifo;
  private final HistoryParseWarnings warnings;

  /** The position of the last enqueue of each element of an unordered queue, by key and element. */
  private final Map<List<?>, Long> enqueuedAt = new HashMap<>();

  private long enqueues;

  QueueDecoder(boolean fifo, HistoryParseWarnings warnings) {
    this.fifo = fifo;
    this.warnings = warnings;
  }

  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "enqueue" -> enqueue(event);
      case "dequeue" -> new QueueOperation.Dequeue();
      case "drain" -> new QueueOperation.Drain();
      default -> throw JepsenOperationDecoder.unknownFunction(event, "enqueue", "dequeue", "drain");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (request instanceof QueueOperation.Enqueue) {
      requireSameArgument(request, event);
      return DONE;
    }
    Object value = event.value();
    if (request instanceof QueueOperation.Dequeue && value != null) {
      return new Outcome.Ok<>(new Elements(List.of(value)));
    }
    List<?> drained =
        value instanceof Set<?> ? inEnqueueOrder(event) : ParsedValueHelpers.elements(value);
    return new Outcome.Ok<>(new Elements(drained));
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(new QueueModel(fifo, List.of()));
  }

  private Record enqueue(Event event) {
    Object element = ParsedValueHelpers.present(event.value(), "an element");
    if (!fifo && event.type() == Event.Type.INVOKE) {
      enqueuedAt.put(withKey(event, element), ++enqueues);
    }
    return new QueueOperation.Enqueue(element);
  }

  /** Orders a drained set so that each element, if it is unique, can leave as early as possible. */
  private List<?> inEnqueueOrder(Event drain) {
    ParsedValueHelpers.require(
        !fifo,
        "expected the drained elements in their order, got a set; use --model unordered-queue");
    warnings.add(
        "a drain returned a set; assuming that its elements were dequeued in the order in which they were enqueued");
    return ParsedValueHelpers.elements(drain.value()).stream()
        .sorted(Comparator.comparingLong(each -> enqueuedAt.getOrDefault(withKey(drain, each), 0L)))
        .toList();
  }

  private static List<?> withKey(Event event, Object element) {
    return List.of(Optional.ofNullable(event.fields().get("key")), element);
  }
}
