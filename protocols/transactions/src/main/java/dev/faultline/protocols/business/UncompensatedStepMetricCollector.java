package dev.faultline.protocols.business;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.UncompensatedSteps.Effect;
import dev.faultline.protocols.transactions.commitment.ProbeTransactionDetector;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures, from the ledger entries of all services, what steps have taken and not returned for
 * orders that failed. An order that is still running at the end of the run is not counted, and
 * makes the figures lower bounds. The probes of the recovery phase are no customers' orders, and
 * are not counted either.
 */
public final class UncompensatedStepMetricCollector implements MetricCollector {
  public static final Metric HALF_DONE =
      new Metric("halfDone", "orders left half done", MetricUnit.COUNT);
  private static final Metric CUSTOMERS =
      new Metric("customersCharged", "customers charged without an order", MetricUnit.COUNT);
  private static final Metric DUPLICATES =
      new Metric("duplicatesKept", "duplicate steps of completed orders", MetricUnit.COUNT);
  private static final Metric REFUND_DELAY =
      new Metric("refundDelay", "longest wait for a refund", MetricUnit.NANOSECONDS);

  private final Plan plan;
  private final ProbeTransactionDetector probes;
  private final LedgerEntryDeduplicator reported = new LedgerEntryDeduplicator();

  /** The amount that customers paid for failed orders; empty unless all pay in one resource. */
  private final Optional<Metric> amount;

  /** The effects that are neither compensated nor the due part of a completed order. */
  private final SortedMap<Txid, List<Effect>> effects = new TreeMap<>();

  /** Whether each ended order was completed; never iterated. */
  private final Map<Txid, Boolean> outcomes = new HashMap<>();

  /** The orders that are set aside; never iterated. */
  private final Set<Txid> setAside = new HashSet<>();

  private long longestRefundDelay;

  /**
   * @param durationNanos when the recovery phase begins
   */
  public UncompensatedStepMetricCollector(Plan plan, long durationNanos) {
    this.probes = new ProbeTransactionDetector(durationNanos);
    this.plan = plan;
    List<String> currencies =
        plan.steps().stream()
            .filter(Step::charges)
            .map(step -> step.take().orElseThrow().what())
            .distinct()
            .toList();
    this.amount =
        currencies.size() == 1
            ? Optional.of(
                new Metric(
                    "amountCharged",
                    currencies.getFirst() + " charged without an order",
                    MetricUnit.COUNT))
            : Optional.empty();
  }

  @Override
  public List<Metric> metrics() {
    List<Metric> figures = new ArrayList<>(List.of(HALF_DONE, CUSTOMERS));
    amount.ifPresent(figures::add);
    figures.addAll(List.of(DUPLICATES, REFUND_DELAY));
    return figures;
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    probes.on(fact, time);
    switch (fact) {
      case CarriedOut done when reported.advance(node, done.line()) ->
          take(done.id(), done.step(), done.shift(), time, false);
      case UnmatchedEffect effect when reported.advance(node, effect.line()) ->
          take(effect.id(), effect.step(), effect.shift(), time, true);
      case Undone undone when reported.advance(node, undone.line()) && undone.shift().isPresent() ->
          refund(undone.id(), undone.step(), time, false);
      case Reconciled found when reported.advance(node, found.line()) && found.undone() ->
          refund(found.id(), found.step(), time, true);
      case SetAside(Txid id, String step) -> setAside.add(id);
      case Resumed(Txid id) -> setAside.remove(id);
      case Ended(Txid id, boolean completed)
          when outcomes.putIfAbsent(id, completed) == null && completed ->
          plan.steps().forEach(step -> remove(id, step.name(), false));
      default -> {}
    }
  }

  private void take(Txid id, String step, Optional<Shift> shift, long time, boolean unmatched) {
    shift.ifPresent(taken ->
        effects
            .computeIfAbsent(id, each -> new ArrayList<>(2))
            .add(new Effect(plan.step(step), taken.shelf(), time, unmatched)));
  }

  private void refund(Txid id, String step, long time, boolean unmatched) {
    remove(id, step, unmatched)
        .filter(effect -> effect.step().charges() && !probes.contains(id))
        .ifPresent(
            effect -> longestRefundDelay = Math.max(longestRefundDelay, time - effect.time()));
  }

  private Optional<Effect> remove(Txid id, String step, boolean unmatched) {
    List<Effect> ofOrder = effects.getOrDefault(id, List.of());
    for (int i = 0; i < ofOrder.size(); i++) {
      if (ofOrder.get(i).unmatched() == unmatched && ofOrder.get(i).step().name().equals(step)) {
        Effect removed = ofOrder.remove(i);
        effects.remove(id, List.of());
        return Optional.of(removed);
      }
    }
    return Optional.empty();
  }

