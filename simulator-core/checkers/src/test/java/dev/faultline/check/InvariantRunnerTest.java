package dev.faultline.check;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InvariantRunnerTest {
  private static final NodeId N1 = NodeId.of("n1");

  private record Counted(int value) implements Fact {}

  private record Unrelated() implements Fact {}

  /** Forbids negative values, and cites the previous value too. */
  private static final class NotNegative extends NamedInvariant {
    private @Nullable Sighting previous;

    NotNegative() {
      super("not-negative", "", List.of(Counted.class));
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (fact instanceof Counted(int value) && value < 0) {
        verdicts.violated(evidence(previous, verdicts), "counted %d", value);
      }
      previous = verdicts.sighting();
    }
  }

  /** Runs an action in the quiescent state. */
  private record AtRest(Consumer<Verdicts> action, long lag)
      implements Invariant, ReplicationLagAwareInvariant {
    @Override
    public String name() {
      return "at-rest";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Counted.class);
    }

    @Override
    public List<Class<?>> watches() {
      return List.of(Unrelated.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {}

    @Override
    public boolean judgesRest() {
      return true;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      action.accept(verdicts);
    }
  }

  /** Finds negative values; it is quiescent once the recovery has started. */
  private static final class Shared implements MultiInvariantChecker {
    private int facts;
    private boolean recovering;

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Counted.class);
    }

    @Override
    public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
      facts++;
      return ((Counted) fact).value() < 0;
    }

    @Override
    public boolean isQuiescent() {
      return recovering;
    }

    @Override
    public void onRecoveryStart() {
      recovering = true;
    }

    @Override
    public List<Class<? extends Fact>> untraced() {
      return List.of();
    }
  }

  private record Member(String name, Shared checker, Supplier<Optional<PropertyStatus>> limits)
      implements CheckerBackedInvariant {
    Member(String name, Shared checker) {
      this(name, checker, Optional::empty);
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return checker.observes();
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      throw new AssertionError("only the shared checker receives facts");
    }

    @Override
    public void report(Verdicts verdicts) {
      verdicts.violated(List.of(), ViolationMessage.of("negative"));
    }

    @Override
    public long evaluations() {
      return checker.facts;
    }

    @Override
    public boolean isRequired() {
      return false;
    }

    @Override
    public Optional<PropertyStatus> status() {
      return limits.get();
    }
  }

  @Test
  void anInvariantPassesOnlyIfItReceivedAFact() {
    InvariantRunner runner = runner(new NotNegative());
    runner.on(new Unrelated(), N1, 0, 0);
    assertThat(runner.results())
        .containsExactly(result("not-negative", UNDECIDED, 0, InvariantRunner.NEVER_EVALUATED));

    count(runner, 0, 1);
    assertThat(runner.results())
        .containsExactly(new CheckResult("not-negative", PASS, 2, Optional.empty()));
    assertThat(runner.hasViolations()).isFalse();
    assertThat(runner.wantRest()).isFalse();
    assertThat(runner.canDetectQuiescence()).isTrue();
  }

  @Test
  void aViolationCitesItsFactsWithTheMachinesThatReportedThem() {
    InvariantRunner runner = runner(new NotNegative());
    runner.on(new Counted(1), NodeId.of("c1").session(3), 10, 1);
    runner.on(new Counted(-2), N1, 20, 2);

    List<Sighting> evidence =
        List.of(
            new Sighting(new Counted(1), NodeId.of("c1"), 10, 1),
            new Sighting(new Counted(-2), N1, 20, 2));
    assertThat(runner.violations())
        .containsExactly(
            new Violation("not-negative", "counted -2", 20, 2, evidence, Optional.empty()));
    assertThat(runner.hasViolations()).isTrue();
    assertThat(runner.results()).containsExactly(result("not-negative", VIOLATION, 2, "broken"));
  }

  @Test
  void allViolationsAreCountedButOnlyTenOfEachInvariantAreKept() {
    InvariantRunner runner = runner(new NotNegative(), new Member("shared", new Shared()));
    count(runner, IntStream.range(-12, 0).toArray());

    assertThat(runner.violationCount()).isEqualTo(20);
    assertThat(runner.violations().getFirst().evidence()).hasSize(1);
    assertThat(runner.results())
        .containsExactly(
            result("not-negative", VIOLATION, 12, "broken 12 times"),
            result("shared", VIOLATION, 12, "broken 12 times"));
  }

  @Test
  void anInvariantThatMayBeIdleHasAResultOnlyIfItWasEvaluatedOrViolated() {
    InvariantRunner evaluated = runner(new InvariantWithIdleOverride(new NotNegative(), true));
    assertThat(evaluated.results()).isEmpty();
    count(evaluated, 1);
    assertThat(evaluated.results()).map(CheckResult::verdict).containsExactly(PASS);

    InvariantRunner violated =
        runner(
            new InvariantWithIdleOverride(
                new AtRest(verdicts -> verdicts.violated(List.of(), "held"), 0), true));
    violated.atRest(0, 0);
    assertThat(violated.results()).map(CheckResult::verdict).containsExactly(VIOLATION);
  }

  @Test
  void anInvariantOfTheQuiescentStateIsUndecidedUntilItHasSeenThatState() {
    InvariantRunner runner = runner(new AtRest(verdicts -> {}, 0));
    count(runner, 1);
    assertThat(runner.wantRest()).isTrue();
    assertThat(runner.canDetectQuiescence()).isFalse();
    assertThat(runner.results()).map(CheckResult::verdict).containsExactly(UNDECIDED);

    runner.atRest(0, 0);
    assertThat(runner.results()).map(CheckResult::verdict).containsExactly(PASS);
  }

  @Test
  void aViolationInTheQuiescentStateNeedsTheRecoveryAndStatesItsConditions() {
    InvariantRunner runner =
        runner(new AtRest(verdicts -> verdicts.violated(List.of(), "held"), 0));
    runner.atRest(50, 7, " after 5s");

    assertThat(runner.violations())
        .containsExactly(
            new Violation("at-rest", "held after 5s", 50, 7, List.of(), Optional.empty(), true));
  }

  @Test
  void theQuiescentStateHasNoCurrentFact() {
    InvariantRunner runner = runner(new AtRest(Verdicts::sighting, 0));
    count(runner, 1);
    runner.atRest(50, 7);

    assertThat(runner.violations())
        .extracting(Violation::check, Violation::time, Violation::needsRecovery)
        .containsExactly(tuple(Violation.EXCEPTION, 50L, true));
  }

  @Test
  void aSharedCheckerSeesEachFactOnceAndEachOfItsInvariantsReports() {
    Shared shared = new Shared();
    InvariantRunner runner = runner(new Member("first", shared), new Member("second", shared));
    count(runner, 1, -1, 2);

    assertThat(shared.facts).isEqualTo(3);
    assertThat(runner.violations()).map(Violation::check).containsExactly("first", "second");
  }

  @Test
  void aSharedCheckerDetectsQuiescenceEvenIfNoneOfItsInvariantsIsSelected() {
    InvariantRunner runner = runner();
    runner.detectQuiescenceWith(() ->
        List.of(
            new NotNegative(),
            new InvariantWithIdleOverride(new Member("off", new Shared()), true)));
    count(runner, -1);
    assertThat(runner.wantRest()).isTrue();
    assertThat(runner.isQuiescent()).isFalse();

    runner.onRecoveryStart();
    assertThat(runner.isQuiescent()).isTrue();
    assertThat(runner.violations()).isEmpty();
  }

  @Test
  void aStatusLimitsTheVerdictOfAnInvariantThatHeld() {
    PropertyStatus notEnforced = PropertyStatus.notEnforced("off", "optional");

    assertThat(resultWith(PropertyStatus.waived("wiped"), false))
        .isEqualTo(result("rule", PASS, 1, "waived because wiped"));
    assertThat(resultWith(PropertyStatus.undecided("full"), true))
        .isEqualTo(result("rule", UNDECIDED, 1, "full"));
    assertThat(resultWith(notEnforced, false)).isEqualTo(result("rule", UNDECIDED, 0, "off"));
    assertThat(resultWith(notEnforced, true))
        .isEqualTo(result("rule", PASS, 1, "waived because optional"));
  }

  @Test
  void aStatusThatThrowsIsNoPass() {
    InvariantRunner runner =
        runner(
            new Member(
                "rule",
                new Shared(),
                () -> {
                  throw new IllegalStateException();
                }));
    count(runner, 1);

    assertThat(runner.results()).map(CheckResult::verdict).containsExactly(UNDECIDED);
  }

  @Test
  void lagsAndWatchedClassesAreThoseOfAllInvariants() {
    InvariantRunner runner =
        runner(new AtRest(verdicts -> {}, 2), new NotNegative(), new AtRest(verdicts -> {}, 3));

    assertThat(runner.replicationLag()).isEqualTo(5);
    assertThat(runner.watched()).containsOnly(Unrelated.class);
  }

  private static CheckResult resultWith(PropertyStatus status, boolean mayBeIdle) {
    InvariantRunner runner =
        runner(
            new InvariantWithIdleOverride(
                new Member("rule", new Shared(), () -> Optional.of(status)), mayBeIdle));
    count(runner, 1);
    return runner.results().getFirst();
  }

  private static InvariantRunner runner(Invariant... invariants) {
    return new InvariantRunner(List.of(invariants));
  }

  private static void count(InvariantRunner runner, int... values) {
    IntStream.of(values).forEach(value -> runner.on(new Counted(value), N1, 0, 0));
  }

  private static CheckResult result(String name, Verdict verdict, long evaluations, String why) {
    return new CheckResult(name, verdict, evaluations, Optional.of(why));
  }
}
