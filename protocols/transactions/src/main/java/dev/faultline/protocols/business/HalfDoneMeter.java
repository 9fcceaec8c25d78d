package dev.faultline.protocols.business;

import dev.faultline.figures.Figure;
import dev.faultline.figures.FigureUnit;
import dev.faultline.figures.FigureValue;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Meter;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.business.Books.Shift;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.transactions.commitment.RecoveryProbes;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures, from the ledger entries of all services, what steps have taken and not returned for
 * orders that failed. An order that is still running at the end of the run is not counted, and
 * makes the figures lower bounds. The probes of the recovery phase are no customers' orders, and
 * are not counted either.
 */
public final class HalfDoneMeter implements Meter {
  public static final Figure HALF_DONE =
      new Figure("halfDone", "orders left half done", FigureUnit.COUNT);
  private static final Figure CUSTOMERS =
      new Figure("customersCharged", "customers charged without an order", FigureUnit.COUNT);
  private static final Figure DUPLICATES =
      new Figure("duplicatesKept", "duplicate steps of completed orders", FigureUnit.COUNT);
  private static final Figure REFUND_DELAY =
      new Figure("refundDelay", "longest wait for a refund", FigureUnit.NANOSECONDS);

  private final Plan plan;
  private final RecoveryProbes probes;

  /** The amount that customers paid for failed orders; empty unless all pay in one resource. */
  private final Optional<Figure> amount;

  /** The number of the latest entry that each server reported; never iterated. */
  private final Map<NodeId, Long> lastEntries = new HashMap<>();

  /** The effects that are neither compensated nor the due part of a completed order. */
  private final SortedMap<Txid, List<Effect>> effects = new TreeMap<>();

  /** Whether each ended order was completed; never iterated. */
  private final Map<Txid, Boolean> outcomes = new HashMap<>();

  /** The orders that are set aside; never iterated. */
  private final Set<Txid> setAside = new HashSet<>();

  private long longestRefundDelay;

  /** An execution of a step that took a resource from the balance {@code shelf}. */
  private record Effect(Step step, String shelf, long time, boolean unmatched) {
    Amount amount() {
      return step.take().orElseThrow();
    }
  }

  /**
   * @param durationNanos when the recovery phase begins
   */
  public HalfDoneMeter(Plan plan, long durationNanos) {
    this.probes = new RecoveryProbes(durationNanos);
    this.plan = plan;
    List<String> currencies =
        plan.steps().stream()
            .filter(HalfDoneMeter::charges)
            .map(step -> step.take().orElseThrow().what())
            .distinct()
            .toList();
    this.amount =
        currencies.size() == 1
            ? Optional.of(
                new Figure(
                    "amountCharged",
                    currencies.getFirst() + " charged without an order",
                    FigureUnit.COUNT))
            : Optional.empty();
  }

  private static boolean charges(Step step) {
    return step.take().isPresent() && step.of().equals(Optional.of(Owner.CUSTOMER));
  }

  @Override
  public List<Figure> figures() {
    List<Figure> figures = new ArrayList<>(List.of(HALF_DONE, CUSTOMERS));
    amount.ifPresent(figures::add);
    figures.addAll(List.of(DUPLICATES, REFUND_DELAY));
    return figures;
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    probes.on(fact, time);
    switch (fact) {
      case CarriedOut done when isNew(done.line(), node) ->
          take(done.id(), done.step(), done.shift(), time, false);
      case UnmatchedEffect effect when isNew(effect.line(), node) ->
          take(effect.id(), effect.step(), effect.shift(), time, true);
      case Undone undone when isNew(undone.line(), node) && undone.shift().isPresent() ->
          refund(undone.id(), undone.step(), time, false);
      case Reconciled found when isNew(found.line(), node) && found.undone() ->
          refund(found.id(), found.step(), time, true);
      case SetAside(Txid id, String step) -> setAside.add(id);
      case Resumed(Txid id) -> setAside.remove(id);
      case Ended(Txid id, boolean completed)
          when outcomes.putIfAbsent(id, completed) == null && completed ->
          plan.steps().forEach(step -> remove(id, step.name(), false));
      default -> {}
    }
  }

  /** Returns false for a report that only repeats an earlier one, as after a restart. */
  private boolean isNew(long line, NodeId node) {
    boolean isNew = line > lastEntries.getOrDefault(node, 0L);
    lastEntries.merge(node, line, Math::max);
    return isNew;
  }

  private void take(Txid id, String step, Optional<Shift> shift, long time, boolean unmatched) {
    shift.ifPresent(taken ->
        effects
            .computeIfAbsent(id, each -> new ArrayList<>(2))
            .add(new Effect(plan.step(step), taken.shelf(), time, unmatched)));
  }

