package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.partition;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Invariant;
import dev.faultline.check.ReplicationLagAwareInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdict;
import dev.faultline.check.Verdicts;
import dev.faultline.check.Violation;
import dev.faultline.clock.ClockSettings;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.trace.Fact;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the recovery is over and nothing is under way, rules are asked once more. */
class RestTest {
  private static final long MILLI = 1_000_000;

  /** How long the stage takes to recover, and then to come to rest. */
  private static final Duration BOUND = Duration.ofMillis(700);

  private final Stage stage = new Stage().recovering(2, BOUND);
  private final List<String> asked = new ArrayList<>();

  RestTest() {
    stage.serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")));
  }

  /** The last that anybody saw is that all is done. */
  private class AllDone implements Invariant {
    private final String name;
    private Optional<Sighting> last = Optional.empty();

    AllDone(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Stage.Seen.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      last = Optional.of(verdicts.sighting());
    }

    @Override
    public boolean judgesRest() {
      return true;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      asked.add(name);
      last.filter(seen -> !seen.fact().equals(new Stage.Seen("done")))
          .ifPresent(seen -> verdicts.violated(List.of(seen), "left: %s", seen.fact()));
    }
  }

  private static Runs runs(FaultAction... faults) {
    return new Runs()
        .lasting(Duration.ofSeconds(1))
        .workload(Runs.kv(2, Optional.of(new Rate(50))))
        .faults(List.of(faults))
        .recovering();
  }

  /** Each server begins something shortly before the faults end, and is done after a while. */
  private void work(Duration length) {
    stage.opening((id, context) -> {
      if (id.name().startsWith("n")) {
        context
            .timer(
                "work",
                () -> {
                  context.report(new Stage.Seen("begun"));
                  context
                      .timer("end", () -> context.report(new Stage.Seen("done")))
                      .restart(length);
                })
            .restart(Duration.ofMillis(999));
      }
    });
  }

  @Test
  @DisplayName("the system has the time that it says it needs, and is then asked in order")
  void whatIsUnderWayEnds() {
    work(Duration.ofMillis(600));
    stage.judgedBy(new AllDone("stage/first")).judgedBy(new AllDone("stage/second"));
    RunResult result = stage.play(runs()).run();

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(asked).containsExactly("stage/first", "stage/second");
    assertThat(result.end()).isEqualTo(1_700 * MILLI);
  }

