package dev.faultline.protocols.kafka.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.testkit.scenario.InlineTestScenario;
import dev.faultline.testkit.scenario.SettingExperiment;
import dev.faultline.testkit.scenario.SettingExperiment.Effect;
import dev.faultline.testkit.scenario.SettingVariations;
import dev.faultline.testkit.scenario.SettingVariations.Setting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every setting of Kafka changes the run in some situation, or limits another setting. One that is
 * said to have no effect has none. Settings are found by reflection, so a new one is tested too.
 */
@Tag("system")
class KafkaSettingsTakeEffectTest {
  /** The leader stops, a consumer dies, and the leader later dies as the last in-sync replica. */
  private static final InlineTestScenario CLUSTER =
      new InlineTestScenario(
          """
          duration: 30s
          recovery: false
          bounds: { events: 30000 }
          system:
            protocol: kafka
            nodes: { brokers: 3, controllers: 3, consumers: 2 }
            config:
              broker:
                num.partitions: 3
                default.replication.factor: 3
                min.insync.replicas: 2
                broker.heartbeat.interval.ms: 1s
                broker.session.timeout.ms: 2s
                group.initial.rebalance.delay.ms: 500
                group.min.session.timeout.ms: 1s
                group.consumer.min.heartbeat.interval.ms: 1s
                group.consumer.heartbeat.interval.ms: 2s
                group.consumer.min.session.timeout.ms: 1s
                log.retention.check.interval.ms: 2s
              topics: { events: {} }
          network: { latency: 1ms..8ms, tcp: true }
          workload: { clients: 1, rate: 10/s, timeout: 2m }
          faults:
            - { at: 4s, for: 2s, stop: { target: b1 } }
            - { at: 8s, for: 9s, kill: { target: r1 } }
            - { at: 11s, for: 9s, kill: { target: b2 } }
            - { at: 15s, for: 5s, kill: { target: b1 } }
            - { at: 19s, for: 6s, crash: { target: b3 } }
          """);

  private static final String GROUP = "groups.app={}";

  /** Values that those of {@link SettingVariations} lack, by the end of a setting's path. */
  private static final Map<String, String> VALUES =
      Map.of(
          ".acks",
          "1",
          ".retries",
          "0",
          ".process.roles",
          "[broker, controller]",
          ".after.max.ms",
          "2h",
          ".timestamp.type",
          "LogAppendTime",
          ".enable.idempotence",
          "false",
          ".enable.auto.commit",
          "false",
          ".version",
          "0",
          ".segment.bytes",
          "1048576",
          ".isolation.level",
          "read_committed");

  /** Settings that only limit others, each with a value that the scenario then violates. */
  private static final Map<String, String> BOUNDS =
      Map.of(
          "broker.transaction.max.timeout.ms", "1s",
          "broker.group.min.session.timeout.ms", "50s",
          "broker.group.max.session.timeout.ms", "40s",
          "broker.group.consumer.min.heartbeat.interval.ms", "3s",
          "broker.group.consumer.max.heartbeat.interval.ms", "1s",
          "broker.group.consumer.min.session.timeout.ms", "50s",
          "broker.group.consumer.max.session.timeout.ms", "40s");

  private static SettingExperiment situation(String... settings) {
    return new SettingExperiment(
        CLUSTER, Stream.of(settings).map(each -> "system.config." + each).toList());
  }

  private static List<SettingExperiment> situations() {
    return List.of(
        situation(),
        situation("producer.transactional.id=tx", "aborts=20%", "commitInterval=500ms"),
        situation("consumer.group.protocol=consumer", "broker.num.partitions=5"),
        situation("recordBytes=200000", "broker.log.retention.bytes=1"),
        situation("recordBytes=200000", "broker.log.segment.bytes=1048576"),
        situation("broker.log.roll.ms=500", "broker.log.retention.ms=2s"),
        situation(GROUP, "topics.other={}", "broker.auto.leader.rebalance.enable=false"),
        situation("topics.other={}", "groups.app.output=other"),
        situation("producer.request.timeout.ms=100"),
        new SettingExperiment(
            CLUSTER, List.of("faults=[{at: 4s, disk: {target: b1, sync: 100x}}]")),
        new SettingExperiment(
            CLUSTER, List.of("system.nodes.brokers=4", "network.zones={x: [b1, b2], y: [b3, b4]}")),
        situation("broker.process.roles=[broker, controller]"),
        new SettingExperiment(
            CLUSTER, List.of("faults=[{at: 4s, clock: {target: c1, jump: 61m}}]")),
        situation(
            "broker.offsets.topic.replication.factor=1",
            "consumer.enable.auto.commit=false",
            "groups.app.processing=100ms"),
        situation(
            "broker.log.roll.ms=500",
            "broker.log.retention.ms=2s",
            "groups.app.processing=500ms",
            "consumer.session.timeout.ms=6s"),
        situation("broker.leader.imbalance.check.interval.seconds=3"));
  }

  @Tag("nightly")
  @Test
  void eachSettingChangesSomeRun() {
    List<SettingExperiment> situations = situations();

    assertThat(settings())
        .filteredOn(setting -> !BOUNDS.containsKey(setting.path()))
        .filteredOn(setting -> !setting.path().equals("groups.app.members"))
        // ClusterOperationsTest covers those whose values name brokers.
        .filteredOn(setting -> !setting.path().matches("racks.*|.*replica.assignment.*"))
        .filteredOn(setting ->
            situations.stream().noneMatch(each -> each.effectOf(setting) == Effect.CHANGES_THE_RUN))
        .extracting(Setting::path)
        .isEmpty();
  }

  @Test
  void membersDivideTheConsumersAmongTheGroups() {
    List<String> even =
        List.of("system.nodes.consumers=4", "system.config.groups={ a: {}, b: {} }");
    assertThat(new SettingExperiment(CLUSTER, even).isChangedBy("system.config.groups.a.members=3"))
        .isTrue();
  }

  @Test
  void aSettingThatIsSaidToHaveNoEffectHasNone() {
    SettingExperiment other =
        situation(
            GROUP,
            "consumer.group.protocol=consumer",
            "consumer.enable.auto.commit=false",
            "broker.auto.leader.rebalance.enable=false");
    for (SettingExperiment situation : List.of(situation(), other)) {
      assertThat(settings())
          .filteredOn(situation::reportsAsInactive)
          .noneMatch(setting -> situation.effectOf(setting) == Effect.FALSELY_REPORTED);
    }
  }

  @Test
  void eachBoundRefusesAValue() {
    BOUNDS.forEach((path, value) ->
        assertThatThrownBy(() ->
                CLUSTER.load(
                    "system.config.producer.transactional.id=tx",
                    "system.config." + path + "=" + value))
            .hasMessageContaining(path.substring("broker.".length())));
  }

  private static List<Setting> settings() {
    return situation(GROUP).settings().stream()
        .map(setting -> setting.withValues(values(setting)))
        .toList();
  }

  private static List<String> values(Setting setting) {
    Stream<String> special =
        VALUES.entrySet().stream()
            .filter(each -> setting.path().endsWith(each.getKey()))
            .map(Map.Entry::getValue);
    return Stream.concat(special, setting.values().stream()).toList();
  }
}
