package dev.faultline.cli.command.inspect;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.simulation.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats the output of {@code list protocols}. */
final class ProtocolListing {
  private static final int INDENT = 2;

  /** A longer name shortens only its own summary. */
  private static final int NAME_WIDTH = 20;

  /** Where a description can end and remain true. A comma within a list is no such place. */
  private static final Pattern END_OF_CLAUSE =
      Pattern.compile("[.:;] | \\(|, (?=(with|without|whose|after|and) )");

  private ProtocolListing() {}

  /** Adds one line for each protocol. */
  static void addSummaries(List<Protocol<?>> protocols, Rows rows) {
    for (Protocol<?> protocol : protocols) {
      String name = Rows.pad(protocol.name(), NAME_WIDTH);
      rows.line(INDENT, name + summary(protocol.about(), Rows.WIDTH - INDENT - name.length()));
    }
  }

  /** Shortens a description to the clauses that fit, or else to the words that do. */
  static String summary(String about, int width) {
    String text = about.strip().replaceAll("\\s+", " ");
    if (text.length() <= width) {
      return text;
    }
    if (width < 2) {
      return "";
    }
    return END_OF_CLAUSE
        .matcher(text)
        .results()
        .filter(end -> end.start() < width)
        .map(end -> text.substring(0, end.start()))
        .filter(clauses -> clauses.lastIndexOf('(') <= clauses.lastIndexOf(')'))
        .reduce((shorter, longer) -> longer)
        .map(clauses -> clauses + ".")
        .orElseGet(() -> Rows.wrap(text, width - 1).getFirst() + "…");
  }

  static void addDetails(Protocol<?> protocol, Optional<ModelScope> model, Rows rows) {
    rows.row(protocol.name(), protocol.about());
    rows.row("", "services: " + String.join(", ", protocol.services()));
    model.ifPresent(scope ->
        rows.row("", "modelled: " + scope.describeModelled())
            .row("", "not modelled: " + scope.describeNotModelled()));
    Glossary.settings(protocol)
        .forEach((setting, about) -> rows.row("", "config " + setting + ": " + about));
    Glossary.invariants(protocol)
        .forEach((name, reason) -> rows.row("", "invariant " + name + ": " + reason));
    protocol.flaws().forEach(flaw -> rows.row("", "flaw " + flaw.id() + ": " + flaw.about()));
    protocol
        .diagnosticTypes()
        .forEach(type -> rows.row("", "diagnostic " + type.id() + ": " + type.description()));
  }
}
