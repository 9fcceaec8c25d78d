package dev.faultline.output.terminal;

import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Formats how often clients got each kind of response, such as a rejection. */
final class ResponseCountFormatter {
  private static final int SHOWN = 6;

  private ResponseCountFormatter() {}

  /** Lists the most frequent kinds first; empty if no responses were counted by kind. */
  static Optional<String> of(SortedMap<String, Long> counts) {
    if (counts.isEmpty()) {
      return Optional.empty();
    }
    String most =
        counts.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
            .limit(SHOWN)
            .map(count -> NumberFormats.count(count.getValue()) + " " + count.getKey())
            .collect(Collectors.joining(" · "));
    return Optional.of(counts.size() > SHOWN ? most + " · …" : most);
  }
}