  private void refund(Txid id, String step, long time, boolean unmatched) {
    remove(id, step, unmatched)
        .filter(effect -> charges(effect.step()) && !probes.contains(id))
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
    List<Effect> kept = effectsOf(failed);
    List<Effect> charged = kept.stream().filter(effect -> charges(effect.step())).toList();
    List<Effect> duplicates = effectsOf(completed);

    List<FigureValue> values = new ArrayList<>();
    values.add(count(HALF_DONE, failed.size(), anyRunning));
    values.add(count(CUSTOMERS, owners(charged), anyRunning));
    amount.ifPresent(figure -> values.add(count(figure, total(charged), anyRunning)));
    values.add(count(DUPLICATES, duplicates.size(), anyRunning));
    values.add(
        refundDelay(
            Stream.concat(
                    charged.stream(), duplicates.stream().filter(effect -> charges(effect.step())))
                .toList()));

    List<String> notes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    if (!failed.isEmpty()) {
      String summary =
          charged.isEmpty()
              ? plural(failed.size(), "order stays", "orders stay") + " half done"
              : plural(owners(charged), "customer", "customers")
                  + " paid "
                  + amounts(charged)
                  + (owners(charged) == 1 ? " and has no order" : " in all and have no order");
      problems.add(HALF_DONE.problem(summary));
      notes.add(
          plural(failed.size(), "failed order stays", "failed orders stay")
              + " half done ("
              + causes(failed)
              + "): "
              + bySteps(kept));
    }
    if (!duplicates.isEmpty()) {
      problems.add(
          DUPLICATES.problem("completed orders took " + amounts(duplicates) + " too much"));
      notes.add("duplicate steps of completed orders: " + bySteps(duplicates));
    }
    if (problems.isEmpty()) {
      noteOnProbes().ifPresent(notes::add);
    }
    return new Measurements(values, List.of(), notes, inapplicable(values)).withProblems(problems);
  }

  private boolean hasFailed(Txid id) {
    return !outcomes.getOrDefault(id, !setAside.contains(id));
  }

  private boolean isCompleted(Txid id) {
    return outcomes.getOrDefault(id, false);
  }

  /** Invariants also judge probes, so a violation needs this explanation if all figures are 0. */
  private Optional<String> noteOnProbes() {
    List<Effect> kept =
        effectsOf(
            effects.keySet().stream()
                .filter(id -> probes.contains(id) && (hasFailed(id) || isCompleted(id)))
                .toList());
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "probe orders of the recovery phase, which the figures do not count, were left with "
                + amounts(kept)
                + " not compensated");
  }

  /** Summaries leave out the details of a run in which there is nothing to detail. */
  private List<Figure> inapplicable(List<FigureValue> values) {
    return values.stream()
        .filter(value ->
            value.figure().equals(REFUND_DELAY)
                ? plan.steps().stream()
                    .allMatch(step -> step.isCancellable() && step.hasIdempotencyKey())
                : !value.figure().equals(HALF_DONE) && value.knownAmount().equals(Optional.of(0.0)))
        .map(FigureValue::figure)
        .toList();
  }

  private List<Effect> effectsOf(List<Txid> orders) {
    return orders.stream().flatMap(id -> effects.getOrDefault(id, List.of()).stream()).toList();
  }

  private static FigureValue count(Figure figure, long count, boolean anyRunning) {
    return anyRunning
        ? figure.atLeast(count, "orders were still running at the end")
        : figure.exactly(count);
  }

  private FigureValue refundDelay(List<Effect> neverRefunded) {
    return neverRefunded.isEmpty()
        ? REFUND_DELAY.exactly(longestRefundDelay)
        : REFUND_DELAY.unmeasured("some charges were never refunded");
  }

  private String causes(List<Txid> failed) {
    long aside = failed.stream().filter(id -> !outcomes.containsKey(id)).count();
    List<String> causes = new ArrayList<>();
    if (aside > 0) {
      causes.add(number(aside) + " set aside after a compensation failed");
    }
    if (aside < failed.size()) {
      causes.add(number(failed.size() - aside) + " reported as compensated");
    }
    return String.join(", ", causes);
  }

  /** Returns a phrase such as {@code charge keeps 240 money of 8 customers} for each step. */
  private String bySteps(List<Effect> kept) {
    List<String> phrases = new ArrayList<>();
    for (Step step : plan.steps()) {
      List<Effect> own = kept.stream().filter(effect -> effect.step().equals(step)).toList();
      if (!own.isEmpty()) {
        String owner = step.of().orElse(Owner.ITEM).name().toLowerCase(Locale.ROOT);
        phrases.add(
            step.name()
                + " keeps "
                + amounts(own)
                + " of "
                + plural(owners(own), owner, owner + "s"));
      }
    }
    return String.join("; ", phrases);
  }

  /** Returns the total of each resource, such as {@code 240 money and 8 points}. */
  private static String amounts(List<Effect> kept) {
    return kept.stream()
        .collect(
            Collectors.groupingBy(
                effect -> effect.amount().what(), LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(each -> number(total(each.getValue())) + " " + each.getKey())
        .collect(Collectors.joining(" and "));
  }

  private static long total(List<Effect> kept) {
    return kept.stream().mapToLong(effect -> effect.amount().count()).sum();
  }

  private static long owners(List<Effect> kept) {
    return kept.stream().map(effect -> effect.step().ownerOf(effect.shelf())).distinct().count();
  }

  private static String plural(long count, String one, String many) {
    return number(count) + " " + (count == 1 ? one : many);
  }

  private static String number(long count) {
    return FigureUnit.COUNT.format((double) count);
  }
}
