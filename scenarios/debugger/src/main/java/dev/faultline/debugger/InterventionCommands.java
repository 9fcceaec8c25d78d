package dev.faultline.debugger;

import dev.faultline.simulation.InFlightMessage;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The debugger commands that change a run, list its messages in flight, or save it. */
record InterventionCommands(
    DebuggedRun debugged,
    EventPrinter printer,
    DebuggerNameIndex runNames,
    SaveDestination archive) {

  List<DebuggerCommand> commands() {
    return List.of(
        new DebuggerCommand(
            "inflight", "lists the messages in flight, with their numbers", this::inFlight),
        new DebuggerCommand(
            "deliver MESSAGE", "delivers a message now", words -> deliver(debugged.flight(words))),
        new DebuggerCommand(
            "drop MESSAGE", "drops a message", words -> drop(debugged.flight(words))),
        new DebuggerCommand(
            "crash NODE", "crashes a node now", words -> applyToNode(words, debugged::crash)),
        new DebuggerCommand(
            "restart NODE",
            "starts a node that is down",
            words -> applyToNode(words, debugged::restart)),
        new DebuggerCommand("undo", "undoes the last deliver, drop, crash or restart", this::undo),
        new DebuggerCommand(
            "save FILE", "saves the scenario with your changes as faults", this::save));
  }

  private void inFlight(DebuggerCommandArguments words) {
    words.end();
    List<InFlightMessage> flights = debugged.inFlight();
    if (flights.isEmpty()) {
      printer.println("no message is in flight");
    }
    for (InFlightMessage flight : flights) {
      String arrives =
          debugged.scenario().schedule().isPresent()
              ? ""
              : ", arrives at " + NumberFormats.moment(flight.arrives());
      printer.println(flight.sent() + "  " + EventPrinter.text(flight) + arrives);
    }
  }

  private void drop(InFlightMessage flight) {
    debugged.drop(flight);
    printer.println("message " + flight.sent() + " is lost: " + EventPrinter.text(flight));
  }

  private void deliver(InFlightMessage flight) {
    debugged.deliver(flight);
    List<DebuggerStep> newSteps = debugged.here().newSteps();
    Optional<Lost> loss =
        newSteps.stream()
            .flatMap(step -> step.all(Lost.class).stream())
            .filter(lost -> lost.message() == flight.sent())
            .findFirst();
    boolean handled =
        newSteps.stream()
            .flatMap(step -> step.events().stream())
            .anyMatch(event -> event.message() == flight.sent());
    if (loss.isPresent()) {
      String lost = "message " + flight.sent() + " is lost, because " + reason(loss.get());
      printer.println(lost + ": " + EventPrinter.text(flight));
    } else if (!handled) {
      printer.println(
          "message " + flight.sent() + " waits until " + flight.to() + " can handle it");
    }
    print();
  }

  /** Describes why a message in flight was lost. */
  private static String reason(Lost lost) {
    return switch (lost.why()) {
      case "down" -> lost.to() + " is down";
      case "unsent" -> lost.from() + " went down before it had left";
      case "cut" -> "the link is cut";
      case "corrupt" -> "it was corrupted in transit";
      case "disconnected" -> "a crash ended its connection";
      default -> "the network lost it";
    };
  }

  private void applyToNode(DebuggerCommandArguments words, Consumer<NodeId> edit) {
    NodeId node = runNames.node(words.next("a node such as " + runNames.servers().getFirst()));
    words.end();
    edit.accept(node);
    print();
  }

  private void undo(DebuggerCommandArguments words) {
    words.end();
    debugged.undo();
    printer.println("undone");
    printer.print(debugged.here().steps().getLast());
  }

  private void save(DebuggerCommandArguments words) {
    String file = words.next("the name of a file");
    words.end();
    RunResult end = debugged.finalResult();
    try {
      String command = archive.keep(file, debugged.yaml(end));
      printer.printUnwrapped(command);
    } catch (IOException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
    printer.printDetail("ends with " + end.verdict() + broken(end));
  }

  private static String broken(RunResult end) {
    return end.violations().isEmpty() ? "" : " of " + end.violations().getFirst().check();
  }

  private void print() {
    debugged.here().newSteps().forEach(printer::print);
    debugged.here().result().ifPresent(printer::print);
  }
}
