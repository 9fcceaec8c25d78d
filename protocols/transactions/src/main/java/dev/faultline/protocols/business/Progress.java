package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/** Counts for charts how far orders are whose steps are done one after the other. */
public final class Progress {
  private final Plan plan;
  private final OrderGauges gauges;

  public Progress(Context<?> context, Plan plan) {
    this.plan = plan;
    this.gauges = new OrderGauges(context);
  }

  /** A life begins; charts show the counts in this order. */
  public void begin() {
    gauges.begin(Gauge.IN_FLIGHT, Gauge.COMPLETING, Gauge.COMPENSATING, Gauge.HALF_DONE);
  }

  /**
   * An order goes on.
   *
   * @param done the steps that are done
   */
  public void forward(Txid id, Collection<String> done) {
    Gauge way = plan.isDecided(done) ? Gauge.COMPLETING : Gauge.IN_FLIGHT;
    put(id, way, plan.takesSome(done) && !plan.takesAll(done));
  }

  /**
   * An order is being undone.
   *
   * @param left the steps that have to be undone
   */
  public void backward(Txid id, Collection<String> left) {
    put(id, Gauge.COMPENSATING, plan.takesSome(left));
  }

  private void put(Txid id, Gauge way, boolean halfDone) {
    gauges.put(id, halfDone ? EnumSet.of(way, Gauge.HALF_DONE) : EnumSet.of(way));
  }

  /** An order is over. */
  public void over(Txid id) {
    gauges.put(id, Set.of());
  }
}
