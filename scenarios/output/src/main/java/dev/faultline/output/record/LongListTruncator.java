package dev.faultline.output.record;

import java.util.ArrayList;
import java.util.List;

/** Truncates very long lists, such as arrival times, in the scenario shown in a report. */
final class LongListTruncator {
  private static final int MAX_ITEMS = 10_000;
  private static final int SHOWN_ITEMS = 20;

  private LongListTruncator() {}

  /**
   * Replaces the tail of each long list with an invalid item rather than a comment, so that a copy
   * of the text is rejected instead of running as a different scenario.
   */
  static String abbreviated(String yaml) {
    List<String> lines = yaml.lines().toList();
    List<String> kept = new ArrayList<>();
    int from = 0;
    while (from < lines.size()) {
      String dash = dash(lines.get(from));
      int to = from + 1;
      while (!dash.isEmpty() && to < lines.size() && lines.get(to).startsWith(dash)) {
        to++;
      }
      if (to - from > MAX_ITEMS) {
        kept.addAll(lines.subList(from, from + SHOWN_ITEMS));
        kept.add(dash + "and " + (to - from - SHOWN_ITEMS) + " more, left out of this page");
      } else {
        kept.addAll(lines.subList(from, to));
      }
      from = to;
    }
    return String.join("\n", kept) + "\n";
  }

  /** Returns the indentation and dash of a list item, or "" for any other line. */
  private static String dash(String line) {
    return line.stripLeading().startsWith("- ") ? line.substring(0, line.indexOf('-') + 2) : "";
  }
}