  @Override
  public Measurements measure(long end) {
    List<Txid> orders = effects.keySet().stream().filter(id -> !probes.contains(id)).toList();
    List<Txid> failed = orders.stream().filter(this::hasFailed).toList();
    List<Txid> completed = orders.stream().filter(this::isCompleted).toList();
    boolean anyRunning = failed.size() + completed.size() < orders.size();
    UncompensatedSteps kept = effectsOf(failed);
    UncompensatedSteps charged = kept.charges();
    UncompensatedSteps duplicates = effectsOf(completed);

    List<MetricValue> values = new ArrayList<>();
    values.add(count(HALF_DONE, failed.size(), anyRunning));
    values.add(count(CUSTOMERS, charged.owners(), anyRunning));
    amount.ifPresent(figure -> values.add(count(figure, charged.total(), anyRunning)));
    values.add(count(DUPLICATES, duplicates.all().size(), anyRunning));
    values.add(
        charged.isEmpty() && duplicates.charges().isEmpty()
            ? REFUND_DELAY.exactly(longestRefundDelay)
            : REFUND_DELAY.unmeasured("some charges were never refunded"));
    values.replaceAll(
        value -> whyUncounted(value.metric()).map(value.metric()::unmeasured).orElse(value));

    List<Diagnostic> found = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    if (!failed.isEmpty()) {
      String summary =
          charged.isEmpty()
              ? NumberFormats.count(failed.size(), "order stays", "orders stay") + " half done"
              : NumberFormats.count(charged.owners(), "customer")
                  + " paid "
                  + charged.amounts()
                  + NumberFormats.plural(
                      charged.owners(), " and has no order", " in all and have no order");
      problems.add(HALF_DONE.problem(summary));
      found.add(
          WorkflowDiagnostics.HALF_DONE.of(
              NumberFormats.count(failed.size(), "failed order stays", "failed orders stay")
                  + " half done ("
                  + causes(failed)
                  + "): "
                  + kept.bySteps(plan)));
    }
    if (!duplicates.isEmpty()) {
      problems.add(
          DUPLICATES.problem("completed orders took " + duplicates.amounts() + " too much"));
      found.add(
          WorkflowDiagnostics.DUPLICATE_STEPS.of(
              "duplicate steps of completed orders: " + duplicates.bySteps(plan)));
    }
    if (problems.isEmpty()) {
      describeProbes().map(WorkflowDiagnostics.PROBE_ORDERS::of).ifPresent(found::add);
    }
    return new Measurements(values, List.of())
        .withDiagnostics(found)
        .withInapplicable(inapplicable(values))
        .withProblems(problems);
  }

  /** A gate on a figure that no step can raise must not pass. */
  private Optional<String> whyUncounted(Metric figure) {
    if (plan.steps().stream().allMatch(step -> step.take().isEmpty())) {
      return Optional.of("no step has 'take'");
    }
    boolean isOfCustomers = figure.equals(CUSTOMERS) || figure.equals(REFUND_DELAY);
    return isOfCustomers && plan.steps().stream().noneMatch(Step::charges)
        ? Optional.of("no step has 'take' with 'of: customer'")
        : Optional.empty();
  }

  private boolean hasFailed(Txid id) {
    return !outcomes.getOrDefault(id, !setAside.contains(id));
  }

  private boolean isCompleted(Txid id) {
    return outcomes.getOrDefault(id, false);
  }

  /** Invariants also judge probes, so a violation needs this explanation if all figures are 0. */
  private Optional<String> describeProbes() {
    UncompensatedSteps kept =
        effectsOf(
            effects.keySet().stream()
                .filter(id -> probes.contains(id) && (hasFailed(id) || isCompleted(id)))
                .toList());
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "probe orders of the recovery phase, which the figures do not count, were left with "
                + kept.amounts()
                + " not compensated");
  }

  /** Summaries leave out the details of a run in which there is nothing to detail. */
  private List<Metric> inapplicable(List<MetricValue> values) {
    return values.stream()
        .filter(value -> whyUncounted(value.metric()).isPresent() || hasNoDetails(value))
        .map(MetricValue::metric)
        .toList();
  }

  private boolean hasNoDetails(MetricValue value) {
    return value.metric().equals(REFUND_DELAY)
        ? plan.steps().stream().allMatch(step -> step.isCancellable() && step.hasIdempotencyKey())
        : !value.metric().equals(HALF_DONE) && value.knownAmount().equals(Optional.of(0.0));
  }

  private UncompensatedSteps effectsOf(List<Txid> orders) {
    return new UncompensatedSteps(
        orders.stream().flatMap(id -> effects.getOrDefault(id, List.of()).stream()).toList());
  }

  private static MetricValue count(Metric figure, long count, boolean anyRunning) {
    return anyRunning
        ? figure.atLeast(count, "orders were still running at the end")
        : figure.exactly(count);
  }

  private String causes(List<Txid> failed) {
    long aside = failed.stream().filter(id -> !outcomes.containsKey(id)).count();
    List<String> causes = new ArrayList<>();
    if (aside > 0) {
      causes.add(NumberFormats.count(aside) + " set aside after a compensation failed");
    }
    if (aside < failed.size()) {
      causes.add(NumberFormats.count(failed.size() - aside) + " reported as compensated");
    }
    return String.join(", ", causes);
  }
}
