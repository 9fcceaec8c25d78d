package dev.faultline.debugger;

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
  private final DebuggerNameIndex runNames;
  private final List<FactBreakpoint> breakpoints = new ArrayList<>();

  NavigationCommands(DebuggedRun debugged, EventPrinter printer, DebuggerNameIndex runNames) {
    this.debugged = debugged;
    this.printer = printer;
    this.runNames = runNames;
  }

  List<DebuggerCommand> commands() {
    return List.of(
        new DebuggerCommand("step [N]", "advances one event, or N", this::step),
        new DebuggerCommand(
            "next [NODE] FACT|violation",
            "runs until that fact is reported, or to a violation",
            this::next),
        new DebuggerCommand("back [N]", "goes back one event, or N", this::back),
        new DebuggerCommand(
            "goto T|#EVENT", "goes to a time such as 12.4s, or to an event", this::goTo),
        new DebuggerCommand(
            "break when [NODE] FACT",
            "sets a breakpoint; 'break' alone clears them all",
            this::breakAt),
        new DebuggerCommand("run", "runs to the next breakpoint, or to the end", this::run));
  }

  private void step(DebuggerCommandArguments words) {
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

  private void back(DebuggerCommandArguments words) {
    debugged.cursor().back(count(words));
    print();
  }

  private static long count(DebuggerCommandArguments words) {
    long count =
        words
            .next()
            .map(word -> DebuggerCommandArguments.count(word, "a number of events"))
            .orElse(1L);
    words.end();
    return count;
  }

  private void next(DebuggerCommandArguments words) {
    String first = words.next("a fact such as BecameLeader, or 'violation'");
    boolean toTheEnd =
        words.isEmpty() && runNames.factOrViolation(first).equals(DebuggerNameIndex.VIOLATION);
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
  private FactBreakpoint breakpoint(String first, DebuggerCommandArguments words) {
    Optional<NodeId> node = words.isEmpty() ? Optional.empty() : Optional.of(runNames.node(first));
    FactBreakpoint breakpoint = new FactBreakpoint(runNames.fact(words.next().orElse(first)), node);
    words.end();
    return breakpoint;
  }

  private void goTo(DebuggerCommandArguments words) {
    String place = words.next("a time such as 12.4s or an event such as #905");
    words.end();
    if (place.startsWith("#")) {
      debugged.cursor().goTo(DebuggerCommandArguments.event(place));
    } else {
      debugged.cursor().goToTime(DebuggerCommandArguments.moment(place));
    }
    print();
  }

  private void breakAt(DebuggerCommandArguments words) {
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

  private void run(DebuggerCommandArguments words) {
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
