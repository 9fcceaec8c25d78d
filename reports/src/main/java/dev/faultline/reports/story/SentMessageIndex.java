package dev.faultline.reports.story;

import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Indexes the messages sent in a time range by their sending event, and tracks the lost ones. */
final class SentMessageIndex {
  /** The sent messages, keyed by the event that sent them; never iterated. */
  private final Map<Long, List<Sending>> byEvent = new HashMap<>();

  /** The lost messages, keyed by message number; never iterated. */
  private final Map<Long, Lost> lost = new HashMap<>();

  /** Indexes the messages sent in {@code [from, to]}, in virtual nanoseconds. */
  SentMessageIndex(Recording recording, long from, long to) {
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending && sending.time() >= from && sending.time() <= to) {
        byEvent.computeIfAbsent(sending.event(), event -> new ArrayList<>()).add(sending);
      }
    }
    BinarySearch.since(from, recording.lost(), Lost::time).stream()
        .takeWhile(message -> message.time() <= to)
        .forEach(message -> lost.put(message.message(), message));
  }

  List<Sending> of(long event) {
    return byEvent.getOrDefault(event, List.of());
  }

  Optional<Lost> loss(Sending sending) {
    return Optional.ofNullable(lost.get(sending.message()));
  }
}
