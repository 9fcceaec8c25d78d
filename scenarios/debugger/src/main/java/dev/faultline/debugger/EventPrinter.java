package dev.faultline.debugger;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.execution.TraceStepFormatter;
import dev.faultline.network.NamedMessage;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.simulation.InFlightMessage;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NumberFormats;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Prints events and results, wrapped to the terminal's width. */
final class EventPrinter {
  private static final int MIN_WIDTH = 40;
  private static final String INDENT = "    ";

  private final Screen screen;
  private final PrintWriter out;
  private final TerminalStyle ink;

  EventPrinter(Screen screen) {
    this.screen = screen;
    this.out = screen.out();
    this.ink = screen.ink();
  }

  void println(String text) {
    println("", text, UnaryOperator.identity());
  }

  void printDetail(String text) {
    println(INDENT, text, UnaryOperator.identity());
  }

  void printFaint(String text) {
    println(INDENT, text, ink::faint);
  }

  /** Prints wrapped text, with each line indented and styled. */
  void println(String indent, String text, UnaryOperator<String> style) {
    int columns = Math.max(MIN_WIDTH, screen.width().getAsInt()) - indent.length();
    for (String line : Rows.wrap(ink.legible(text), columns)) {
      out.println(indent + style.apply(line));
    }
    out.flush();
  }

  /** Prints a line without wrapping, so that it can be copied. */
  void printUnwrapped(String text) {
    out.println(ink.legible(text));
    out.flush();
  }

  /** Prints a name and a value in two columns, the first of them {@code column} wide. */
  void row(String name, int column, String value) {
    int columns = Math.max(MIN_WIDTH, screen.width().getAsInt()) - column - 2;
    String margin = name + " ".repeat(column - name.length() + 2);
    for (String line : Rows.wrap(ink.legible(value), columns)) {
      out.println(ink.faint(margin) + line);
      margin = " ".repeat(margin.length());
    }
    out.flush();
  }

  /** Prints the messages that were lost before the event of a step. */
  void printLost(DebuggerStep step) {
    for (Lost lost : step.all(Lost.class)) {
      if (!isOfStep(lost, step)) {
        println(
            "", NumberFormats.moment(lost.time()) + "  " + TraceStepFormatter.of(lost), ink::faint);
      }
    }
  }

  /** Prints the events of a step, with their facts and sent messages. */
  void print(DebuggerStep step) {
    for (Handled event : step.events()) {
      print(event, step);
      sent(step, event).forEach(this::printFaint);
    }
    step.logLines().forEach(this::printFaint);
  }

  /** Prints an event and the facts that it reported. */
  void print(Handled event, DebuggerStep step) {
    println(headline(event));
    for (Reported fact : step.all(Reported.class)) {
      if (fact.event() == event.id()) {
        println(INDENT, fact.node() + " " + fact.fact().describe(), ink::strong);
      }
    }
  }

  private static boolean isOfStep(Lost lost, DebuggerStep step) {
    return step.events().stream().anyMatch(event -> event.id() == lost.event());
  }

  /** Returns a line such as {@code "#905 1.794 s n5 handles AppendReply from n1"}. */
  static String headline(Handled event) {
    Handled bare =
        new Handled(
            event.id(),
            event.time(),
            event.kind(),
            event.node(),
            event.peer(),
            event.type(),
            "",
            event.cause(),
            event.message());
    return "#"
        + event.id()
        + "  "
        + NumberFormats.moment(event.time())
        + "  "
        + TraceStepFormatter.of(bare);
  }

  /** Returns a line for each type of message that an event sent. */
  private static List<String> sent(DebuggerStep step, Handled event) {
    Map<String, List<String>> byType = new LinkedHashMap<>();
    for (Sent sent : step.all(Sent.class)) {
      if (sent.event() == event.id()) {
        byType
            .computeIfAbsent(sent.type(), type -> new ArrayList<>())
            .add(sent.to() + " (" + sent.message() + ")");
      }
    }
    List<String> lines = new ArrayList<>();
    byType.forEach((type, to) -> lines.add("sends " + type + " to " + String.join(", ", to)));
    return lines;
  }

  /** Describes a message in flight, such as {@code "AppendEntries n3 → n4"}. */
  static String text(InFlightMessage flight) {
    String type = NamedMessage.typeNameOf(flight.message());
    return type + " " + flight.from() + " → " + flight.to();
  }

  /** Prints the verdict and the violations of a finished run. */
  void print(RunResult result) {
    println("");
    String end =
        " after "
            + NumberFormats.count(result.events(), "event")
            + ", at "
            + NumberFormats.moment(result.end());
    switch (result.verdict()) {
      case PASS -> println("", "PASS" + end, ink::good);
      case UNDECIDED -> println("", "UNDECIDED" + end, ink::doubtful);
      case VIOLATION -> println("", "VIOLATION" + end, ink::bad);
    }
    result.violations().forEach(this::print);
  }

  /** Prints a violation whose offending operation has just returned. */
  void printOffender(Violation violation) {
    println("");
    println("", "VIOLATION by the operation that returns here", ink::bad);
    print(violation);
  }

  private void print(Violation violation) {
    println("", violation.check() + ": " + violation.headline(), ink::strong);
    if (violation.anomaly().isPresent()) {
      printDetail(violation.message());
    }
    for (Sighting fact : violation.evidence()) {
      String place = "#" + fact.event() + "  " + NumberFormats.moment(fact.time());
      printDetail(place + "  " + fact.node() + " " + fact.fact().describe());
    }
  }
}
