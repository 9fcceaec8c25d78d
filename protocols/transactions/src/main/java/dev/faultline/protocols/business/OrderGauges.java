package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Counts the orders in each state, and reports a gauge whenever it changes. */
public final class OrderGauges {
  private final Context<?> context;
  private final Map<Gauge, Long> counts = new EnumMap<>(Gauge.class);

  /** The gauges that currently count each order; never iterated. */
  private final Map<Txid, Set<Gauge>> orders = new HashMap<>();

  public OrderGauges(Context<?> context) {
    this.context = context;
  }

  /** Reports zero for these gauges, to clear the values from before a restart. */
  public void begin(Gauge... gauges) {
    for (Gauge gauge : gauges) {
      tell(gauge, 0);
    }
  }

  /**
   * Sets the gauges in which an order is counted.
   *
   * @param now empty for an order that has ended
   */
  public void put(Txid id, Set<Gauge> now) {
    Set<Gauge> before =
        Objects.requireNonNullElse(
            now.isEmpty() ? orders.remove(id) : orders.put(id, now), Set.of());
    for (Gauge gauge : Gauge.values()) {
      if (now.contains(gauge) != before.contains(gauge)) {
        tell(gauge, counts.getOrDefault(gauge, 0L) + (now.contains(gauge) ? 1 : -1));
      }
    }
  }

  /** Reports the late and duplicate executions of a server that wait for reconciliation. */
  public void tellUnmatched(StepLedger books) {
    tell(Gauge.UNMATCHED, books.toReconcile().size());
  }

  public void tell(Gauge gauge, long count) {
    Long before = counts.put(gauge, count);
    if (before == null || before != count) {
      context.report(new Count(gauge, count));
    }
  }
}
