package dev.faultline.library;

import static dev.faultline.library.SettingsTakeEffectTest.isInactive;
import static dev.faultline.library.SettingsTakeEffectTest.run;
import static dev.faultline.library.SettingsTakeEffectTest.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.library.SettingChanges.Setting;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Sketch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private static final Sketch CLUSTER =
      new Sketch(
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

  /** Values that those of {@link SettingChanges} lack, by the end of a setting's path. */
  private static final Map<String, String> VALUES =
      Map.of(
          ".acks", "1",
          ".retries", "0",
          ".enable.idempotence", "false",
          ".enable.auto.commit", "false",
          ".version", "0",
          ".segment.bytes", "1048576",
          ".isolation.level", "read_committed");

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

  private record Situation(List<String> overrides, RunResult baseline) {
    static Situation of(String... settings) {
      List<String> overrides = Stream.of(settings).map(each -> "system.config." + each).toList();
      return new Situation(overrides, run(load(overrides)));
    }

    /** Returns the accepted scenarios that have another value for a setting. */
    Stream<Scenario> changing(Setting setting) {
      Stream<String> special =
          VALUES.entrySet().stream()
              .filter(each -> setting.path().endsWith(each.getKey()))
              .map(Map.Entry::getValue);
      return Stream.concat(special, setting.values().stream())
          .flatMap(value -> accepted(with(overrides, List.of(setting.override(value)))).stream());
    }

    boolean dependsOn(Setting setting) {
      return changing(setting).anyMatch(each -> run(each).fingerprint() != baseline.fingerprint());
    }

    boolean warnsFalselyOf(Setting setting) {
      return changing(setting)
          .limit(1)
          .anyMatch(each -> isInactive(each, setting) && run(each).events() != baseline.events());
    }
  }

  private static List<Situation> situations() {
    return List.of(
        Situation.of(),
        Situation.of("producer.transactional.id=tx", "aborts=20%", "commitInterval=500ms"),
        Situation.of("consumer.group.protocol=consumer", "broker.num.partitions=5"),
        Situation.of("recordBytes=200000", "broker.log.retention.bytes=1"),
        Situation.of("recordBytes=200000", "broker.log.segment.bytes=1048576"),
        Situation.of("broker.log.roll.ms=500", "broker.log.retention.ms=2s"),
        Situation.of(GROUP, "topics.other={}", "broker.auto.leader.rebalance.enable=false"),
        Situation.of("topics.other={}", "groups.app.output=other"),
        Situation.of("producer.request.timeout.ms=100"),
        Situation.of(
            "broker.offsets.topic.replication.factor=1",
            "consumer.enable.auto.commit=false",
            "groups.app.processing=100ms"),
        Situation.of(
            "broker.log.roll.ms=500",
            "broker.log.retention.ms=2s",
            "groups.app.processing=500ms",
            "consumer.session.timeout.ms=6s"),
        Situation.of("broker.leader.imbalance.check.interval.seconds=3"));
  }

  @Test
  void eachSettingChangesSomeRun() {
    List<Situation> situations = situations();

    assertThat(settings())
        .filteredOn(setting -> !BOUNDS.containsKey(setting.path()))
        .filteredOn(setting -> !setting.path().equals("groups.app.members"))
        .filteredOn(setting -> situations.stream().noneMatch(each -> each.dependsOn(setting)))
        .extracting(Setting::path)
        .isEmpty();
  }

  @Test
  void membersDivideTheConsumersAmongTheGroups() {
    List<String> even =
        List.of("system.nodes.consumers=4", "system.config.groups={ a: {}, b: {} }");
    List<String> uneven = with(even, List.of("system.config.groups.a.members=3"));

    assertThat(run(load(uneven)).fingerprint()).isNotEqualTo(run(load(even)).fingerprint());
  }

  @Test
  void aSettingThatIsSaidToHaveNoEffectHasNone() {
    Situation other =
        Situation.of(
            GROUP,
            "consumer.group.protocol=consumer",
            "consumer.enable.auto.commit=false",
            "broker.auto.leader.rebalance.enable=false");
    for (Situation situation : List.of(Situation.of(), other)) {
      assertThat(settings()).filteredOn(situation::warnsFalselyOf).isEmpty();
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
    return SettingChanges.of(CLUSTER.load("system.config." + GROUP).system().config());
  }

  private static Scenario load(List<String> overrides) {
    return CLUSTER.load(overrides.toArray(String[]::new));
  }

  private static Optional<Scenario> accepted(List<String> overrides) {
    try {
      return Optional.of(load(overrides));
    } catch (ScenarioException refused) {
      return Optional.empty();
    }
  }
}
