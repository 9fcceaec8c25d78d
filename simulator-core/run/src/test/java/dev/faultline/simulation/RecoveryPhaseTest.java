package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.StalledSystemState;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.network.LinkSettings;
import dev.faultline.node.Context;
import dev.faultline.random.Distribution;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens when the faults are over: does the system serve again, and in time? */
class RecoveryPhaseTest {
  private static final long MILLI = 1_000_000;

  private final Stage stage = new Stage();

  private static RunResult recover(Runs runs) {
    return new Simulation(
            new SingleKv(),
            runs.lasting(Duration.ofSeconds(2))
                .workload(Runs.kv(2, Optional.of(new Rate(20))))
                .recovering()
                .settings(),
            Options.DEFAULT)
        .run();
  }

  @Test
  @DisplayName("after the fault phase every fault ends, and every client completes a write in time")
  void recovers() {
    RunResult result =
        recover(
            new Runs()
                .fault(fault("crash", 1500, 5000, crash("n1")))
                .fault(fault("cut", 1000, 5000, oneWay("c1", "n1")))
                .fault(fault("loss", 1800, loss(1)))
                .fault(fault("pause", 1900, pause("n2"))));
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.checks()).map(CheckResult::name).contains("liveness");
    assertThat(result.end()).isBetween(2_000 * MILLI + 1, 3_000 * MILLI);
    assertThat(result.faults()).allMatch(span -> span.to() == 2_000 * MILLI);
    assertThat(result.operations())
        .noneMatch(each -> each.operation().toString().contains("probe"));
  }

  @Test
  @DisplayName("the network of the recovery is calm, however bad it was before")
  void calmRecovery() {
    LinkSettings bad =
        new LinkSettings(
            new Distribution.Constant(Duration.ofMillis(20)),
            new Share(0.9),
            Share.NONE,
            Share.NONE,
            Optional.empty(),
            false,
            Optional.empty());
    RunResult result =
        new Simulation(
                new SingleKv(),
                new Runs()
                    .lasting(Duration.ofSeconds(60))
                    .link(bad)
                    .workload(Runs.kv(4, Optional.of(new Rate(5))))
                    .recovering()
                    .settings(),
                Options.DEFAULT)
            .run();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.end() - result.duration()).isLessThan(60 * MILLI);
  }

  @Test
  @DisplayName("a server may first work off what waited for it when the faults ended")
  void backlog() {
    RunResult result =
        new Simulation(
                new SingleKv(),
                new Runs()
                    .lasting(Duration.ofSeconds(10))
                    .workload(Runs.kv(2, Optional.of(new Rate(20))))
                    .serviceTime(new Distribution.Constant(Duration.ofMillis(15)))
                    .fault(fault("pause", 1000, pause("n1")))
                    .recovering()
                    .settings(),
                Options.DEFAULT)
            .run();
    assertThat(result.violations()).isEmpty();
    assertThat(result.end() - result.duration()).isGreaterThan(3_000 * MILLI);
  }

  @Test
  @DisplayName("servers that were slowed down without measure get time all the same")
  void endlessBacklog() {
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(2))
            .workload(Runs.kv(10, Optional.of(new Rate(2000))))
            .serviceTime(new Distribution.Constant(Duration.ofMillis(4)))
            .recovering();
    for (int i = 0; i < 3; i++) {
      Effect slow = new Effect.Slow(new Target.Named(List.of(NodeId.of("n1"))), 1e6, Duration.ZERO);
      runs = runs.fault(fault("slow-" + i, 0, 5000, slow));
    }
    Simulation simulation = new Simulation(new SingleKv(), runs.settings(), Options.DEFAULT);
    simulation.runUntil(Duration.ofMillis(1999));

    assertThat(new RecoveryTimeLimits(simulation).backlog())
        .as("capped, so that the time limit does not overflow")
        .isEqualTo(Duration.ofDays(1000).toNanos());
    assertThat(simulation.run().violations()).isEmpty();
  }

  @Test
  @DisplayName("what is due at the very end of the fault phase is not part of it")
  void theVeryEnd() {
    Simulation simulation = stage.play(new Runs().nodes(1).lasting(Duration.ofMillis(10)));
    stage.context("n1").timer("in", () -> stage.note("in")).restart(10 * MILLI - 1);
    stage.context("n1").timer("out", () -> stage.note("out")).restart(10 * MILLI);
    RunResult result = simulation.run();
    assertThat(stage.log()).containsExactly("9.999999ms in");
    assertThat(result.end()).isEqualTo(10 * MILLI);
  }

  @Test
  @DisplayName("a crash without an end stays when the quorum core is up without that node")
  void endlessCrash() {
    RunResult spare = recover(new Runs().fault(fault("crash", 500, crash("n3"))));
    assertThat(spare.verdict()).isEqualTo(Verdict.PASS);
    Simulation both =
        new Simulation(
            new SingleKv(),
            new Runs()
                .lasting(Duration.ofSeconds(2))
                .workload(Runs.kv(2, Optional.of(new Rate(20))))
                .fault(fault("first", 500, crash("n1", "n2", "n3")))
                .recovering()
                .settings(),
            Options.DEFAULT);
    assertThat(both.run().verdict()).isEqualTo(Verdict.PASS);
    assertThat(both.isUp(NodeId.of("n1"))).isTrue();
  }

  @Test
  @DisplayName("told to go on, the recovery starts a node again whose handler threw")
  void recoversAfterException() {
    stage.recovering(3, Duration.ofSeconds(1));
    stage.serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")));
    stage.reacting((context, from, message) -> {
      throw new IllegalStateException("boom");
    });
    Simulation simulation =
        stage.play(
            new Runs()
                .lasting(Duration.ofSeconds(1))
                .workload(Runs.kv(1, Optional.of(new Rate(50))))
                .recovering(),
            Options.DEFAULT.keepGoing(true));
    stage.say("n1", "n2", "x");
    simulation.runUntil(Duration.ofMillis(900));
    assertThat(simulation.isUp(NodeId.of("n2"))).isFalse();
    simulation.run();
    assertThat(simulation.isUp(NodeId.of("n2"))).isTrue();
  }

  @Test
  @DisplayName("a system that makes no progress within its bound breaks liveness")
  void liveness() {
    stage.recovering(3, Duration.ofMillis(700));
    stage.serving((context, operation, done) -> {
      if (context.self().name().equals("c1") || !operation.toString().contains("probe")) {
        done.accept(new Outcome.Ok<>("done"));
      }
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofSeconds(1))
                    .workload(Runs.kv(2, Optional.of(new Rate(50))))
                    .recovering())
            .run();
    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(result.violations()).extracting(Violation::check).containsExactly("liveness");
    assertThat(result.violations().get(0).message())
        .isEqualTo(
            "no write of c2 succeeded within 1.7s after the faults ended"
                + Violation.WITHOUT_FAULTS);
  }

  @ParameterizedTest
  @CsvSource({"5, ''", "7, ' and 2 more'"})
  void aStallHasAShortTimeAndFewClientsButKeepsItsSignature(int clients, String others) {
    stage.recovering(3, Duration.ofNanos(706_087_140));
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(1))
            .workload(Runs.kv(clients, Optional.of(new Rate(50))))
            .recovering();

    Violation violation = stage.play(runs).run().violations().getFirst();

    assertThat(violation.claim())
        .startsWith("no write of c1, c2, c3, c4, c5" + others + " succeeded within 1.70s after");
    assertThat(violation.signature().orElseThrow())
        .matches("no write of (c\\d, )+c\\d succeeded within \\S+ after the faults ended");
  }

  @Test
  @DisplayName("the settings are not blamed where writes succeed without faults")
  void failedRecovery() {
    stage.recovering(3, Duration.ofMillis(700));
    Set<Context<Stage.Message>> confused = new HashSet<>();
    stage.reacting((context, from, message) -> confused.add(context));
    stage.serving((context, operation, done) -> {
      if (!confused.contains(context)) {
        done.accept(new Outcome.Ok<>("done"));
      }
    });
    Simulation simulation =
        stage.play(
            new Runs()
                .lasting(Duration.ofSeconds(1))
                .workload(Runs.kv(1, Optional.of(new Rate(50))))
                .recovering());
    stage.say("n1", "c1", "stop");
    assertThat(simulation.run().violations())
        .extracting(Violation::message)
        .containsExactly("no write of c1 succeeded within 1.7s after the faults ended");
  }

  @Test
  @DisplayName("where servers are still busy with a backlog, the violation names the overload")
  void overload() {
    stage.recovering(3, Duration.ofMillis(700));
    stage.opening((id, context) -> {
      if (id.name().equals("n2")) {
        again(context, new Stage.Letter(new Stage.Even(2)), 100_000);
      }
    });
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(1))
            .workload(Runs.kv(1, Optional.of(new Rate(50))))
            .serviceTime(new Distribution.Constant(Duration.ofMillis(200)))
            .recovering();
    Violation violation = stage.play(runs).run().violations().getFirst();
    assertThat(violation.isOfOverload()).isTrue();
    assertThat(violation.claim())
        .containsPattern("; the system is overloaded: n\\d has a backlog of \\d+ requests");
  }

  @Test
  @DisplayName("what servers tell each other to the end, and who leads, shows with what is stuck")
  void standstill() {
    stage.recovering(3, Duration.ofMillis(700));
    stage.opening((id, context) -> {
      if (id.name().equals("n2")) {
        context.report(new Stage.Led(1));
        again(context, new Stage.Letter(new Stage.Even(2)), 1_000);
        again(context, new Stage.Note("soon over"), 70);
      }
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofSeconds(1))
                    .workload(Runs.kv(1, Optional.of(new Rate(50))))
                    .recovering())
            .run();
    Violation violation = result.violations().getFirst();
    assertThat(violation.standstill())
        .contains(
            new StalledSystemState(
                StalledSystemState.Lead.STEADY, List.of(NodeId.of("n2")), List.of("Even")));
    assertThat(violation.claim())
        .isEqualTo("no write of c1 succeeded within 1.7s after the faults ended");
    assertThat(violation.message())
        .isEqualTo(
            violation.claim() + ": n2 leads, servers keep sending Even" + Violation.WITHOUT_FAULTS);
  }

  @Test
  @DisplayName("a leader that stays frozen outside of the quorum core leads nobody")
  void standstillOfTheCore() {
    stage.recovering(2, Duration.ofMillis(700));
    stage.opening((id, context) -> {
      if (id.name().equals("n2")) {
        context.report(new Stage.Led(1));
        again(context, new Stage.Note("from outside"), 1_000);
      } else if (id.name().equals("n3")) {
        again(context, new Stage.Letter(new Stage.Even(2)), 1_000);
      }
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofSeconds(1))
                    .workload(Runs.kv(1, Optional.of(new Rate(50))))
                    .fault(fault("pause", 500, pause("n2")))
                    .recovering(HealingPolicy.CORE))
            .run();
    assertThat(result.violations().getFirst().message())
        .endsWith(
            "after the faults ended for n1, n3: nobody leads, servers keep sending Even"
                + Violation.WITHOUT_FAULTS);
  }

  /** Tells the first server something so many times, every 30 milliseconds. */
  private static void again(Context<Stage.Message> context, Stage.Message message, int times) {
    context.send(NodeId.of("n1"), message);
    if (times > 1) {
      context
          .timer("again", () -> again(context, message, times - 1))
          .restart(Duration.ofMillis(30));
    }
  }

  @Test
  @DisplayName("a system that only remembers what it decided makes no progress")
  void memoryIsNoProgress() {
    stage.recovering(3, Duration.ofMillis(700));
    stage.serving((context, operation, done) -> {
      if (((Propose) operation).key().equals("k1")) {
        done.accept(new Outcome.Ok<>("decided"));
      }
    });
    RunResult result = stage.play(decisions()).run();
    assertThat(result.violations()).extracting(Violation::check).containsExactly("liveness");
  }

  @Test
  @DisplayName("probes of all clients are for the same decision, and each attempt for another one")
  void probesOfDecisions() {
    Set<String> refused = new TreeSet<>();
    List<String> proposed = new ArrayList<>();
    stage.recovering(3, Duration.ofMillis(700));
    stage.serving((context, operation, done) -> {
      Propose propose = (Propose) operation;
      proposed.add(propose.key() + "=" + propose.value());
      boolean refuse = propose.value().contains("probe") && refused.add(context.self().name());
      done.accept(refuse ? new Outcome.Failed<>("busy") : new Outcome.Ok<>("decided"));
    });
    assertThat(stage.play(decisions()).run().verdict()).isEqualTo(Verdict.PASS);
    assertThat(proposed)
        .containsExactly(
            "k1=a",
            "probe-1=c1-probe-1",
            "probe-1=c2-probe-1",
            "probe-2=c1-probe-2",
            "probe-2=c2-probe-2");
  }

  /** One decision among two clients, and the recovery. */
  private static Runs decisions() {
    return new Runs()
        .lasting(Duration.ofSeconds(1))
        .workload(
            new WorkloadSettings(
                "decision",
                2,
                Optional.empty(),
                new WorkloadSettings.Keys(1, WorkloadSettings.Popularity.UNIFORM),
                new TreeMap<>(),
                Duration.ofSeconds(1)))
        .operations(
            List.of(
                new PlannedOperation(
                    Duration.ofMillis(100), NodeId.of("c1"), new Propose("k1", "a"))))
        .replayed()
        .recovering();
  }

  @Test
  @DisplayName("a probe that certainly failed is tried again")
  void probeRetries() {
    int[] refusals = {5};
    stage.recovering(3, Duration.ofMillis(700));
    stage.serving((context, operation, done) -> {
      boolean refuse = operation.toString().contains("probe") && refusals[0]-- > 0;
      done.accept(refuse ? new Outcome.Failed<>("busy") : new Outcome.Ok<>("done"));
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofSeconds(1))
                    .workload(Runs.kv(1, Optional.of(new Rate(50))))
                    .recovering())
            .run();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.end()).isEqualTo(1_005 * MILLI);
  }

  @Test
  @DisplayName("a client that stays down owes no progress")
  void clientDown() {
    RunResult result = recover(new Runs().fault(fault("crash", 1000, crash("c2"))));
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  /** Each probe takes 10 ms. One message from each of 51 clients takes 20.4 ms at 0.4 ms. */
  @ParameterizedTest
  @CsvSource({"50, 1000, 1", "51, 390, 1", "51, 400, 13"})
  void overFiftyClientsProbeInBatchesOfFourIfTheyWouldOccupyAServerForOver20Millis(
      int clients, long serviceMicros, long batches) {
    stage.serving((context, operation, done) ->
        context.timer("done", () -> done.accept(new Outcome.Ok<>("done"))).restart(10 * MILLI));
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(1))
            .workload(Runs.kv(clients, Optional.empty()))
            .replayed()
            .serviceTime(new Distribution.Constant(Duration.ofNanos(1000 * serviceMicros)))
            .recovering();
    RunResult result = stage.play(runs).run();

    assertThat(result.history()).hasSize(clients);
    assertThat(result.end()).isEqualTo((1000 + 10 * batches) * MILLI);
  }

  @Test
  void theDisksOfServersAndClientsBecomeFastAgain() {
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(1))
            .workload(Runs.kv(1, Optional.empty()))
            .replayed()
            .recovering()
            .disk(
                new DiskSettings(
                    new Distribution.Constant(Duration.ofMillis(300)), Share.NONE, false, true));
    stage.serving((context, operation, done) -> {
      context.disk().journal("requests").append(operation);
      context.disk().sync(() -> done.accept(new Outcome.Ok<>("done")));
    });

    assertThat(new Simulation(new SingleKv(), runs.settings(), Options.DEFAULT).run().end())
        .isLessThan(1_010 * MILLI);
    assertThat(stage.play(runs).run().end()).isLessThan(1_010 * MILLI);
  }

  /** The bound is 700 ms, and the timeout of an open operation adds 1 s. */
  @ParameterizedTest
  @CsvSource({"1700000000, PASS", "1700000001, VIOLATION"})
  void aProbeMayTakeExactlyTheBound(long nanos, Verdict verdict) {
    stage.recovering(3, Duration.ofMillis(700));
    stage.serving((context, operation, done) ->
        context.timer("done", () -> done.accept(new Outcome.Ok<>("done"))).restart(nanos));
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofSeconds(1))
                    .workload(Runs.kv(1, Optional.empty()))
                    .replayed()
                    .recovering())
            .run();

    assertThat(result.checks().getFirst().verdict()).isEqualTo(verdict);
    assertThat(result.checks().getFirst().why().orElseThrow())
        .contains("1.7s after the faults ended");
  }
}
