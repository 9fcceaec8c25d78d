package dev.faultline.protocols.kafka.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.faultline.protocols.kafka.config.AssignmentStrategy;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.KafkaConfigWarnings;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioSchema;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.RunSettings;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class EffectiveSettingsTest {
  @Test
  void defaultsGiveOneTopicAndOneGroup() {
    ResolvedClusterConfig plan = Settings.plan("");
    assertThat(plan.topics())
        .extracting(ResolvedTopicConfig::name)
        .containsExactly("events", ResolvedClusterConfig.OFFSETS_TOPIC);
    assertThat(plan.groups()).extracting(ResolvedConsumerGroup::name).containsExactly("app");
    assertThat(Settings.plan("", "system.nodes={ consumers: 0 }").topics()).hasSize(1);
  }

  @Test
  void groupsShareTheConsumersAndOverrideSettings() {
    ResolvedClusterConfig plan =
        Settings.plan(
            "consumer: { session.timeout.ms: 10s }, topics: { orders: {}, invoices: {} }",
            "system.config.groups.a={ output: invoices, exactlyOnce: true }",
            "system.config.groups.b={ consumer: { group.protocol: consumer } }",
            "system.nodes={ consumers: 5 }");
    assertThat(plan.topics())
        .extracting(ResolvedTopicConfig::name)
        .containsExactly(
            "orders",
            "invoices",
            ResolvedClusterConfig.OFFSETS_TOPIC,
            ResolvedClusterConfig.TRANSACTIONS_TOPIC);
    assertThat(plan.groups()).extracting(group -> group.members().size()).containsExactly(3, 2);
    ResolvedConsumerGroup first = plan.groups().getFirst();
    assertThat(first.consumer().readsCommitted()).isTrue();
    assertThat(first.consumer().enableAutoCommit()).isFalse();
    assertThat(first.consumer().sessionTimeout()).hasSeconds(10);
    assertThat(first.producer().transactionalId()).isPresent();
    assertThat(plan.groups().getLast().consumer().rebalanceProtocol())
        .isEqualTo(RebalanceProtocol.CONSUMER);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          group.protocol: classic | EAGER | RANGE
          group.protocol: CONSUMER | CONSUMER | STICKY
          partition.assignment.strategy: cooperative-sticky | COOPERATIVE | STICKY
          partition.assignment.strategy: [CooperativeStickyAssignor, range] | EAGER | STICKY
          partition.assignment.strategy: 'RoundRobinAssignor, range' | EAGER | ROUND_ROBIN
          """)
  void rebalancingFollowsTheAssignors(
      String setting, RebalanceProtocol protocol, AssignmentStrategy assignor) {
    KafkaConfig config = Settings.config("consumer: { " + setting + " }");
    assertThat(config.consumer().rebalanceProtocol()).isEqualTo(protocol);
    assertThat(config.consumer().assignor()).isEqualTo(assignor);
  }

  @Test
  void omittedSettingsFollowStatedOnes() {
    KafkaConfig config =
        Settings.config(
            "producer: { acks: 1, request.timeout.ms: 200s, reconnect.backoff.ms: 70 }");
    assertThat(config.producer().isIdempotent()).isFalse();
    assertThat(config.producer().deliveryTimeout()).hasMillis(200_005);
    assertThat(config.producer().reconnectBackoffMax()).hasMillis(70);
  }

  @Test
  void hugeAndUnlimitedTimesSurviveWriting() {
    Scenario scenario =
        Scenarios.parse(
            Settings.yaml(
                "broker: { log.retention.minutes: -1, log.roll.hours: 9223372036854775807 }"));
    assertThat(Settings.config(scenario).broker().logRetention()).isEmpty();
    assertThat(Settings.config(scenario).broker().logRoll().toNanos())
        .isLessThan(Long.MAX_VALUE / 100);
    assertThat(Scenarios.parse(Settings.print(scenario))).isEqualTo(scenario);
  }

  @Test
  void overridesReachDottedKeysOfDottedNames() {
    ResolvedClusterConfig plan =
        Settings.plan(
            "topics: { a: {}, a.v1: { replication.factor: 2 } }",
            "system.config.topics.a.v1.replication.factor=3",
            "system.config.broker.min.insync.replicas=2");
    assertThat(plan.inputs())
        .extracting(ResolvedTopicConfig::replicationFactor)
        .containsExactly(1, 3);
    assertThat(plan.inputs()).extracting(ResolvedTopicConfig::minInSync).containsExactly(1, 2);
  }

  @Test
  void aSetupTimeoutAboveItsMaximumCausesAWarning() {
    String config = "producer: { socket.connection.setup.timeout.ms: 40s }";
    RunSettings run =
        Scenarios.parse(Settings.yaml(config)).prepare(Scenarios.PROTOCOLS).settings();
    assertThat(KafkaConfigWarnings.misfits(Settings.plan(config), run))
        .extracting(ConfigProblem::setting)
        .containsExactly("producer.socket.connection.setup.timeout.ms");
  }

  @Test
  void surprisingSettingsCauseWarnings() {
    String config =
        "producer: { acks: 1, transaction.timeout.ms: 5s }, broker: { min.insync.replicas: 2 }";
    Scenario scenario = Scenarios.parse(Settings.yaml(config));
    RunSettings run = scenario.prepare(Scenarios.PROTOCOLS).settings();
    assertThat(KafkaConfigWarnings.misfits(Settings.plan(config), run))
        .extracting(ConfigProblem::setting)
        .containsExactly("broker.min.insync.replicas");
    assertThat(Scenarios.inactiveSettings(scenario))
        .singleElement()
        .asString()
        .startsWith("producer.transaction.timeout.ms has no effect");
  }

  @Test
  void theSchemaAcceptsWhatTheLoaderDoes() {
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(ScenarioSchema.generate(Scenarios.PROTOCOLS));
    assertThat(
            List.of(
                "broker: server.properties",
                "broker: { file: x, num.io.threads: 8, listener.name.a.b: c, log.retention.ms: -1 }",
                "producer: { acks: -1, linger.ms: 1s, retries: '3' }",
                "groups: { g: { consumer: { partition.assignment.strategy: sticky } } }"))
        .allSatisfy(
            good -> assertThat(schema.validate(Settings.yaml(good), InputFormat.YAML)).isEmpty());
    assertThat(List.of("broker: { acks: 1 }", "producer: { linger.ms: soon }"))
        .allSatisfy(
            bad -> assertThat(schema.validate(Settings.yaml(bad), InputFormat.YAML)).isNotEmpty());
  }
}
