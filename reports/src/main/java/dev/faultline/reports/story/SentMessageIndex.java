package dev.faultline.reports.story;

import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Looks up the messages that an event sent in a time range, and the lost ones among them. */
final class SentMessageIndex {
  private static final int MAX_EVENTS_IN_FLIGHT = 2_000;

  private final Recording recording;
  private final long from;
  private final long to;

  /** The lost messages, keyed by message number; never iterated. */
  private final Map<Long, Lost> lost = new HashMap<>();

  /** Covers the messages sent in {@code [from, to]}, in virtual nanoseconds. */
  SentMessageIndex(Recording recording, long from, long to) {
    this.recording = recording;
    this.from = from;
    this.to = to;
    BinarySearch.since(from, recording.lost(), Lost::time).stream()
        .takeWhile(message -> message.time() <= to)
        .forEach(message -> lost.put(message.message(), message));
  }

  List<Sending> of(long event) {
    List<Sending> sent = new ArrayList<>();
    for (Happening happening : recording.after(event)) {
      if (happening instanceof Sending sending
          && sending.event() == event
          && sending.time() >= from
          && sending.time() <= to) {
        sent.add(sending);
      }
    }
    return sent;
  }

  /** Returns how a lost message was sent, if that was among the last events before its loss. */
  Optional<Sending> sending(Lost message) {
    long last =
        recording.events()
            - BinarySearch.since(message.time() + 1, recording.steps(), Step::time).size();
    return LongStream.iterate(
            last, event -> event > Math.max(0, last - MAX_EVENTS_IN_FLIGHT), event -> event - 1)
        .boxed()
        .flatMap(event -> of(event).stream())
        .filter(each -> each.message() == message.message())
        .findFirst();
  }

  Optional<Lost> loss(Sending sending) {
    return Optional.ofNullable(lost.get(sending.message()));
  }
}
