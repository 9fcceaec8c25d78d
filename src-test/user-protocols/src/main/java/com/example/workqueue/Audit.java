package com.example.workqueue;

import com.example.workqueue.Message.Row;
import com.example.workqueue.Message.Task;
import dev.faultline.check.Sighting;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that every accepted task is booked exactly once. */
final class Audit extends PropertyChecker {
  record Accepted(Task task) implements Fact {}

  record Delivered(Task task, long token) implements Fact {}

  record Stored(String account, Row row) implements Fact {}

  private final CheckedProperty once =
      property("workqueue/at-most-once", "A deposit must not be booked twice.");
  private final CheckedProperty booked =
      property("workqueue/all-booked", "A producer relies on its ticket.").checkedAtRest();
  private final Map<Long, Sighting> accepted = new TreeMap<>();
  private final Map<Long, Stored> results = new TreeMap<>();

  Audit() {
    super(List.of(Accepted.class, Stored.class));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (fact instanceof Accepted(Task task)) {
      accepted.putIfAbsent(task.number(), sighting());
    } else if (fact instanceof Stored stored) {
      // The store reports a row with every reply, so the same result may be seen many times.
      long task = stored.row().task();
      Stored first = results.computeIfAbsent(task, number -> stored);
      once.require(first.equals(stored), () -> "task " + task + " has two results");
    }
  }

  @Override
  protected void checkAtRest() {
    booked.evaluated();
    accepted.entrySet().stream()
        .filter(entry -> !results.containsKey(entry.getKey()))
        .findFirst()
        .ifPresent(lost ->
            booked.violated(
                List.of(lost.getValue()), "task " + lost.getKey() + " was never booked"));
  }
}
