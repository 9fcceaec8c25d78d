package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/** Maintains the order gauges of a saga. */
public final class SagaGaugeTracker {
  private final Plan plan;
  private final OrderGauges gauges;

  public SagaGaugeTracker(Context<?> context, Plan plan) {
    this.plan = plan;
    this.gauges = new OrderGauges(context);
  }

  /** Resets the gauges at the start of an incarnation; charts show them in this order. */
  public void begin() {
    gauges.begin(Gauge.IN_FLIGHT, Gauge.COMPLETING, Gauge.COMPENSATING, Gauge.HALF_DONE);
  }

  /**
   * Counts an order that is moving forward.
   *
   * @param done the executed steps
   */
  public void forward(Txid id, Collection<String> done) {
    Gauge way = plan.isDecided(done) ? Gauge.COMPLETING : Gauge.IN_FLIGHT;
    put(id, way, plan.takesSome(done) && !plan.takesAll(done));
  }

  /**
   * Counts an order that is being compensated.
   *
   * @param left the steps that remain to be compensated
   */
  public void backward(Txid id, Collection<String> left) {
    put(id, Gauge.COMPENSATING, plan.takesSome(left));
  }

  private void put(Txid id, Gauge way, boolean halfDone) {
    gauges.put(id, halfDone ? EnumSet.of(way, Gauge.HALF_DONE) : EnumSet.of(way));
  }

  public void over(Txid id) {
    gauges.put(id, Set.of());
  }
}
