package dev.faultline.cli.debug;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.execution.StepText;
import dev.faultline.network.Envelope;
import dev.faultline.simulation.Flight;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Tells what happens, in lines that fit the terminal. */
final class Narrator {
  private static final int LEAST_WIDTH = 40;
  private static final String INDENT = "    ";

  private final Screen screen;
  private final PrintWriter out;
  private final Ink ink;

  Narrator(Screen screen) {
    this.screen = screen;
    this.out = screen.out();
    this.ink = screen.ink();
  }

  /** A line, broken where it is too wide. */
  void say(String text) {
    say("", text, UnaryOperator.identity());
  }

  /** A line that belongs to the one above. */
  void detail(String text) {
    say(INDENT, text, UnaryOperator.identity());
  }

  /** A line that belongs to the one above, and may be skipped. */
  void aside(String text) {
    say(INDENT, text, ink::faint);
  }

  /**
   * A text, broken where it is too wide.
   *
   * @param indent before each line
   * @param look of each line
   */
  void say(String indent, String text, UnaryOperator<String> look) {
    int columns = Math.max(LEAST_WIDTH, screen.width().getAsInt()) - indent.length();
    for (String line : Rows.wrap(ink.legible(text), columns)) {
      out.println(indent + look.apply(line));
    }
    out.flush();
  }

  /** A line that is never broken, so that it can be copied. */
  void whole(String text) {
    out.println(ink.legible(text));
    out.flush();
  }

  /**
   * A name and a value.
   *
   * @param column how wide the column of names is
   */
  void row(String name, int column, String value) {
    int columns = Math.max(LEAST_WIDTH, screen.width().getAsInt()) - column - 2;
    String margin = name + " ".repeat(column - name.length() + 2);
    for (String line : Rows.wrap(ink.legible(value), columns)) {
      out.println(ink.faint(margin) + line);
      margin = " ".repeat(margin.length());
    }
    out.flush();
  }

  /** Messages that reached nobody before the event of a step. */
  void tellLost(Step step) {
    for (Lost lost : step.all(Lost.class)) {
      if (!isOfStep(lost, step)) {
        say("", Figures.moment(lost.time()) + "  " + StepText.of(lost), ink::faint);
      }
    }
  }

  /** A step, and all that came of it. */
  void tell(Step step) {
    for (Handled event : step.events()) {
      tell(event, step);
      sent(step, event).forEach(this::aside);
    }
  }

  /** An event of a step, and what its node reported. */
  void tell(Handled event, Step step) {
    say(headline(event));
    for (Reported fact : step.all(Reported.class)) {
      if (fact.event() == event.id()) {
        say(INDENT, fact.node() + " " + fact.fact().inWords(), ink::strong);
      }
    }
  }

  private static boolean isOfStep(Lost lost, Step step) {
    return step.events().stream().anyMatch(event -> event.id() == lost.event());
  }

  /** Where it is and what it is: {@code "#905 1.794 s n5 handles AppendReply from n1"}. */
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
    return "#" + event.id() + "  " + Figures.moment(event.time()) + "  " + StepText.of(bare);
  }

  /** What an event sent, a line for each kind of message. */
  private static List<String> sent(Step step, Handled event) {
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

  /** A message on its way: {@code "AppendEntries n3 → n4"}. */
  static String text(Flight flight) {
    String type = Envelope.typeOf(flight.message()).getSimpleName();
    return type + " " + flight.from() + " → " + flight.to();
  }

  /** The end of a run, and what is broken. */
  void tell(RunResult result) {
    say("");
    String end =
        " after "
            + Figures.count(result.events(), "event")
            + ", at "
            + Figures.moment(result.end());
    switch (result.verdict()) {
      case PASS -> say("", "PASS" + end, ink::good);
      case UNDECIDED -> say("", "UNDECIDED" + end, ink::doubtful);
      case VIOLATION -> say("", "VIOLATION" + end, ink::bad);
    }
    result.violations().forEach(this::tell);
  }

  /** A violation whose offending operation has just returned; the run goes on from there. */
  void tellOffence(Violation violation) {
    say("");
    say("", "VIOLATION by the operation that returns here", ink::bad);
    tell(violation);
  }

  private void tell(Violation violation) {
    say("", violation.check() + ": " + violation.headline(), ink::strong);
    if (violation.anomaly().isPresent()) {
      detail(violation.message());
    }
    for (Sighting fact : violation.evidence()) {
      detail(
          "#"
              + fact.event()
              + "  "
              + Figures.moment(fact.time())
              + "  "
              + fact.node()
              + " "
              + fact.fact().inWords());
    }
  }
}
