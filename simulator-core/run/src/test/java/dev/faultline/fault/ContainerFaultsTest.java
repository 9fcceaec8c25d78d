package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import dev.faultline.fixtures.Testbed;
import dev.faultline.node.Context;
import dev.faultline.order.ClusterOperator;
import dev.faultline.order.Release;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults on hosts and pods. api-1 and db-1 run on n1, api-2 on n2, and db-2 on n3. */
class ContainerFaultsTest {
  private final Testbed bed =
      new Testbed()
          .clients("c1")
          .services("api", "db")
          .pod("api-1", "n1")
          .pod("api-2", "n2")
          .pod("db-1", "n1")
          .pod("db-2", "n3");

  /** Completes a rollout after 50 ms, and then needs 30 ms more to remove its last pod. */
  private record Operator(Testbed bed, Context<Object> context)
      implements Testbed.Passive, ClusterOperator {
    @Override
    public Command rollOut(NodeId service, Release release, Runnable completed) {
      bed.note("rolls out " + service);
      context.timer("done", completed).restart(50 * MILLI);
      return removed -> {
        removed.accept(NodeId.of("api-1"), Duration.ofMillis(90));
        removed.accept(NodeId.of("api-1"), Duration.ofMillis(30));
        removed.accept(NodeId.of("api-2"), Duration.ofMillis(10));
      };
    }

    @Override
    public Command drain(List<NodeId> hosts) {
      bed.note("drains " + hosts);
      return removed -> bed.note("uncordons");
    }
  }

  private void addControlPlane() {
    bed.cluster().addInfrastructure(bed.start("kube"));
    bed.cluster().addOperator(bed.start("operator", context -> new Operator(bed, context)));
  }

  private static Effect groups(String text) {
    return partition(
        new Cut.Groups(Stream.of(text.split(" / ")).map(side -> ids(side.split(" "))).toList()));
  }

  private String reachedBy(String node, String... candidates) {
    return Stream.of(candidates)
        .filter(other -> bed.disconnected(node, other).isEmpty())
        .collect(Collectors.joining(" "));
  }

  private String cutPods(Effect effect) {
    long now = bed.world().engine().now() / MILLI;
    bed.plan(fault("at " + now, now, 1, effect)).at(now);
    String pairs = String.join(" ", bed.disconnected("api-1", "db-1", "db-2", "c1"));
    bed.at(now + 1);
    return pairs;
  }

  @Test
  void aKilledServiceKeepsItsLaterPodsDownUntilTheFaultEnds() {
    bed.plan(fault("f", 10, 20, new Effect.Kill(named("api")))).at(15).pod("api-3", "n3");
    assertThat(bed.down("api-1", "api-2", "api-3", "db-1", "n1"))
        .containsExactly("api-1", "api-2", "api-3");

    bed.at(30).pod("api-1", "n1").pod("api-3", "n3").pod("api-4", "n3");
    assertThat(bed.down("api-1", "api-3", "api-4")).isEmpty();
  }

  @Test
  void errorsAffectTheLaterPodsOfAServiceAndEndForAll() {
    Effect errors = new Effect.Errors(named("api"), Share.ALL);
    bed.plan(fault("f", 10, 20, errors), fault("idle", 40, 5, errors)).at(15).pod("api-3", "n3");
    List<String> pods = List.of("api-1", "api-3", "db-1");

    assertThat(pods)
        .filteredOn(pod -> bed.context(pod).drawInjectedError())
        .containsExactly("api-1", "api-3");
    bed.at(30);
    assertThat(pods).noneMatch(pod -> bed.context(pod).drawInjectedError());
    assertThat(bed.idle()).containsOnlyKeys("idle");
  }

