package dev.faultline.cli.terminal;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** What clients were told, where an answer may not be what they wanted. */
final class Answers {
  private static final int SHOWN = 6;

  private Answers() {}

  /** How often which, the most frequent first; empty where there are no such answers. */
  static Optional<String> of(SortedMap<String, Long> counts) {
    if (counts.isEmpty()) {
      return Optional.empty();
    }
    String most =
        counts.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
            .limit(SHOWN)
            .map(count -> Figures.count(count.getValue()) + " " + count.getKey())
            .collect(Collectors.joining(" · "));
    return Optional.of(counts.size() > SHOWN ? most + " · …" : most);
  }
}
