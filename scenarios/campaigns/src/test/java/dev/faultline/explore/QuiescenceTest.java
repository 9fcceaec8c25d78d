package dev.faultline.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.explore.search.SearchListener;
import org.junit.jupiter.api.Test;

/** When a search of a built-in protocol concludes that nothing can happen any more. */
class QuiescenceTest {
  @Test
  void timersOfFinishedTransactionsDoNotPreventIt() {
    Exploration search =
        SearchCase.builtIn(
                "system: { protocol: two-phase-commit }, explore: { operations: 1 }, operations:"
                    + " [{ at: 0s, client: c1, update: { write: [k1, k2], value: v1 } }]")
            .explore();

    assertThat(search.verdict()).isEqualTo(Verdict.PASS);
    assertThat(search.evaluated())
        .contains("two-phase-commit/nobody-in-doubt", "two-phase-commit/nothing-locked");
  }

  @Test
  void theEngineConfirmsAViolationDespiteSuchTimers() {
    Exploration search =
        SearchCase.builtIn(
                "system: { protocol: saga, flaw: T15, config: { services: [payment], steps: ["
                    + "{ do: charge, undo: refund, at: payment, take: 1 money, of: customer },"
                    + " { do: ship, at: payment, refuses: 100% }] } },"
                    + " checks: [saga/conserved], explore: { slowDisks: [] }, operations: ["
                    + "{ at: 0s, client: c1, order: { customer: k1, item: k2 } },"
                    + " { at: 0s, client: c2, order: { customer: k1, item: k2 } }]")
            .explore();

    assertThat(search.counterexample().orElseThrow().violation().check())
        .isEqualTo("saga/conserved");
  }

  @Test
  void aClientThatStopsAtItsTimeoutIsNotDeadlocked() {
    SearchCase lock =
        SearchCase.builtIn(
            "system: { protocol: file-lock }, workload: { service: locks },"
                + " explore: { operations: 1, timeouts: 2 }");

    Exploration search =
        new Explorer(lock.scenario(), lock.protocols(), /* beyondBudget= */ true)
            .explore(SearchCase.LIMITS, SearchListener.NONE);

    assertThat(search.search().steps().firedTimers()).contains("time limit");
    assertThat(search.verdict()).isEqualTo(Verdict.PASS);
  }
}
