package dev.faultline.histories;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The guesses and doubts of reading one history; each is told once, where it first arose. */
final class HistoryParseWarnings {
  private final Map<String, Long> firstLines = new LinkedHashMap<>();

  void add(String warning) {
    add(0, warning);
  }

  void add(long line, String warning) {
    firstLines.putIfAbsent(warning, line);
  }

  List<String> toList() {
    return firstLines.entrySet().stream()
        .map(first ->
            (first.getValue() > 0 ? "line " + first.getValue() + ": " : "") + first.getKey())
        .toList();
  }
}
