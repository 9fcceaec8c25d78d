package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.CheckResult;
import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.check.MultiInvariantChecker;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Verdict;
import dev.faultline.check.Verdicts;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MultiInvariantCheckerTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static class WorkFinishes implements CheckerBackedInvariant, MultiInvariantChecker {
    private boolean finished;

    @Override
    public String name() {
      return "stage/work-finishes";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Stage.Seen.class);
    }

    @Override
    public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
      finished = true;
      return false;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      throw new AssertionError("facts go to the checker");
    }

    @Override
    public void report(Verdicts verdicts) {
      throw new AssertionError("the checker found no violation");
    }

    @Override
    public void onRecoveryStart() {}

    @Override
    public List<Class<? extends Fact>> untraced() {
      return List.of();
    }

    @Override
    public boolean isRequired() {
      return false;
    }

    @Override
    public Optional<PropertyStatus> status() {
      return Optional.empty();
    }

    @Override
    public MultiInvariantChecker checker() {
      return this;
    }

    @Override
    public long evaluations() {
      return finished ? 1 : 0;
    }

    @Override
    public boolean judgesRest() {
      return true;
    }

    @Override
    public boolean isQuiescent() {
      return finished;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      if (!finished) {
        verdicts.violated(List.of(), "unfinished work");
      }
    }
  }

  private static RunResult runWithWorkOf(Duration length) {
    return run(new WorkFinishes(), length);
  }

  private static RunResult run(Invariant invariant, Duration length) {
    return new Stage()
        .recovering(2, LIMIT)
        .serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")))
        .opening((id, context) ->
            context.timer("work", () -> context.report(new Stage.Seen("done"))).restart(length))
        .judgedBy(invariant)
        .play(
            new Runs()
                .lasting(Duration.ofSeconds(1))
                .workload(Runs.kv(2, Optional.of(new Rate(50))))
                .recovering())
        .run();
  }

  @Test
  void runEndsSoonAfterItIsSatisfied() {
    RunResult result = runWithWorkOf(Duration.ofSeconds(5));

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(Duration.ofNanos(result.end()))
        .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(10));
  }

  @Test
  void isViolatedIfStillUnsatisfiedAtTheLimit() {
    RunResult result = runWithWorkOf(Duration.ofDays(1));

    assertThat(result.violations())
        .extracting(Violation::message)
        .singleElement()
        .asString()
        .startsWith("unfinished work");
    assertThat(Duration.ofNanos(result.end())).isGreaterThanOrEqualTo(LIMIT);
  }

  @Test
  void anExceptionInTheTestForQuiescenceIsAViolation() {
    assertViolation(
        new WorkFinishes() {
          @Override
          public boolean isQuiescent() {
            throw new IllegalStateException("broken");
          }
        },
        "while checking for quiescence");
  }

  @Test
  void anExceptionAtTheStartOfRecoveryIsAViolation() {
    assertViolation(
        new WorkFinishes() {
          @Override
          public void onRecoveryStart() {
            throw new IllegalStateException("broken");
          }
        },
        "at the start of the recovery phase");
  }

  private static void assertViolation(Invariant throwing, String when) {
    assertThat(run(throwing, Duration.ofSeconds(5)).violations())
        .extracting(Violation::check, Violation::message, Violation::needsRecovery)
        .containsExactly(
            tuple(
                "exception",
                "a property checker threw java.lang.IllegalStateException: broken " + when,
                true));
  }

  /** Sees facts, none of which tests it. */
  private static final class NeverTested extends WorkFinishes {
    @Override
    public long evaluations() {
      return 0;
    }

    @Override
    public boolean judgesRest() {
      return false;
    }

    @Override
    public Optional<PropertyStatus> status() {
      return Optional.of(PropertyStatus.notEnforced("not promised", "waived"));
    }
  }

  private static List<CheckResult> resultsAfterOneFact(Invariant invariant, boolean mayBeIdle) {
    InvariantRunner invariantRunner =
        new InvariantRunner(List.of(new InvariantWithIdleOverride(invariant, mayBeIdle)));
    invariantRunner.on(new Stage.Seen("done"), NodeId.of("n1"), 0, 0);
    invariantRunner.atRest(1, 1);
    return invariantRunner.results();
  }

  @Test
  void anInvariantThatMayBeIdleIsLeftOutOnlyIfNothingTestedIt() {
    assertThat(resultsAfterOneFact(new WorkFinishes(), true))
        .extracting(CheckResult::verdict)
        .containsExactly(Verdict.PASS);
    assertThat(resultsAfterOneFact(new NeverTested(), true)).isEmpty();
  }

  @Test
  void aViolationIsReportedEvenWithoutEvaluations() {
    InvariantRunner invariantRunner =
        new InvariantRunner(List.of(new InvariantWithIdleOverride(new WorkFinishes(), true)));
    invariantRunner.atRest(1, 1);
    assertThat(invariantRunner.results())
        .extracting(CheckResult::verdict)
        .containsExactly(Verdict.VIOLATION);
  }

  @Test
  void aNamedInvariantOfAnEmbeddedProtocolKeepsItsStatus() {
    assertThat(resultsAfterOneFact(new InvariantWithIdleOverride(new NeverTested(), true), false))
        .isEqualTo(resultsAfterOneFact(new NeverTested(), false));
  }

  @Test
  void aNamedInvariantSaysWhyItWasNotEnforced() {
    assertThat(resultsAfterOneFact(new NeverTested(), false))
        .containsExactly(
            new CheckResult(
                "stage/work-finishes", Verdict.UNDECIDED, 0, Optional.of("not promised")));
  }
}
