package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every balance equals its initial value minus what orders took and did not return: nothing is
 * taken or returned twice, and no update is lost.
 */
final class BalanceConservationInvariant extends NamedInvariant {
  private final long initialBalance;
  private final LatestStepStateIndex reports;
  private final UnreconciledStepIndex unmatched = new UnreconciledStepIndex();

  private final SortedMap<String, Balance> balances = new TreeMap<>();

  /**
   * The expected value of one balance.
   *
   * @param wrong the first and the latest report since the balance deviated; empty while it is
   *     correct
   */
  private record Balance(long expected, List<Sighting> wrong) {
    Balance after(Shift shift, long taken, Sighting seen) {
      long left = expected - taken;
      return new Balance(
          left,
          shift.left() == left
              ? List.of()
              : Stream.concat(wrong.stream().limit(1), Stream.of(seen)).toList());
    }
  }

  BalanceConservationInvariant(String protocol, long initialBalance, LatestStepStateIndex reports) {
    super(
        protocol + "/conserved",
        "Money and goods are only transferred. If a balance differs from what the orders"
            + " account for, some has been created or lost.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class, Unmatched.class));
    this.initialBalance = initialBalance;
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.left(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Sighting seen = verdicts.sighting();
    if (fact instanceof Unmatched effect && unmatched.add(effect, seen)) {
      long sign = effect instanceof Reconciled ? -1 : 1;
      effect.shift().ifPresent(shift -> book(shift, sign * shift.taken(), seen));
    } else if (fact instanceof OfService report && reports.add(report, seen)) {
      long more = held(report) - reports.replaced().map(last -> held(last.fact())).orElse(0L);
      report.shift().ifPresent(shift -> book(shift, more, seen));
    }
  }

  private void book(Shift shift, long taken, Sighting seen) {
    Balance before = balances.getOrDefault(shift.shelf(), new Balance(initialBalance, List.of()));
    balances.put(shift.shelf(), before.after(shift, taken, seen));
  }

  /** Returns the amount that a step holds according to a report. */
  private static long held(Fact report) {
    return LatestStepStateIndex.isDone(report)
        ? ((OfService) report).shift().map(Shift::taken).orElse(0L)
        : 0;
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    balances.forEach((name, balance) -> {
      if (!balance.wrong().isEmpty()) {
        Sighting last = balance.wrong().getLast();
        verdicts.violated(
            balance.wrong(),
            ViolationMessage.of(
                "%s has a balance of %d for %s, but the orders imply a balance of %d",
                last.node(),
                SagaFactSummarizer.shift(last.fact()).orElseThrow().left(),
                name,
                balance.expected()));
      }
    });
  }
}
