package dev.faultline.cli.command.inspect;

import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.search.ProtocolScenarios;
import java.util.List;
import java.util.Locale;

/** Formats the output of {@code list scenarios} without a query: a line for each protocol. */
final class LibraryListing {
  private static final int INDENT = 2;
  private static final int NAME_WIDTH = 20;

  private LibraryListing() {}

  static void addSummaries(List<ProtocolScenarios> protocols, Rows rows) {
    add("protocol", "scenarios", "start with", rows);
    protocols.forEach(
        each -> add(each.protocol(), String.valueOf(each.count()), each.start(), rows));
  }

  private static void add(String protocol, String count, String start, Rows rows) {
    rows.line(
        INDENT,
        String.format(Locale.ROOT, "%s%9s  %s", Rows.pad(protocol, NAME_WIDTH), count, start));
  }

  /** Returns the commands that lead on from the summaries. */
  static List<String> nextSteps(String program) {
    return List.of(
        "'" + program + " run SCENARIO' runs one.",
        "'" + program + " list scenarios PROTOCOL' describes those of a protocol.",
        "'"
            + program
            + " list scenarios WORD...' searches them, and --verbose describes them all.");
  }
}
