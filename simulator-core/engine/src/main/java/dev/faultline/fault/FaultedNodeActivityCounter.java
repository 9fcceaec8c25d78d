package dev.faultline.fault;

import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivityKind;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Counts some kinds of activity on the machines that a fault hits, until it is stopped. */
final class FaultedNodeActivityCounter {
  private final List<NodeActivityKind> kinds;
  private final List<Machine<?>> machines = new ArrayList<>();
  private long before;
  private OptionalLong atStop = OptionalLong.empty();

  FaultedNodeActivityCounter(List<NodeActivityKind> kinds) {
    this.kinds = kinds;
  }

  FaultedNodeActivityCounter(NodeActivityKind... kinds) {
    this(List.of(kinds));
  }

  /** Counts a machine's activity from now on, which includes that of its containers. */
  void add(Machine<?> machine) {
    machines.add(machine);
    before += total(machine);
  }

  void stop() {
    if (atStop.isEmpty()) {
      atStop = OptionalLong.of(count());
    }
  }

  boolean isZero() {
    return atStop.orElseGet(this::count) == 0;
  }

  private long count() {
    return machines.stream().mapToLong(this::total).sum() - before;
  }

  private long total(Machine<?> machine) {
    return kinds.stream().mapToLong(machine::activity).sum();
  }
}
