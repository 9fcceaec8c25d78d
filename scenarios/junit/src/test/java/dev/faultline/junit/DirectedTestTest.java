package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.service.KvOperation;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.AssertionFailedError;

@Isolated("sets system properties")
class DirectedTestTest {
  private static final Record WRITE = new RegisterOperation.Write("a");
  private static final Record READ = new RegisterOperation.Read();
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static final List<String> OTHER_FAULTS =
      List.of(
          "delay: { to: NODE, by: 30ms, count: 50 }",
          "duplicate: { from: NODE, count: 50 }",
          "network: { from: NODE, loss: 20% }",
          "pause: { target: NODE }",
          "slow: { target: NODE, factor: 3x }",
          "transfer: { target: NODE }");

  @RegisterExtension private final FailureFolder failures = new FailureFolder();

  private final LateCopies protocol = new LateCopies();
  private final DirectedTest copies = DirectedTest.of(protocol).with("system.nodes=2");

  static void staleRead(TestCluster cluster) {
    cluster.partition(List.of("n1"), List.of("n2"));
    cluster.call("c1", WRITE);
    cluster.call("c2", READ);
  }

  static String failureOf(DirectedTest test, Consumer<TestCluster> steps) {
    Throwable thrown = catchThrowable(() -> test.run(steps));
    assertThat(thrown).isInstanceOf(AssertionFailedError.class);
    return thrown.getMessage();
  }

  /** Runs the scenario beside the page that a failure names. */
  private RunResult replay(String message) {
    Matcher report = Pattern.compile("(?m)^Report: +(.*)$").matcher(message);
    assertThat(report.find()).as(message).isTrue();
    Path page = Path.of(report.group(1));
    assertThat(page).isNotEmptyFile();
    Protocols protocols = ScenarioUnderTest.of(protocol).protocols();
    Scenario scenario =
        new ScenarioLoader(protocols).load(page.resolveSibling("scenario.yaml"), List.of());
    return new SeedRunner(protocols).run(scenario).result();
  }

  private static List<String> received(TestCluster cluster) {
    return cluster.state("n2", LateCopies.View.class).received();
  }

  @Test
  void aStaleReadFailsTheTestWithAScenarioThatReplaysIt() {
    ThrowingCallable test =
        () -> {
          DirectedTest.of(new LateCopies())
              .with("system.nodes=2")
              .run(cluster -> {
                cluster.partition(List.of("n1"), List.of("n2"));
                cluster.call("c1", new RegisterOperation.Write("a"));
                cluster.call("c2", new RegisterOperation.Read());
              });
        };

    String message = catchThrowable(test).getMessage();

    assertThat(message)
        .startsWith("VIOLATION")
        .contains(
            "(linearizable)", "DirectedTestTest.aStaleReadFailsTheTestWithAScenarioThatReplaysIt")
        .doesNotContain("differs", "no replay");
    assertThat(replay(message).violations()).map(Violation::check).containsExactly("linearizable");
  }

  @Test
  void theSameStepsPassOnceThePartitionHasHealedAndTheCopyHasArrived() {
    copies.run(cluster -> {
      cluster.partition(List.of("n1"), List.of("n2"));
      cluster.heal();
      cluster.call("c1", WRITE);
      cluster.runUntil(() -> cluster.state("n2", "value").equals(Optional.of("a")));

      assertThat(cluster.call("c2", READ)).isEqualTo(new RegisterResult.Found(Optional.of("a")));
    });
  }

  @Test
  void anExceptionInAHandlerFailsTheTestEvenIfTheTestCatchesIt() {
    String message =
        failureOf(
            copies,
            cluster ->
                assertThatThrownBy(
                        () -> cluster.call("c1", new RegisterOperation.CompareAndSet("a", "b")))
                    .isInstanceOf(AssertionFailedError.class));

    assertThat(message).contains("n1 threw", "no compare-and-set").doesNotContain("differs");
    assertThat(replay(message).violations()).map(Violation::check).containsExactly("exception");
  }

