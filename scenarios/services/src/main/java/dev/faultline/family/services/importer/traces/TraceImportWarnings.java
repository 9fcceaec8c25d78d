package dev.faultline.family.services.importer.traces;

import dev.faultline.scenario.tree.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects warnings, each with the place of its first occurrence and the number of all. */
final class TraceImportWarnings {
  private final Map<String, Occurrences> occurrences = new LinkedHashMap<>();

  private record Occurrences(Place first, int count) {}

  void add(Place place, String warning) {
    occurrences.merge(
        warning,
        new Occurrences(place, 1),
        (earlier, next) -> new Occurrences(earlier.first(), earlier.count() + 1));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    occurrences.forEach((warning, seen) ->
        lines.add(
            seen.first()
                + ": "
                + warning
                + (seen.count() > 1 ? " (" + seen.count() + " times)" : "")));
    return lines;
  }
}
