package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdict;
import dev.faultline.check.Verdicts;
import dev.faultline.check.Violation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PropertyCheckerTest {
  private static final NodeId NODE = NodeId.of("n1");

  record Balance(int amount) implements Fact {}

  private static final class Account extends PropertyChecker {
    final CheckedProperty covered = property("account/covered", "");
    final CheckedProperty even = property("account/even", "");
    final CheckedProperty settled = property("account/settled", "").checkedAtRest();
    int checkedFacts;
    private @Nullable Sighting latest;

    Account() {
      super(List.of(Balance.class));
    }

    @Override
    protected void check(Fact fact, NodeId node) {
      int amount = ((Balance) fact).amount();
      checkedFacts++;
      covered.evaluated();
      settled.evaluated();
      if (amount < 0) {
        covered.violated(latest, "overdrawn");
        covered.violated("overdrawn again");
      }
      even.require(amount % 2 == 0, () -> amount + " is odd");
      latest = sighting();
    }

    @Override
    protected void checkAtRest() {
      if (latest != null && !latest.fact().equals(new Balance(0))) {
        settled.violated(latest, "unsettled");
      }
    }
  }

  private final Account account = new Account();

  private static InvariantRunner run(List<Invariant> invariants, int... amounts) {
    InvariantRunner runner = new InvariantRunner(invariants);
    for (int i = 0; i < amounts.length; i++) {
      runner.on(new Balance(amounts[i]), NODE, i, i);
    }
    return runner;
  }

  private static List<Long> evidenceOf(Violation violation) {
    return violation.evidence().stream().map(Sighting::event).toList();
  }

  @Test
  void eachPropertyReportsItsFirstViolationInAFactOnce() {
    List<Violation> violations = run(account.invariants(), 2, -3, 4).violations();

    assertThat(violations)
        .extracting(Violation::check, Violation::message, PropertyCheckerTest::evidenceOf)
        .containsExactly(
            tuple("account/covered", "overdrawn", List.of(0L, 1L)),
            tuple("account/even", "-3 is odd", List.of(1L)));
    assertThat(account.checkedFacts).isEqualTo(3);
  }

  @Test
  void aViolationOfAPropertyThatIsNotSelectedIsNotReported() {
    assertThat(run(List.of(account.covered.invariant()), 3, 4).violations()).isEmpty();
  }

  @Test
  void aPropertyThatIsNotPromisedIsOmittedAndDoesNotDelayQuiescence() {
    account.settled.onlyIf(false);

    assertThat(account.invariants())
        .extracting(Invariant::name)
        .containsExactly("account/covered", "account/even");
    assertThat(run(account.invariants(), 2).isQuiescent()).isTrue();
  }

  @Test
  void theSystemIsQuiescentOnceTheCheckAtRestWouldPass() {
    InvariantRunner runner = run(account.invariants(), 2);
    assertThat(runner.isQuiescent()).isFalse();

    runner.on(new Balance(0), NODE, 1, 1);
    assertThat(runner.isQuiescent()).isTrue();
    runner.atRest(2, 2);
    assertThat(runner.results())
        .extracting(CheckResult::verdict, CheckResult::evaluations)
        .containsOnly(tuple(Verdict.PASS, 2L));
  }

  @Test
  void waitingForQuiescenceCountsNoEvaluations() {
    PropertyChecker onlyAtRest =
        new PropertyChecker(List.of(Balance.class)) {
          private final CheckedProperty settled = property("account/settled", "").checkedAtRest();

          @Override
          protected void check(Fact fact, NodeId node) {}

          @Override
          protected void checkAtRest() {
            settled.require(true, () -> "unsettled");
          }
        };
    InvariantRunner runner = run(onlyAtRest.invariants());

    assertThat(runner.isQuiescent()).isTrue();
    runner.atRest(1, 1);

    assertThat(runner.results())
        .extracting(CheckResult::verdict, CheckResult::evaluations)
        .containsExactly(tuple(Verdict.PASS, 1L));
  }

  @Test
  void aViolationAtRestCitesNoCurrentFact() {
    InvariantRunner runner = run(account.invariants(), 2, -2);
    runner.atRest(2, 2);

    assertThat(runner.violations())
        .extracting(Violation::check, PropertyCheckerTest::evidenceOf)
        .containsExactly(
            tuple("account/covered", List.of(0L, 1L)), tuple("account/settled", List.of(1L)));
  }

  @Test
  void aWrappedInvariantStillFindsViolationsAndEachFactIsCheckedOnce() {
    Invariant wrapped =
        new NamedInvariant("wrapped", "", List.of(Balance.class)) {
          @Override
          public void on(Fact fact, NodeId node, Verdicts verdicts) {
            account.even.invariant().on(fact, node, verdicts);
          }
        };

    assertThat(run(List.of(wrapped, account.covered.invariant()), 2, -3).violations())
        .extracting(Violation::check)
        .containsExactly("wrapped", "account/covered");
    assertThat(account.checkedFacts).isEqualTo(2);
  }

  private CheckResult resultWith(PropertyStatus status, int amount) {
    account.even.status(() -> Optional.of(status));
    return run(List.of(account.even.invariant()), amount).results().getFirst();
  }

  private static CheckResult result(Verdict verdict, long evaluations, String why) {
    return new CheckResult("account/even", verdict, evaluations, Optional.of(why));
  }

  @Test
  void aWaivedPropertyPassesWithItsReason() {
    assertThat(resultWith(PropertyStatus.waived("of a loss"), 2))
        .isEqualTo(result(Verdict.PASS, 1, "waived because of a loss"));
  }

  @Test
  void aPropertyThatWasNotEnforcedIsUndecided() {
    assertThat(resultWith(PropertyStatus.notEnforced("not promised", "of a loss"), 2))
        .isEqualTo(result(Verdict.UNDECIDED, 0, "not promised"));
  }

  @Test
  void aPropertyThatWasNotEnforcedButMayBeIdleIsWaived() {
    account.even.mayBeIdle();

    assertThat(resultWith(PropertyStatus.notEnforced("not promised", "of a loss"), 2))
        .isEqualTo(result(Verdict.PASS, 1, "waived because of a loss"));
  }

  @Test
  void aCheckThatGaveUpIsUndecidedAndKeepsItsEvaluations() {
    assertThat(resultWith(PropertyStatus.undecided("too long"), 2))
        .isEqualTo(result(Verdict.UNDECIDED, 1, "too long"));
  }

  @Test
  void aPropertyWhoseStatusThrowsIsUndecided() {
    account.even.status(() -> {
      throw new IllegalStateException("no status");
    });

    assertThat(run(List.of(account.even.invariant()), 2).results())
        .containsExactly(
            result(
                Verdict.UNDECIDED,
                0,
                "its checker threw java.lang.IllegalStateException: no status"));
  }

  @Test
  void noStatusHidesAViolation() {
    assertThat(resultWith(PropertyStatus.undecided("too long"), 3).verdict())
        .isEqualTo(Verdict.VIOLATION);
  }
}