  @Test
  void aPausedPodResumesAtTheEndOrWhenItRestarts() {
    bed.plan(
        fault("hang", 0, 100, pause("api")),
        fault("kill", 10, 1, new Effect.Kill(named("api-2"))),
        fault("too late", 15, 1, pause("api-2")));
    bed.at(20).pod("api-2", "n2").send("c1", "api-1", "a").send("c1", "api-2", "b");

    assertThat(bed.arrivals()).containsExactly("21ms api-2", "100ms api-1");
    assertThat(bed.idle()).containsExactly(entry("too late", "no process was running"));
  }

  @Test
  void aPodHasTheNewestDriftOfItselfAndItsHost() {
    bed.plan(
        fault("old", 10, 60, new Effect.ClockDrift(named("api-1"), new Drift(1))),
        fault("host", 20, 30, new Effect.ClockDrift(named("n1"), new Drift(2))),
        fault("new", 30, 10, new Effect.ClockDrift(named("api-1"), new Drift(3))));

    assertThat(
            LongStream.rangeClosed(1, 7)
                .mapToObj(step ->
                    bed.at(10 * step).machine("api-1").clock().drift().partsPerBillion()
                        + "/"
                        + bed.machine("db-1").clock().drift().partsPerBillion()))
        .containsExactly("1/0", "2/2", "3/2", "2/2", "1/0", "1/0", "0/0");
  }

  @Test
  void targetsSkipPodsThatDoNotExistYetOrAnyMore() {
    addControlPlane();
    bed.machine("api-1").kill();
    bed.machine("api-1").container().remove();
    bed.plan(
        fault("named", 1, 1, pause("api-1", "api-2", "api-9", "db")),
        fault("random", 3, 1, new Effect.Pause(new Target.RandomOf(2, "api"))));

    assertThat(bed.injected())
        .containsExactly("named pause api-2 db 1..2", "random pause api-2 3..4");
    assertThatIllegalArgumentException().isThrownBy(() -> bed.plan(fault("f", 9, pause("web-1"))));
  }

  @Test
  void aLinkFaultOnAHostCoversItsPodsButNotTheLinksBetweenThem() {
    assertThat(cutPods(partition(new Cut.Isolate(named("n1"))))).isEqualTo("api-1/db-2 db-1/db-2");
    assertThat(cutPods(new Effect.Clog(LinkEnd.of(ids("n1")), LinkEnd.any())))
        .isEqualTo("api-1/db-2 api-1/c1 db-1/db-2 db-1/c1");
    assertThat(cutPods(new Effect.Clog(LinkEnd.any(), LinkEnd.any()))).contains("api-1/db-1");
    assertThat(cutPods(oneWay("api", "n1"))).isEqualTo("api-1/db-1");
    assertThat(cutPods(oneWay("n1", "db"))).isEqualTo("api-1/db-1 api-1/db-2 db-1/db-2");
  }

  @Test
  void aPodIsOnTheSideThatNamesItRatherThanOnThatOfItsHost() {
    assertThat(cutPods(groups("api / db"))).isEqualTo("api-1/db-1 api-1/db-2");
    assertThat(cutPods(groups("n1 / n3 db-1"))).isEqualTo("api-1/db-1 api-1/db-2");
  }

  @Test
  void podsAndStandaloneServersLoseTheirClientsAndReplicasKeepThem() {
    addControlPlane();
    bed.cluster().declareStandalone(ids("n3"));

    assertThat(cutPods(partition(new Cut.Isolate(named("api")))))
        .isEqualTo("api-1/db-1 api-1/db-2 api-1/c1");
    assertThat(cutPods(partition(new Cut.Split(named("n1", "n3"))))).isEqualTo("db-2/c1");
    assertThat(cutPods(partition(new Cut.Split(named("n3", "c1")))))
        .isEqualTo("api-1/db-2 api-1/c1 db-1/db-2 db-1/c1");
    bed.plan(fault("f", 9, partition(new Cut.Split(named("n1"))))).at(9);
    assertThat(reachedBy("kube", "n1", "n2")).isEqualTo("n2");
  }