  @Test
  void anOperationWithoutAResponseFailsTheTestWithItsSteps() {
    String message =
        failureOf(
            copies,
            cluster -> {
              cluster.crash("n1");
              cluster.call("c1", WRITE);
            });

    assertThat(message)
        .startsWith("c1's write a got no response in ")
        .contains("n1 down", "Request")
        .doesNotContain("differs", "Shrink:");
    assertThat(replay(message).history())
        .map(Operation::outcome)
        .singleElement()
        .isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aTestCanExpectATimeout() {
    copies.run(cluster -> {
      cluster.crash("n1");
      Invocation write = cluster.invoke("c1", WRITE);

      assertThat(write.isDone()).isFalse();
      assertThat(write.awaitOutcome()).isInstanceOf(Outcome.Unknown.class);
      cluster.restart("n1");
      assertThat(cluster.isUp("n1")).isTrue();
    });
  }

  @Test
  void aConditionThatNeverHoldsFailsTheTestAndNamesTheFaultsThatNeverActed() {
    String message =
        failureOf(
            copies,
            cluster -> {
              cluster.hold(Messages.of("Copy"));
              cluster.runUntil(() -> false, SECOND);
            });

    assertThat(message)
        .startsWith("the condition did not hold within 1")
        .containsPattern("never acted +clog Copy");
    assertThat(replay(message).history()).isEmpty();
  }

  @Test
  void aFailedAssertionKeepsItsValuesAndGetsAPage() {
    Throwable thrown =
        catchThrowable(
            () -> copies.run(cluster -> assertEquals("a", cluster.call("c1", READ), "the value")));

    assertThat(((AssertionFailedError) thrown).getExpected().getValue()).isEqualTo("a");
    assertThat(thrown.getMessage()).startsWith("the value");
    assertThat(replay(thrown.getMessage()).history()).hasSize(1);
  }

  @Test
  void aHeldMessageIsOvertakenAndArrivesWhenItIsReleased() {
    copies.run(cluster -> {
      InjectedFault held = cluster.hold(Messages.of(LateCopies.Copy.class).from("n1").to("n2"));
      cluster.call("c1", WRITE);
      cluster.runFor(SECOND);
      assertThat(received(cluster)).containsExactly("Notice");

      held.end();

      assertThat(received(cluster)).containsExactly("Notice", "Copy");
    });
  }

  @Test
  void nothingOvertakesAHeldMessageOnAFifoLink() {
    copies
        .with("network.fifo=true")
        .run(cluster -> {
          InjectedFault notices = cluster.hold(Messages.of("Notice"));
          InjectedFault held = cluster.hold(Messages.of("Copy"));
          cluster.call("c1", WRITE);
          cluster.runFor(SECOND);
          notices.end();
          assertThat(received(cluster)).isEmpty();

          held.end();

          assertThat(received(cluster)).containsExactly("Copy", "Notice");
        });
  }

  @Test
  void aFifoLinkKeepsItsOrderIfTwoHoldsSelectDifferentMessages() {
    copies
        .with("network.fifo=true")
        .run(cluster -> {
          cluster.hold(Messages.of("Notice"));
          cluster.hold(Messages.all().from("n1").to("n2"));
          cluster.call("c1", WRITE);
          cluster.runFor(SECOND);

          cluster.heal();

          assertThat(received(cluster)).containsExactly("Copy", "Notice");
        });
  }

  @Test
  void aFaultWithATimeCanBeEndedEarlier() {
    copies.run(cluster -> {
      InjectedFault crash = cluster.inject("crash: { target: n1 }, for: 10s");
      cluster.runFor(SECOND);

      crash.end();

      assertThat(cluster.isUp("n1")).isTrue();
    });
  }

  @Test
  void aNamedCheckThatCannotBeJudgedFailsTheTest() {
    assertThat(failureOf(copies.with("checks=[eventual]"), cluster -> cluster.call("c1", WRITE)))
        .startsWith("undecided: eventual");
  }

  @Test
  void aDroppedMessageNeverArrives() {
    copies.run(cluster -> {
      cluster.drop(Messages.of("Copy"));
      cluster.call("c1", WRITE);
      cluster.heal();
      cluster.call("c1", WRITE);
      cluster.runFor(SECOND);

      assertThat(received(cluster)).containsExactlyInAnyOrder("Notice", "Notice", "Copy");
    });
  }

  @Test
  void healEndsADelay() {
    copies.run(cluster -> {
      cluster.inject("delay: { message: Copy, by: 1m, count: 100 }");
      cluster.call("c1", WRITE);
      cluster.runFor(SECOND);
      assertThat(received(cluster)).doesNotContain("Copy");
      cluster.heal();
      cluster.call("c1", WRITE);
      cluster.runFor(SECOND);

      assertThat(received(cluster)).contains("Copy");
    });
  }

  @Test
  void aTestWhoseOnlyFaultMatchesNothingIsUndecided() {
    String message =
        failureOf(
            copies,
            cluster -> {
              cluster.drop(Messages.of("Copy"));
              cluster.call("c1", READ);
            });

    assertThat(message).startsWith("undecided: the fault 'drop Copy all → all' did not happen");
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        mistake(cluster -> cluster.crash("n7"), "n7"),
        mistake(cluster -> cluster.isUp("n7"), "there is no node 'n7'"),
        mistake(cluster -> cluster.call("n1", READ), "there is no client 'n1'"),
        mistake(cluster -> cluster.call("c1", new KvOperation.Get("k")), "service 'register'"),
        mistake(cluster -> cluster.hold(Messages.of("Copi")), "'Copy'"),
        mistake(cluster -> cluster.restart("n1"), "n1 is not down"),
        mistake(cluster -> cluster.state("n1", "valeu"), "[value, received]"),
        mistake(cluster -> cluster.inject("partitionNemesis: { interval: 1s }"), "use partition"),
        mistake(cluster -> cluster.inject("paus: { target: n1 }"), "'pause'"),
        mistake(cluster -> cluster.runUntil(() -> cluster.call("c1", READ) == null), "only read"));
  }