  @Test
  @DisplayName("what is not done by then is a violation that only a recovery shows")
  void whatIsLeft() {
    work(Duration.ofMillis(800));
    stage.judgedBy(new AllDone("stage/all-done"));
    RunResult result = stage.play(runs()).run();

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATION);
    Violation violation = result.violations().getFirst();
    assertThat(violation.message()).isEqualTo("left: Seen[what=begun]");
    assertThat(violation.needsRecovery()).isTrue();
    assertThat(violation.time()).isEqualTo(1_700 * MILLI);
    assertThat(violation.evidence()).hasSize(1);
  }

  @Test
  @DisplayName("slow clocks get as much more time")
  void slowClocks() {
    work(Duration.ofMillis(600));
    stage.judgedBy(new AllDone("stage/all-done"));
    ClockSettings slow = new ClockSettings(Drift.parse("20%"), ClockSettings.TRUE.offset());

    assertThat(stage.play(runs().clock(slow)).run().end()).isEqualTo(1_875 * MILLI);
  }

  @Test
  @DisplayName("a message that was delayed beyond the recovery still arrives before")
  void whatIsOnItsWay() {
    stage.judgedBy(new AllDone("stage/all-done"));
    stage.opening((id, context) -> context.report(new Stage.Seen("done")));
    stage.reacting((context, from, message) -> context.report(new Stage.Seen("done")));
    Simulation simulation =
        stage.play(
            runs(fault("late", 0, message(new Fate.Delay(Duration.ofSeconds(5)), "n1", "n2", 1))));
    simulation.runUntil(Duration.ofMillis(500));
    stage.say("n1", "n2", "late");

    assertThat(simulation.run().end()).isEqualTo(5_501 * MILLI + BOUND.toNanos());
    assertThat(stage.log()).contains("5.501s n2 hears late from n1");
  }

  @Test
  @DisplayName("every server is up and hears all others, whatever the recovery did without")
  void allServersAreBack() {
    for (HealingPolicy healing : List.of(HealingPolicy.ALL, HealingPolicy.CORE)) {
      Stage three = new Stage().recovering(2, BOUND).judgedBy(new AllDone("stage/all-done"));
      three.serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")));
      three.opening((id, context) -> {
        context.report(new Stage.Seen("done"));
        context
            .timer("greet", () -> context.send(NodeId.of("n1"), new Stage.Note("hello")))
            .restart(Duration.ofMillis(10));
      });
      Simulation simulation =
          three.play(
              runs(
                      fault("dead", 500, crash("n3")),
                      fault("cut", 500, 5_000, partition(new Cut.Isolate(named("n3")))))
                  .recovering(healing));

      assertThat(simulation.run().verdict()).as("%s", healing).isEqualTo(Verdict.PASS);
      assertThat(three.log())
          .as("%s: once before it crashed, once after it came back", healing)
          .filteredOn(line -> line.endsWith("n1 hears hello from n3"))
          .hasSize(2);
    }
  }

  @Test
  @DisplayName("a run that ends early or has no recovery decides nothing about the rest")
  void notAsked() {
    work(Duration.ofMillis(1));
    stage.judgedBy(new AllDone("stage/all-done"));
    CheckResult undecided =
        new CheckResult(
            "stage/all-done",
            Verdict.UNDECIDED,
            0,
            Optional.of("the run has no recovery phase, or ended before quiescence"));

    assertThat(stage.play(runs().recovering(HealingPolicy.NONE)).run().checks())
        .contains(undecided);
    assertThat(stage.play(runs()).finish().checks()).contains(undecided);
    assertThat(asked).isEmpty();
  }

  @Test
  @DisplayName("a system that makes no progress is not at rest")
  void noProgress() {
    stage.opening((id, context) -> context.report(new Stage.Seen("begun")));
    stage.judgedBy(new AllDone("stage/all-done"));
    stage.serving((context, operation, done) -> {
      if (!operation.toString().contains("probe")) {
        done.accept(new Outcome.Ok<>("done"));
      }
    });
    RunResult result = stage.play(runs(), Options.DEFAULT.keepGoing(true)).run();

    assertThat(result.violations()).extracting(Violation::check).containsExactly("liveness");
    assertThat(asked).isEmpty();
  }

  @Test
  @DisplayName("a rule that throws at rest is a finding, and the next one is asked all the same")
  void throwing() {
    stage.opening((id, context) -> context.report(new Stage.Seen("done")));
    stage.judgedBy(
        new AllDone("stage/fragile") {
          @Override
          public void atRest(Verdicts verdicts) {
            verdicts.sighting();
          }
        });
    stage.judgedBy(new AllDone("stage/all-done"));
    RunResult result = stage.play(runs()).run();

    Violation violation = result.violations().getFirst();
    assertThat(violation.check()).isEqualTo("exception");
    assertThat(violation.message())
        .startsWith("stage/fragile threw java.lang.IllegalStateException")
        .endsWith("while checking the quiescent state");
    assertThat(violation.needsRecovery()).isTrue();
    assertThat(asked).containsExactly("stage/all-done");
  }

  private class Lagging extends AllDone implements ReplicationLagAwareInvariant {
    private final LongSupplier lag;

    Lagging(LongSupplier lag) {
      super("stage/lagging");
      this.lag = lag;
    }

    @Override
    public long lag() {
      return lag.getAsLong();
    }
  }

  @ParameterizedTest
  @CsvSource({"1500, 0, 1700", "3000, 0, 3100", "0, 7, 2400"})
  void theWaitIsRepeatedWhileReplicationMakesProgress(long doneMillis, long stuck, long endMillis) {
    List<Simulation> started = new ArrayList<>();
    stage.judgedBy(
        new Lagging(() -> stuck + Math.max(0, doneMillis - started.getFirst().now().toMillis())));
    started.add(new Simulation(stage, runs().settings(), Options.DEFAULT));

    assertThat(started.getFirst().run().end()).isEqualTo(endMillis * MILLI);
  }
}