  @ParameterizedTest
  @CsvSource({
    "n2 n3 / n1 api db, n2 n3 kube, n2 n3 kube",
    "n1 / n2 / n3, n3 kube, n3 kube",
    "n1 kube / n2 n3, n1 kube, n1 kube",
    "n2 n3 / n1 operator, n1, n2 n3 kube",
    "n2 n3 / n1 c1, n2 n3 kube, n1",
    "n1 / n2 n3 / kube, kube, n2 n3",
    "n1 n2 n3 / kube, n1 n2 n3 kube, n1 n2 n3 kube",
    "n1 / n2, n1 n2 n3 kube, n1 n2 n3 kube"
  })
  void ifGroupsDivideAllHostsTheControlPlaneAndTheClientsJoinOne(
      String groups, String operatorReaches, String clientReaches) {
    addControlPlane();
    bed.plan(fault("f", 0, groups(groups))).at(0);

    assertThat(bed.disconnected("n1", "n2", "kube")).isNotEmpty();
    assertThat(reachedBy("operator", "n1", "n2", "n3", "kube")).isEqualTo(operatorReaches);
    assertThat(reachedBy("c1", "n1", "n2", "n3", "kube")).isEqualTo(clientReaches);
  }

  @Test
  void aRolloutEndsByItselfAndSettlesWhenItsLastPodIsGone() {
    addControlPlane();
    bed.plan(
        fault("r", 10, 500, new Effect.Rollout(NodeId.of("api"), Release.HEALTHY)),
        fault("d", 20, 5, new Effect.Drain(named("n2"))));

    assertThat(bed.log())
        .containsExactly("10ms rolls out api", "20ms drains [n2]", "25ms uncordons");
    assertThat(bed.injected()).containsExactly("r rollout api 10..60", "d drain n2 20..25");
    assertThat(bed.faults().spans())
        .extracting(FaultSpan::settled)
        .containsExactly(90 * MILLI, 25 * MILLI);
  }

  @Test
  void aDrainAndARolloutNeedAnOperator() {
    for (Effect effect :
        List.of(
            new Effect.Drain(named("n2")), new Effect.Rollout(NodeId.of("api"), Release.HEALTHY))) {
      assertThatIllegalArgumentException().isThrownBy(() -> bed.plan(fault("f", 1, effect)));
    }
  }

  @Test
  void aFaultThatHitsOnlyServicesThatNobodyCallsIsIdle() {
    addControlPlane();
    bed.faults().watchTraffic((groups, from) -> Optional.of(groups + " since " + from / MILLI));
    bed.plan(
        fault("pods", 10, 1, crash("api-1", "api-2", "db")),
        fault("host", 20, 1, crash("api", "n3")),
        fault("rollout", 30, new Effect.Rollout(NodeId.of("db"), Release.HEALTHY)),
        fault("bridge", 40, 1, partition(new Cut.Bridge(named("api")))));

    assertThat(bed.idle())
        .containsOnly(
            entry("pods", "[api, db] since 10"),
            entry("rollout", "[db] since 30"),
            entry("bridge", "it hit no message"));
  }

  @Test
  void healingEndsAPermanentCrashOfTheControlPlane() {
    addControlPlane();
    bed.plan(fault("a", 0, crash("kube")), fault("b", 0, crash("n3"))).at(5).faults().heal(2);

    assertThat(bed.down("kube", "n3")).containsExactly("n3");
  }

  @Test
  void aFactorThatSlowsNothingNamesTheSettingThatItsTargetLacks() {
    Stream.of("api", "n1", "c1")
        .forEach(
            node -> bed.plan(fault(node, 0, 5, new Effect.Slow(named(node), 2, Duration.ZERO))));

    assertThat(bed.idle().get("api")).contains("'cpu'");
    assertThat(bed.idle().get("n1")).contains("system.serviceTime");
    assertThat(bed.idle().get("c1")).contains("by: ").doesNotContain("'cpu'", "system.serviceTime");
  }
}
