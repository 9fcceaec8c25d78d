package dev.faultline.family.maelstrom;

import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Message;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the messages that may belong to an operation. A process does not tell which input caused an
 * output, and prints it in a later event, so they are found by time and by the values in them.
 */
final class OperationMessages {
  /** A node may go on with a request for this long after its reply, such as to pass it on. */
  private static final long TAIL_NANOS = 1_000_000;

  private final MessageLog log;
  private final long from;
  private final long to;
  private final long end;
  private final List<Sending> requests;
  private final List<Sending> replies;
  private final Set<Object> values;

  /** Ignores what follows {@code end}, in virtual nanoseconds. */
  OperationMessages(MessageLog log, Operation operation, long end) {
    this.log = log;
    this.from = operation.invoked();
    this.to = Math.min(operation.completed(), Math.max(from, end));
    this.end = end;
    this.requests =
        log.between(from, to)
            .filter(each -> each.from().equals(operation.client()))
            // The client's next operation may begin in the instant in which this one ends.
            .filter(each -> each.time() < operation.completed())
            .toList();
    this.replies =
        log.between(from, to)
            .filter(
                each -> each.to().equals(operation.client()) && log.arrivesBetween(each, from, to))
            .toList();
    this.values = withClient().flatMap(OperationMessages::values).collect(Collectors.toSet());
  }

  List<Sending> requests() {
    return requests;
  }

  Stream<Sending> withClient() {
    return Stream.concat(requests.stream(), replies.stream());
  }

  /** Returns whether a message has a value that the client sent or received. */
  boolean sharesValue(Sending sending) {
    return !Collections.disjoint(values, values(sending).toList());
  }

  /**
   * Returns what was sent during the operation by its node and by the nodes that those messages
   * reached, and then the later messages of its node that have one of its values and were lost.
   */
  List<Sending> withoutClient() {
    Map<NodeId, Long> reachedInEvent = new HashMap<>();
    requests.forEach(request -> reach(request, reachedInEvent));
    Set<NodeId> asked = Set.copyOf(reachedInEvent.keySet());
    List<Sending> found = new ArrayList<>();
    for (Sending sending : log.between(from, to + TAIL_NANOS).toList()) {
      if (isInternal(sending)
          && sending.event() >= reachedInEvent.getOrDefault(sending.from(), Long.MAX_VALUE)
          && (sending.time() <= to || sharesValue(sending))) {
        found.add(sending);
        reach(sending, reachedInEvent);
      }
    }
    log.between(to + TAIL_NANOS + 1, end)
        .filter(each -> asked.contains(each.from()) && log.loss(each).isPresent())
        .filter(each -> isInternal(each) && sharesValue(each))
        .forEach(found::add);
    return found;
  }

  private void reach(Sending sending, Map<NodeId, Long> reachedInEvent) {
    log.delivery(sending)
        .ifPresent(step -> reachedInEvent.merge(step.node(), step.event(), Math::min));
  }

  private static boolean isInternal(Sending sending) {
    return !Message.isClient(sending.from().name()) && !Message.isClient(sending.to().name());
  }

  private static Stream<Object> values(Sending sending) {
    return scalars(((Message) sending.content()).fields());
  }

  private static Stream<Object> scalars(Object value) {
    return switch (value) {
      case Map<?, ?> map -> scalars(map.values());
      case Collection<?> all ->
          all.stream().filter(Objects::nonNull).flatMap(OperationMessages::scalars);
      default -> Stream.of(value);
    };
  }
}
