package dev.faultline.cli.record;

import java.util.ArrayList;
import java.util.List;

/**
 * Cuts the long lists of a printed scenario, such as a million arrival times, which nobody reads.
 */
final class LongLists {
  private static final int MOST_ITEMS = 10_000;
  private static final int SHOWN_ITEMS = 20;

  private LongLists() {}

  /**
   * An item stands for the rest, not a comment: a copy is refused rather than run as another
   * scenario.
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
      if (to - from > MOST_ITEMS) {
        kept.addAll(lines.subList(from, from + SHOWN_ITEMS));
        kept.add(dash + "and " + (to - from - SHOWN_ITEMS) + " more, left out of this page");
      } else {
        kept.addAll(lines.subList(from, to));
      }
      from = to;
    }
    return String.join("\n", kept) + "\n";
  }

  /** With its indentation; empty where no item begins. */
  private static String dash(String line) {
    return line.stripLeading().startsWith("- ") ? line.substring(0, line.indexOf('-') + 2) : "";
  }
}
