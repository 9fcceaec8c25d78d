package dev.faultline.cli.watch;

import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/** The main figures that differ between two results, the most important first. */
record FigureChanges(List<Change> all) {
  private static final int MAX_LINES = 12;
  private static final String ABSENT = "-";

  record Change(String name, String before, String after) {}

  static FigureChanges between(
      SequencedMap<String, String> before, SequencedMap<String, String> after) {
    // A figure that is gone, such as a check that is no longer broken, keeps its position.
    List<String> names = new ArrayList<>(after.keySet());
    int position = 0;
    for (String name : before.keySet()) {
      if (!after.containsKey(name)) {
        names.add(Math.min(position, names.size()), name);
      }
      position++;
    }
    return new FigureChanges(
        names.stream()
            .map(name ->
                new Change(
                    name, before.getOrDefault(name, ABSENT), after.getOrDefault(name, ABSENT)))
            .filter(change -> !change.before().equals(change.after()))
            .toList());
  }

  /** Returns the first changes as a table. */
  List<String> lines() {
    if (all.isEmpty()) {
      return List.of("none of the main figures");
    }
    List<Change> shown = all.subList(0, Math.min(all.size(), MAX_LINES));
    int width = shown.stream().mapToInt(change -> change.name().length()).max().orElseThrow();
    List<String> lines = new ArrayList<>();
    for (Change change : shown) {
      String gap = " ".repeat(width + 2 - change.name().length());
      lines.add(change.name() + gap + change.before() + " → " + change.after());
    }
    if (all.size() > shown.size()) {
      lines.add("and " + NumberFormats.count(all.size() - shown.size()) + " more");
    }
    return lines;
  }
}
