package dev.faultline.cli.debug;

import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The debugger commands that move through a run. */
final class NavigationCommands {
  private final DebuggedRun debugged;
  private final EventPrinter printer;
  private final NodeAndFactNames runNames;
  private final List<FactBreakpoint> breakpoints = new ArrayList<>();

  NavigationCommands(DebuggedRun debugged, EventPrinter printer, NodeAndFactNames runNames) {
    this.debugged = debugged;
    this.printer = printer;
    this.runNames = runNames;
  }

  List<Command> commands() {
    return List.of(
        new Command("step [N]", "advances one event, or N", this::step),
        new Command(
            "next [NODE] FACT|violation",
            "runs until that fact is reported, or to a violation",
            this::next),
        new Command("back [N]", "goes back one event, or N", this::back),
        new Command("goto T|#EVENT", "goes to a time such as 12.4s, or to an event", this::goTo),
        new Command(
            "break when [NODE] FACT",
            "sets a breakpoint; 'break' alone clears them all",
            this::breakAt),
        new Command("run", "runs to the next breakpoint, or to the end", this::run));
  }

  private void step(CommandArguments words) {
    long count = count(words);
    debugged.cursor().resume(StopCondition.atEvent(debugged.here().events() + count));
    List<DebuggerStep> steps = debugged.here().steps();
    long shown = steps.stream().mapToLong(step -> step.events().size()).sum();
    if (shown < count && debugged.here().result().isEmpty()) {
      printer.printFaint(NumberFormats.count(count - shown, "event") + " before these");
    }
    steps.forEach(step -> {
      printer.printLost(step);
      printer.print(step);
    });
    end();
  }

  private void back(CommandArguments words) {
    debugged.cursor().back(count(words));
    print();
  }

  private static long count(CommandArguments words) {
    long count =
        words.next().map(word -> CommandArguments.count(word, "a number of events")).orElse(1L);
    words.end();
    return count;
  }

  private void next(CommandArguments words) {
    String first = words.next("a fact such as BecameLeader, or 'violation'");
    boolean toTheEnd =
        words.isEmpty() && runNames.factOrViolation(first).equals(NodeAndFactNames.VIOLATION);
    if (toTheEnd) {
      nextViolation();
    } else {
      debugged.cursor().resume(StopCondition.atFact(List.of(breakpoint(first, words))));
      print();
    }
  }

  /** Runs to the end, where the history is checked, then goes back to the offending operation. */
  private void nextViolation() {
    long from = debugged.here().events();
    debugged.cursor().resume(StopCondition.NEVER);
    for (Violation violation :
        debugged.here().result().map(RunResult::violations).orElse(List.of())) {
      long event =
          violation
              .anomaly()
              .map(anomaly -> debugged.completionEvent(anomaly.offender()).orElse(0))
              .orElse(0L);
      if (event > from) {
        debugged.cursor().goTo(event);
        printer.print(debugged.here().steps().getLast());
        printer.printOffender(violation);
        return;
      }
    }
    print();
  }

  /** Parses {@code [NODE] FACT}. */
  private FactBreakpoint breakpoint(String first, CommandArguments words) {
    Optional<NodeId> node = words.isEmpty() ? Optional.empty() : Optional.of(runNames.node(first));
    FactBreakpoint breakpoint = new FactBreakpoint(runNames.fact(words.next().orElse(first)), node);
    words.end();
    return breakpoint;
  }

  private void goTo(CommandArguments words) {
    String place = words.next("a time such as 12.4s or an event such as #905");
    words.end();
    if (place.startsWith("#")) {
      debugged.cursor().goTo(CommandArguments.event(place));
    } else {
      debugged.cursor().goToTime(CommandArguments.moment(place));
    }
    print();
  }

  private void breakAt(CommandArguments words) {
    if (words.isEmpty()) {
      printer.println(
          breakpoints.isEmpty() ? "no breakpoints" : "cleared the breakpoints " + breakpoints);
      breakpoints.clear();
      return;
    }
    String first = words.next("'when'");
    String word = first.equals("when") ? words.next("a fact such as BecameLeader") : first;
    FactBreakpoint breakpoint = breakpoint(word, words);
    breakpoints.add(breakpoint);
    printer.println("'run' stops when " + breakpoint);
  }

  private void run(CommandArguments words) {
    words.end();
    StopCondition stop =
        breakpoints.isEmpty() ? StopCondition.NEVER : StopCondition.atFact(breakpoints);
    debugged.cursor().resume(stop);
    print();
  }

  private void print() {
    List<DebuggerStep> steps = debugged.here().steps();
    if (!steps.isEmpty()) {
      printer.print(steps.getLast());
    }
    end();
  }

  private void end() {
    debugged.here().result().ifPresent(printer::print);
  }
}
