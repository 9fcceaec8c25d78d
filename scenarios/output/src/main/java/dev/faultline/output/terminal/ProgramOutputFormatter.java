package dev.faultline.output.terminal;

import dev.faultline.recording.NodeLog;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the stacks and logs of programs. Lines are not wrapped, so they can be searched for. */
public final class ProgramOutputFormatter {
  private static final int MAX_LINE_LENGTH = 240;

  private ProgramOutputFormatter() {}

  /** Adds all frames, with an empty line before each thread or cause. */
  static void stacks(Rows rows, int indent, String stacks) {
    boolean followsFrame = true;
    for (String line : stacks.lines().toList()) {
      boolean isFrame = line.startsWith(" ");
      if (followsFrame && !isFrame) {
        rows.gap();
      }
      rows.line(indent, OutputSanitizer.of(line));
      followsFrame = isFrame;
    }
  }

  /** Adds the exceptions and stacks that explain a lack of progress. */
  public static void diagnosis(Rows rows, int indent, String text) {
    stacks(
        rows,
        indent,
        text.lines().map(ProgramOutputFormatter::shortened).collect(Collectors.joining("\n")));
  }

  /** Adds the one line of an excerpt. */
  static void error(Rows rows, NodeLogExcerpt excerpt, NodeNames names) {
    NodeLog.Line line = excerpt.entries().getFirst().line();
    rows.line(
        2,
        names.in(excerpt.node().name())
            + " logged at "
            + NumberFormats.moment(line.time())
            + ": "
            + shortened(line.signed()));
  }

  /** Returns a paragraph for each node. */
  static String logs(List<NodeLogExcerpt> excerpts, TerminalStyle ink) {
    Rows rows = new Rows(ink);
    int width =
        excerpts.stream()
            .flatMap(excerpt -> excerpt.entries().stream())
            .mapToInt(entry -> NumberFormats.moment(entry.line().time()).length())
            .max()
            .orElse(0);
    for (NodeLogExcerpt excerpt : excerpts) {
      rows.gap().line(2, ink.strong("From the log of " + excerpt.node()));
      for (NodeLogExcerpt.Entry entry : excerpt.entries()) {
        if (entry.skipped() > 0) {
          rows.line(5 + width, ink.faint("… " + NumberFormats.count(entry.skipped(), "line")));
        }
        String moment = NumberFormats.moment(entry.line().time());
        rows.line(
            4 + width - moment.length(),
            ink.faint(moment) + " " + shortened(entry.line().signed()));
      }
    }
    return rows.toString();
  }

  private static String shortened(String line) {
    return line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "…";
  }
}
