package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.LEADERLESS;
import static dev.faultline.protocols.kafka.results.KafkaMetric.LOST;
import static dev.faultline.protocols.kafka.results.KafkaMetric.SKIPPED;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.CONSUMER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.PRODUCER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.cluster;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.runCluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.kafka.fixtures.Fixtures;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.system.KafkaDeployment;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks, racks, combined nodes, and what operators do to a running cluster. */
@Tag("system")
class ClusterOperationsTest {
  private static final String COMBINED = BROKER + "process.roles=[broker, controller]";
  private static final String SIX_BROKERS = "system.nodes.brokers=6";
  private static final String TWO_SITES = "network.zones={east: [b1, b2, b3], west: [b4, b5, b6]}";

  @Test
  void fullDisksHaltBrokersWithoutLoss() {
    LibraryRun run =
        runCluster(
            "duration=20s", "faults=[{at: 8s, for: 5s, disk: {target: brokers, full: true}}]");
    assertThat(run.count(LOST)).isZero();
    assertThat(run.log().leaderless()).anyMatch(span -> span.from() < 8.2e9 && span.to() > 13e9);
  }

  /** The checkpoint is due within 5 s, a flush at once. Both halt, and keep the page cache. */
  @ParameterizedTest
  @CsvSource({"1000000, 13.1", "1, 8.3"})
  void failingSyncsHaltBrokersWithoutLoss(int flushMessages, double haltedBy) {
    LibraryRun run =
        runCluster(
            "duration=20s",
            "system.config.writeback=1s",
            BROKER + "log.flush.interval.messages=" + flushMessages,
            "faults=[{at: 8s, for: 6s, disk: {target: brokers, fail: true}}]");
    assertThat(run.count(LOST)).isZero();
    assertThat(run.log().leaderless())
        .hasSizeGreaterThanOrEqualTo(3)
        .allMatch(span -> span.from() < haltedBy * 1e9);
    assertThat(run.result().faults().getFirst().skipped()).isEmpty();
  }

  /** After a crash, the session of 9 s has to expire first. */
  @ParameterizedTest
  @CsvSource({"wipe, 1, 1.5", "crash, 6, 11"})
  void aBrokerWithANewDiskStopsLeadingWhenItStarts(String fault, double least, double most) {
    LibraryRun run =
        runCluster("duration=22s", "faults=[{at: 8s, for: 1s, " + fault + ": {target: b1}}]");
    assertThat(run.seconds(LEADERLESS)).isBetween(least, most);
    assertThat(run.count(LOST)).isZero();
    assertThat(finalIsrs(run)).allMatch(isr -> isr.size() == 3);
  }

  @Test
  void aBrokerWithANewDiskRejoinsTheIsrBeforeItHasRegistered() {
    LibraryRun run =
        runCluster(
            "duration=22s",
            "system.config.topics.t.replica.assignment=[[b1, b2]]",
            "faults=[{at: 8s, for: 1s, wipe: {target: b1}}]");
    assertThat(run.slowestSendSeconds()).isBetween(1.0, 5.0);
  }

  @Test
  void aLaterRestartDoesNotTakeTheDiskForNewAgain() {
    LibraryRun run =
        runCluster(
            "duration=32s",
            BROKER + "leader.imbalance.check.interval.seconds=5",
            "faults=[{at: 5s, for: 1s, wipe: {target: b1}}, {at: 23s, for: 1s, kill: {target: b1}}]");
    assertThat(run.seconds(LEADERLESS)).isGreaterThan(6);
  }

  /** So b2 is still an eligible leader when b1's session expires, long before b1 is back. */
  @Test
  void aShutdownStaysCleanUntilTheBrokerHasMetadataAgain() {
    LibraryRun run =
        runCluster(
            "duration=40s",
            "workload.rate=2/s",
            "system.config.topics.t.replica.assignment=[[b1, b2]]",
            "faults=[{at: 5s, for: 4s, stop: {target: b2}}, {at: 8s, for: 30s, kill: {target: b1}}, {at: 8s, for: 4s, kill: {target: controllers}}, {at: 10s, for: 1s, kill: {target: b2}}]");
    assertThat(run.seconds(LEADERLESS)).isBetween(10.0, 22.0);
  }

  @ParameterizedTest
  @CsvSource({"1, 200x, true", "1, 1x, false", "1000000, 200x, false"})
  void onlyAFlushOnASlowDiskIsSaidToBeTooFast(int flushMessages, String factor, boolean isSaid) {
    LibraryRun run =
        runCluster(
            "duration=8s",
            BROKER + "log.flush.interval.messages=" + flushMessages,
            factor.equals("1x")
                ? "faults=[]"
                : "faults=[{at: 6s, for: 1s, disk: {target: b1, sync: " + factor + "}}]");
    assertThat(run.diagnostics().contains("two indexes")).isEqualTo(isSaid);
  }