  private static Arguments mistake(Consumer<TestCluster> steps, String hint) {
    return Arguments.of(steps, hint);
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("mistakes")
  void aMistakeInAStepIsNamed(Consumer<TestCluster> steps, String hint) {
    assertThat(failureOf(copies, steps).lines().findFirst().orElseThrow()).contains(hint);
  }

  @Test
  void aScenarioWithFaultsIsRefused() {
    DirectedTest test = copies.with("faults=[{ at: 1s, crash: { target: n1 } }]");

    assertThatThrownBy(() -> test.run(cluster -> {})).hasMessageContaining("belong in the test");
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"network.loss=2%", "network.fifo=true", "workload.open=4"})
  void randomStepsReplayWithTheSameFingerprint(String setting) {
    for (int seed = 1; seed <= 10; seed++) {
      ScenarioUnderTest subject = ScenarioUnderTest.of(new RaftProtocol());
      DirectedRun run =
          new DirectedRun(subject.load(List.of(setting, "seed=" + seed)), subject.protocols());
      takeRandomSteps(
          new TestCluster(run, DirectedTest.of("raft").with(setting)::parseFault),
          new Random(seed));
      RunResult live = run.finish();
      Scenario listed = run.scenario().edited(draft -> draft.recovery = HealingPolicy.NONE);

      RunResult replayed = new SeedRunner(subject.protocols()).run(listed).result();

      assertThat(replayed.history()).isNotEmpty().isEqualTo(live.history());
      assertThat(replayed.fingerprint()).as("seed " + seed).isEqualTo(live.fingerprint());
    }
  }

  private static void takeRandomSteps(TestCluster cluster, Random random) {
    Set<String> crashed = new HashSet<>();
    List<InjectedFault> injected = new ArrayList<>();
    for (int step = 0; step < 80; step++) {
      String node = "n" + (1 + random.nextInt(3));
      switch (random.nextInt(12)) {
        case 0 -> cluster.isolate(node);
        case 1 -> cluster.hold(Messages.of("AppendEntries").to(node));
        case 2 -> cluster.drop(Messages.all().from(node));
        case 3, 4 -> cluster.heal();
        case 5 -> {
          if (crashed.add(node)) {
            cluster.crash(node);
          } else {
            crashed.remove(node);
            cluster.restart(node);
          }
        }
        case 8, 9 ->
            injected.add(
                cluster.inject(
                    OTHER_FAULTS.get(random.nextInt(OTHER_FAULTS.size())).replace("NODE", node)));
        case 10 ->
            injected.stream()
                .skip(random.nextInt(injected.size() + 1))
                .limit(1)
                .forEach(InjectedFault::end);
        case 6, 7 -> cluster.runFor(Duration.ofMillis(random.nextInt(400)));
        default -> cluster.invoke("c" + node.substring(1), new KvOperation.Put("k1", "v" + step));
      }
    }
  }
}
