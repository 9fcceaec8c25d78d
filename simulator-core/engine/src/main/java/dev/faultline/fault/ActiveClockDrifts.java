package dev.faultline.fault;

import dev.faultline.node.Machine;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The active drift faults. The newest one of a machine applies; a container also has those of its
 * host.
 */
final class ActiveClockDrifts {
  /** The active faults of each machine, oldest first. */
  private final Map<Machine<?>, List<Entry>> active = new LinkedHashMap<>();

  /** The drift of each machine before its first fault; never iterated. */
  private final Map<NodeId, Drift> original = new HashMap<>();

  private long entries;

  /** The drift of one fault; a newer fault has a higher number. */
  record Entry(long number, Drift drift) {}

  Entry entry(Drift drift) {
    return new Entry(entries++, drift);
  }

  void add(Machine<?> machine, Entry entry) {
    Machine<?> host = hostOf(machine);
    original.putIfAbsent(host.id(), host.clock().drift());
    active.computeIfAbsent(machine, first -> new ArrayList<>()).add(entry);
    update(machine);
  }

  void remove(Machine<?> machine, Entry entry) {
    List<Entry> faults = Objects.requireNonNull(active.get(machine));
    faults.remove(entry);
    if (faults.isEmpty()) {
      active.remove(machine);
    }
    update(machine);
  }

  private void update(Machine<?> machine) {
    machine.drift(current(machine));
    if (machine.container() == null) {
      // A host has passed its drift on to all its containers, some of which have their own.
      active.keySet().stream()
          .filter(other -> machine.equals(other.host()))
          .forEach(container -> container.drift(current(container)));
    }
  }

  private Drift current(Machine<?> machine) {
    Machine<?> host = hostOf(machine);
    return Stream.of(machine, host)
        .flatMap(each -> active.getOrDefault(each, List.of()).stream())
        .max(Comparator.comparingLong(Entry::number))
        .map(Entry::drift)
        .orElse(Objects.requireNonNull(original.get(host.id())));
  }

  private static Machine<?> hostOf(Machine<?> machine) {
    return machine.host() instanceof Machine<?> host ? host : machine;
  }
}