  @Test
  void aFollowersSlowDiskDelaysOnlyAcksAll() {
    String slow = "faults=[{at: 6s, for: 3s, disk: {target: b3, sync: 2000x}}]";
    String one = BROKER + "num.partitions=1";
    assertThat(runCluster("duration=10s", one, slow).slowestSendSeconds()).isGreaterThan(0.2);
    assertThat(runCluster("duration=10s", one, slow, PRODUCER + "acks=1").slowestSendSeconds())
        .isLessThan(0.05);
  }

  @Test
  void aJumpOfTheLeadersWallClockCanShrinkTheIsr() {
    String lag = BROKER + "replica.lag.time.max.ms=8s";
    String pause = "{at: 6s, for: 6s, pause: {target: b3}}";
    assertThat(
            smallestIsr(
                runCluster(
                    "duration=13s", lag, BROKER + "num.partitions=1", "faults=[" + pause + "]")))
        .isEqualTo(3);
    assertThat(
            smallestIsr(
                runCluster(
                    "duration=13s",
                    lag,
                    BROKER + "num.partitions=1",
                    "faults=[" + pause + ", {at: 7s, clock: {target: b1, jump: 1m}}]")))
        .isEqualTo(2);
  }

  /** The broker cannot register until its old session of 9 s has expired. */
  @ParameterizedTest
  @CsvSource({"kill, 1.5, 2.5", "crash, 1.5, 3.5"})
  void aRestartedFollowerFetchesBeforeItHasRegistered(String fault, double least, double most) {
    LibraryRun run =
        runCluster(
            "duration=22s",
            "workload.timeout=1m",
            BROKER + "num.partitions=1",
            "faults=[{at: 8s, for: 2s, " + fault + ": {target: b3}}]");
    assertThat(run.slowestSendSeconds()).isBetween(least, most);
    assertThat(finalIsrs(run)).allMatch(isr -> isr.size() == 3);
  }

  @Test
  void twoOfThreeCombinedNodesAreTheQuorum() {
    String kill = "faults=[{at: 6s, for: 20s, kill: {target: [b1, b2]}}]";
    String one = BROKER + "min.insync.replicas=1";
    assertThat(runCluster(one, kill, COMBINED).seconds(LEADERLESS)).isGreaterThan(20);
    assertThat(runCluster(one, kill).seconds(LEADERLESS)).isLessThan(11);
  }

  @Test
  void combinedNodesReplaceTheControllersAndCanBeStored() {
    Scenario scenario = cluster(COMBINED, SIX_BROKERS);
    assertThat(scenario.system().nodes()).hasSize(6);
    assertThat(scenario.prepare(Scenarios.PROTOCOLS).deployment().groups().get("controllers"))
        .containsExactly(Fixtures.B1, Fixtures.B2, Fixtures.B3);
    assertThat(Scenarios.parse(Settings.print(scenario)).system()).isEqualTo(scenario.system());
    assertThatThrownBy(() -> cluster("system.nodes.controllers=0"))
        .hasMessageContaining("process.roles");
  }

  @ParameterizedTest
  @ValueSource(strings = {"broker.broker.rack=any", "racks={a: [b1, b2, b3], b: [b4, b5, b6]}"})
  void racksGetEqualSharesOfEachPartitionAndBrokersOfAll(String setting) {
    List<List<NodeId>> replicas =
        replicas(
            SIX_BROKERS,
            TWO_SITES,
            BROKER + "num.partitions=12",
            BROKER + "default.replication.factor=4",
            "system.config." + setting);
    List<NodeId> east = List.of(Fixtures.B1, Fixtures.B2, Fixtures.B3);
    assertThat(replicas).allMatch(each -> each.stream().filter(east::contains).count() == 2);
    assertThat(counts(replicas.stream().map(List::getFirst))).hasSize(6).containsOnly(2L);
    assertThat(counts(replicas.stream().flatMap(List::stream))).containsOnly(8L);
  }

  @Test
  void aStatedAssignmentIsKeptAndChecked() {
    String key = "system.config.topics.t.replica.assignment=";
    assertThat(replicas(key + "[[b3, b1], [b2, b3]]"))
        .containsExactly(List.of(Fixtures.B3, Fixtures.B1), List.of(Fixtures.B2, Fixtures.B3));
    assertThatThrownBy(() -> cluster(key + "[[b1, b1]]")).hasMessageContaining("different brokers");
    assertThatThrownBy(() -> cluster(key + "[[k1]]")).hasMessageContaining("expected a broker");
    assertThatThrownBy(() -> cluster("system.config.racks={a: [b1, b2]}"))
        .hasMessageContaining("b3 is in 0");
  }

