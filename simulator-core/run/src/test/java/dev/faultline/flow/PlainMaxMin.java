package dev.faultline.flow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The textbook model: after each change, progressive filling of all transfers. Times are in ms. */
final class PlainMaxMin {
  static final class Transfer {
    final List<String> resources;
    double remaining;
    double rate;
    double completedAt = Double.NaN;

    Transfer(List<String> resources, long bytes) {
      this.resources = resources;
      this.remaining = (double) bytes;
    }
  }

  final List<Transfer> running = new ArrayList<>();
  private double now;

  /** Advances by a millisecond, in which the capacities are constant. */
  void step(ToDoubleFunction<String> capacity) {
    double end = now + 1;
    while (now < end) {
      fill(capacity);
      double next = end;
      for (Transfer transfer : running) {
        next = Math.min(next, now + transfer.remaining / transfer.rate);
      }
      for (Transfer transfer : List.copyOf(running)) {
        if (now + transfer.remaining / transfer.rate <= next) {
          transfer.remaining = 0;
          transfer.completedAt = next;
          running.remove(transfer);
        } else {
          transfer.remaining -= transfer.rate * (next - now);
        }
      }
      now = next;
    }
  }

  private void fill(ToDoubleFunction<String> capacity) {
    Map<String, Double> free = new TreeMap<>();
    Map<String, Integer> users = new TreeMap<>();
    for (Transfer transfer : running) {
      transfer.rate = 0;
      for (String resource : transfer.resources) {
        free.computeIfAbsent(resource, capacity::applyAsDouble);
        users.merge(resource, 1, Integer::sum);
      }
    }
    while (!users.isEmpty()) {
      ToDoubleFunction<String> share = resource -> free.get(resource) / users.get(resource);
      String bottleneck = Collections.min(users.keySet(), Comparator.comparingDouble(share));
      double rate = share.applyAsDouble(bottleneck);
      for (Transfer transfer : running) {
        if (transfer.rate == 0 && transfer.resources.contains(bottleneck)) {
          transfer.rate = rate;
          for (String resource : transfer.resources) {
            free.merge(resource, -rate, Double::sum);
            users.compute(resource, (same, count) -> count == 1 ? null : count - 1);
          }
        }
      }
    }
  }
}
