package dev.faultline.debugger;

import dev.faultline.execution.TraceStepFormatter;
import dev.faultline.simulation.InFlightMessage;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The debugger commands that show the state of a run. */
final class InspectCommands {
  private final DebuggedRun debugged;
  private final EventPrinter printer;
  private final DebuggerNameIndex runNames;
  private Map<NodeId, NodeState> before;
  private Map<NodeId, NodeState> now;
  private String place;

  InspectCommands(DebuggedRun debugged, EventPrinter printer, DebuggerNameIndex runNames) {
    this.debugged = debugged;
    this.printer = printer;
    this.runNames = runNames;
    this.now = states();
    this.before = now;
    this.place = place();
  }

  List<DebuggerCommand> commands() {
    return List.of(
        new DebuggerCommand(
            "view [NODE]", "shows the state of a node, or of all servers", this::view),
        new DebuggerCommand("diff", "shows how the last move changed that state", this::diff),
        new DebuggerCommand(
            "show [MESSAGE]", "prints the last event, or a message in flight, in full", this::show),
        new DebuggerCommand(
            "why [#EVENT]", "shows the causes of the last event, or of another", this::why));
  }

  /** Takes new snapshots of the nodes for {@code diff}, if the last command moved the cursor. */
  void updateSnapshots() {
    if (!place().equals(place)) {
      place = place();
      before = now;
      now = states();
    }
  }

  private String place() {
    return debugged.scenario().faults().size() + " " + debugged.here().events();
  }

  private Map<NodeId, NodeState> states() {
    Map<NodeId, NodeState> states = new LinkedHashMap<>();
    Stream.concat(runNames.servers().stream(), runNames.others().stream())
        .forEach(node -> states.put(node, state(node)));
    return states;
  }

  private NodeState state(NodeId node) {
    return debugged.here().query(run -> NodeState.of(node, run));
  }

  private void view(DebuggerCommandArguments words) {
    Optional<String> name = words.next();
    words.end();
    if (name.isEmpty()) {
      viewServers();
      return;
    }
    NodeId node = runNames.node(name.get());
    NodeState state = state(node);
    if (state.parts().isEmpty()) {
      printer.println(node + (state.isDown() ? " is down" : " is up"));
    }
    int width = state.parts().keySet().stream().mapToInt(String::length).max().orElse(0);
    state.parts().forEach((part, value) -> printer.row(part, width, value));
  }

  /** Prints the state of each server, and the fields common to all running servers once. */
  private void viewServers() {
    Map<NodeId, NodeState> servers = new LinkedHashMap<>();
    runNames.servers().forEach(server -> servers.put(server, state(server)));
    Map<String, String> common = NodeState.common(servers.values());
    int column = servers.keySet().stream().mapToInt(node -> node.name().length()).max().orElse(0);
    servers.forEach((server, state) -> printer.row(server.name(), column, state.without(common)));
    if (!common.isEmpty()) {
      printer.row("all", column, NodeState.inLine(common));
    }
  }

  private void diff(DebuggerCommandArguments words) {
    words.end();
    boolean any = false;
    for (Map.Entry<NodeId, NodeState> each : now.entrySet()) {
      List<String> changes =
          each.getValue().changesSince(before.getOrDefault(each.getKey(), each.getValue()));
      changes.forEach(change -> printer.println(each.getKey() + "  " + change));
      any |= !changes.isEmpty();
    }
    if (!any) {
      printer.println("the last move changed no node's visible state");
    }
  }

  private void show(DebuggerCommandArguments words) {
    if (words.isEmpty()) {
      DebuggerStep last = debugged.here().steps().getLast();
      last.entries().forEach(entry -> printer.println(TraceStepFormatter.of(entry)));
    } else {
      InFlightMessage flight = debugged.flight(words);
      printer.println(flight.message().toString());
    }
  }

  private void why(DebuggerCommandArguments words) {
    long event = words.next().map(DebuggerCommandArguments::event).orElse(debugged.here().events());
    words.end();
    if (event > debugged.here().events()) {
      throw new CommandException(
          "there is no event " + event + " so far; the last one is " + debugged.here().events());
    }
    new CausalChainPrinter(debugged, printer).print(event);
  }
}