  /** A killed broker can register only after its old session of 9 s has expired. */
  @Test
  void aRollThatWaitsForTheIsrTakesOutOneReplicaAtATime() {
    String roll = "faults=[{at: 6s, rollingRestart: {target: brokers, by: kill, down: 1s, ";
    LibraryRun waiting = runCluster("duration=45s", roll + "waitFor: isr}}]");
    assertThat(waiting.result().faults()).hasSize(3).allMatch(span -> span.skipped().isEmpty());
    assertThat(smallestIsr(waiting)).isEqualTo(2);
    assertThat(smallestIsr(runCluster(roll + "every: 1s}}]"))).isLessThan(2);
  }

  @Test
  void aRollThatCannotContinueSaysSo() {
    LibraryRun run =
        runCluster(
            "duration=12s",
            "faults=[{at: 5s, stop: {target: b3}}, {at: 7s, rollingRestart: {target: [b1, b2], down: 1s, waitFor: isr}}]");
    assertThat(run.result().faults().getLast().skipped()).contains("did not restart b1 b2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"add: {target: b4}|4|2", "replace: {target: b1, by: b4}|3|3"})
  void aSpareTakesOverReplicas(String command, int brokers, long ofSpare) {
    LibraryRun run =
        runCluster("duration=12s", "system.spares=1", "faults=[{at: 6s, " + command + "}]");
    List<NodeId> inSync = finalIsrs(run).flatMap(List::stream).toList();
    assertThat(finalIsrs(run)).allMatch(isr -> isr.size() == 3);
    assertThat(counts(inSync.stream())).hasSize(brokers);
    assertThat(inSync.stream().filter(NodeId.of("b4")::equals).count()).isEqualTo(ofSpare);
    assertThat(run.count(LOST)).isZero();
  }

  @Test
  void aSpareTakesReplicasOnlyFromItsStatedRack() {
    String racks = "system.config.racks={east: [b1, b4], west: [b2, b3]}";
    LibraryRun run =
        runCluster(
            "duration=10s",
            "system.spares=1",
            BROKER + "num.partitions=6",
            BROKER + "default.replication.factor=2",
            racks,
            "faults=[{at: 6s, add: {target: b4}}]");
    List<NodeId> east = List.of(Fixtures.B1, NodeId.of("b4"));
    assertThat(finalIsrs(run))
        .anyMatch(isr -> isr.contains(east.getLast()))
        .allMatch(isr -> isr.stream().filter(east::contains).count() == 1);
    assertThatThrownBy(() -> cluster(racks)).hasMessageContaining("got 'b4'");
    assertThatThrownBy(() -> cluster(racks.replace("b4", "k1")))
        .hasMessageContaining("b1 to b3, got k1");
  }

  /** b3 has the most replicas, but it is the only broker of its rack. */
  @Test
  void aSpareLeavesEachPartitionInBothRacks() {
    LibraryRun run =
        runCluster(
            "duration=10s",
            "system.spares=1",
            BROKER + "num.partitions=6",
            BROKER + "default.replication.factor=2",
            "system.config.racks={east: [b1, b2, b4], west: [b3]}",
            "faults=[{at: 6s, add: {target: b4}}]");

    assertThat(finalIsrs(run))
        .anyMatch(isr -> isr.contains(NodeId.of("b4")))
        .allMatch(isr -> isr.contains(Fixtures.B3));
  }

  @Test
  void theTargetBrokersIncludesSpares() {
    String replace = "faults=[{at: 5s, replace: {target: b1, by: b4}}, {at: 8s, for: 1s, ";
    LibraryRun crashed =
        runCluster("duration=10s", "system.spares=1", replace + "crash: {target: brokers}}]");
    assertThat(crashed.result().faults().getLast().label()).contains("b4");
    assertThat(
            cluster("system.spares=1", replace + "partition: [[brokers], [controllers]]}]")
                .faults()
                .getLast()
                .effect()
                .named())
        .contains(NodeId.of("b4"));
  }

  @Test
  void aRollSkipsADeadBrokerThatWasReplaced() {
    LibraryRun run =
        runCluster(
            "duration=40s",
            "workload.rate=2/s",
            "system.spares=1",
            "faults=[{at: 5s, stop: {target: b1}}, {at: 7s, replace: {target: b1, by: b4}}, {at: 12s, rollingRestart: {target: brokers, down: 1s, waitFor: isr}}]");
    assertThat(run.result().faults().getLast().label()).isEqualTo("stop b4");
    assertThat(run.result().faults().getLast().skipped()).isEmpty();
  }

  @Test
  void aRemovedBrokerCanStopWithoutShrinkingAnIsr() {
    LibraryRun run =
        runCluster(
            "duration=15s",
            COMBINED,
            "system.nodes.brokers=4",
            "faults=[{at: 6s, remove: {target: b4}}, {at: 10s, stop: {target: b4}}]");
    assertThat(smallestIsr(run)).isEqualTo(3);
    assertThat(
            runCluster("duration=8s", "faults=[{at: 6s, remove: {target: b3}}]")
                .result()
                .faults()
                .getFirst()
                .label())
        .contains("refused");
  }

  /** The producer sees the new partitions after 10 s, and a classic group after 20 s. */
  @ParameterizedTest
  @CsvSource({"classic, latest, 60, 200", "classic, earliest, 0, 0", "consumer, earliest, 0, 0"})
  void aGroupThatSeesAddedPartitionsLateSkipsTheirFirstRecords(
      String protocol, String reset, long least, long most) {
    LibraryRun run =
        runCluster(
            "system.nodes.consumers=2",
            PRODUCER + "metadata.max.age.ms=10s",
            CONSUMER + "metadata.max.age.ms=20s",
            CONSUMER + "group.protocol=" + protocol,
            reset.equals("latest") ? "seed=1" : CONSUMER + "auto.offset.reset=" + reset,
            "faults=[{at: 8s, addPartitions: {topic: events, to: 6}}]");
    assertThat(run.group().partitions()).isEqualTo(6);
    assertThat(run.count(SKIPPED)).isBetween(least, most);
  }

  /** One of the three brokers is the coordinator. */
  @Test
  void aNewCoordinatorKeepsTheAssignmentOfAddedPartitions() {
    Function<String, Integer> rebalances =
        stops ->
            runCluster(
                    "duration=25s",
                    "workload.rate=2/s",
                    "system.nodes.consumers=2",
                    CONSUMER + "group.protocol=consumer",
                    CONSUMER + "auto.offset.reset=earliest",
                    "faults=[{at: 2s, addPartitions: {topic: events, to: 6}}" + stops + "]")
                .group()
                .rebalances()
                .size();
    assertThat(
            rebalances.apply(
                ", {at: 16s, for: 1s, stop: {target: b1}}, {at: 19s, for: 1s, stop: {target: b2}}, {at: 22s, for: 1s, stop: {target: b3}}"))
        .isEqualTo(rebalances.apply(""));
  }

  @Test
  void anAddedPartitionStartsWithoutAStoppedBrokerInItsIsr() {
    LibraryRun run =
        runCluster(
            "duration=10s",
            "recovery=false",
            "faults=[{at: 5s, stop: {target: b3}}, {at: 8s, addPartitions: {topic: events, to: 6}}]");

    assertThat(finalIsrs(run))
        .hasSize(6)
        .allSatisfy(isr -> assertThat(isr).containsExactlyInAnyOrder(Fixtures.B1, Fixtures.B2));
  }

  @Test
  void commandsThatCannotSucceedAreRefused() {
    assertThatThrownBy(() -> cluster("faults=[{at: 1s, addPartitions: {topic: event, to: 6}}]"))
        .hasMessageContaining("events");
    assertThatThrownBy(() -> cluster("faults=[{at: 1s, addPartitions: {topic: events, to: 3}}]"))
        .hasMessageContaining("4");
  }

  private static List<List<NodeId>> replicas(String... overrides) {
    ClusterLayout layout =
        cluster(overrides)
            .prepare(Scenarios.PROTOCOLS)
            .deployment()
            .capability(KafkaDeployment.class)
            .orElseThrow()
            .setup()
            .layout();
    return layout.partitions().stream().map(layout::replicas).toList();
  }

  private static Collection<Long> counts(Stream<NodeId> brokers) {
    return brokers.collect(Collectors.groupingBy(broker -> broker, Collectors.counting())).values();
  }

  private static Stream<List<NodeId>> finalIsrs(LibraryRun run) {
    return run.log().partitions(false).map(each -> each.states().getLast().inSync());
  }

  private static int smallestIsr(LibraryRun run) {
    return run.log()
        .partitions(false)
        .flatMap(each -> each.states().stream())
        .mapToInt(state -> state.inSync().size())
        .min()
        .orElseThrow();
  }
}
