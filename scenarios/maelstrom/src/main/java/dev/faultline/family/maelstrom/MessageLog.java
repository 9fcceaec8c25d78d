package dev.faultline.family.maelstrom;

import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages of a recorded run, and what became of each. No map is iterated. */
final class MessageLog {
  private final List<Sending> sent = new ArrayList<>();
  private final Map<Long, Step> deliveries = new HashMap<>();
  private final Map<Long, Lost> losses = new HashMap<>();
  private final Map<Long, Sending> answersByEvent = new HashMap<>();

  MessageLog(Recording recording) {
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending && sending.content() instanceof Message) {
        if (isService(sending.from())) {
          answersByEvent.put(sending.event(), sending);
        } else {
          sent.add(sending);
        }
      } else if (happening instanceof Step step && step.content() instanceof Message) {
        deliveries.putIfAbsent(step.message(), step);
      }
    }
    recording.lost().forEach(lost -> losses.put(lost.message(), lost));
  }

  static boolean isService(NodeId node) {
    return BuiltInService.NAMES.contains(node.name());
  }

  /** Returns the messages that servers and clients sent in a time range, in order. */
  Stream<Sending> between(long from, long to) {
    return BinarySearch.since(from, sent, Sending::time).stream()
        .takeWhile(sending -> sending.time() <= to);
  }

  Optional<Step> delivery(Sending sending) {
    return Optional.ofNullable(deliveries.get(sending.message()));
  }

  boolean arrivesBetween(Sending sending, long from, long to) {
    return delivery(sending).filter(step -> from <= step.time() && step.time() <= to).isPresent();
  }

  Optional<Lost> loss(Sending sending) {
    return Optional.ofNullable(losses.get(sending.message()));
  }

  /** Returns the answer to a request, if it went to a service. */
  Optional<Sending> answer(Sending request) {
    return delivery(request).map(step -> answersByEvent.get(step.event()));
  }

  /** Returns the events that send and receive a message, and a service's answer to it. */
  Stream<Long> events(Sending sending) {
    return Stream.concat(Stream.of(sending), answer(sending).stream())
        .flatMap(each ->
            Stream.concat(Stream.of(each.event()), delivery(each).map(Step::event).stream()));
  }
}
