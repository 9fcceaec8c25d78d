package dev.faultline.cli.importer.traces;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects warnings, and counts the repetitions of each. */
final class Warnings {
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  void add(String warning) {
    counts.merge(warning, 1, Integer::sum);
  }

  void addIf(boolean applies, String warning) {
    if (applies) {
      add(warning);
    }
  }

  List<String> lines() {
    return counts.entrySet().stream()
        .map(
            each -> each.getKey() + (each.getValue() > 1 ? " (" + each.getValue() + " times)" : ""))
        .toList();
  }
}
