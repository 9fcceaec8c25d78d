package dev.faultline.reports.story;

import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.trace.TraceEntry.Lost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the events of a part of a run sent, and which of it was lost. */
final class Sendings {
  /** Never iterated. */
  private final Map<Long, List<Sending>> byEvent = new HashMap<>();

  /** By the number of the message; never iterated. */
  private final Map<Long, Lost> lost = new HashMap<>();

  /**
   * @param from virtual nanoseconds, inclusive, as is {@code to}
   */
  Sendings(Recording recording, long from, long to) {
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending && sending.time() >= from && sending.time() <= to) {
        byEvent.computeIfAbsent(sending.event(), event -> new ArrayList<>()).add(sending);
      }
    }
    Moments.since(from, recording.lost(), Lost::time).stream()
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
