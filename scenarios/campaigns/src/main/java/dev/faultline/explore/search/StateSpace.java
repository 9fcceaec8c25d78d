package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.ModelRun;
import dev.faultline.explore.model.ModelSystem;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The global states of a system within bounds, with the tables that their successors come from. */
public final class StateSpace {
  final SearchBounds bounds;
  final Budgets budgets;
  final MonitorTable monitors;
  final NodeTable nodes;
  final IgnoredMessages ignored;
  final int firstMonitor;
  final int firstMessage;
  private final ModelSystem system;
  private final StateHasher hasher = new StateHasher();

  public StateSpace(ModelSystem system, SearchBounds bounds, List<Supplier<Monitor>> checks) {
    this.system = system;
    this.bounds = bounds;
    this.budgets = new Budgets(bounds);
    this.monitors = new MonitorTable(checks, hasher);
    this.nodes = new NodeTable(system, bounds, budgets, hasher, monitors);
    this.ignored = new IgnoredMessages(nodes);
    this.firstMonitor = GlobalState.FIRST_NODE + system.nodes().size();
    this.firstMessage = firstMonitor + monitors.monitors();
  }

  /** Returns a run that is in the root state. */
  ModelRun start() {
    return new ModelRun(system, hasher);
  }

  /**
   * Returns the state after the scenario's own schedule, or before any node starts.
   *
   * @throws ViolationException if that schedule violates a check
   */
  int[] root() {
    ModelRun run = start();
    List<NodeId> ids = system.nodes();
    return Stream.of(
            IntStream.of(0),
            IntStream.range(0, ids.size()).map(i -> nodes.root(i, run.stepsOf(ids.get(i)))),
            IntStream.of(monitors.root(run.facts())),
            run.inFlight().stream()
                .map(nodes::message)
                .sorted(Comparator.comparingInt(Input::order))
                .mapToInt(Input::id))
        .flatMapToInt(part -> part)
        .toArray();
  }

  /** Returns how many nodes have yet to start. Their starts are the first moves of each path. */
  int pendingStarts(int[] state) {
    return (int)
        Arrays.stream(state, GlobalState.FIRST_NODE, firstMonitor)
            .filter(id -> !nodes.state(id).isUp())
            .count();
  }

  /** Returns the snapshot of each node. */
  List<Optional<Record>> views(int[] state) {
    return Arrays.stream(state, GlobalState.FIRST_NODE, firstMonitor)
        .mapToObj(nodes::view)
        .toList();
  }

  long bytes() {
    return nodes.bytes() + monitors.bytes();
  }
}
