package dev.faultline.reports.page;

import java.util.List;

/**
 * The summary that the terminal prints for a run. The page includes it, and so lacks none of its
 * rows.
 *
 * @param text the rows below the verdict, without colours
 * @param highlights the rows that the page repeats on its first screen
 */
public record TerminalSummary(String text, List<Highlight> highlights) {
  public static final TerminalSummary NONE = new TerminalSummary("", List.of());

  public record Highlight(String name, String text) {}

  public TerminalSummary {
    highlights = List.copyOf(highlights);
  }
}
