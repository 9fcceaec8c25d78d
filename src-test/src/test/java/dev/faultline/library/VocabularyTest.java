package dev.faultline.library;

import static dev.faultline.testkit.scenario.Scenarios.PROTOCOLS;
import static dev.faultline.testkit.scenario.Scenarios.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.TierNames;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonConfigKey;
import dev.faultline.values.NodeId;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.PropertySection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What means the same is spelt the same in the scenarios of all protocols. */
@Tag("system")
class VocabularyTest {

  private static String system(String protocol, String config) {
    return "system: { protocol: " + protocol + ", config: { " + config + " } }\n";
  }

  private static List<String> remarks(String text) {
    List<String> remarks = new ArrayList<>();
    new ScenarioLoader(PROTOCOLS, remarks::add).parse(text, "test", List.of());
    return remarks;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quorum-store   | replicas: 2           | replication_factor: 2, n: 2
          block-store    | replicas: 2           | hdfs: { dfs.replication: 2 }
          mapreduce      | replicas: 2, hdfs: { dfs.blocksize: 1MB } | hdfs: { dfs.replication: 2, dfs.blocksize: 1MB }
          kafka          | replicas: 2           | broker: { default.replication.factor: 2 }
          kafka          | topics: { a: { replicas: 2 } } | topics: { a: { replication.factor: 2 } }
          kafka          | broker: { replicas: 2 } | replicas: 2
          stream         | replicas: 2, shards: 2 | broker: { default.replication.factor: 2, num.partitions: 2 }
          kafka          | valueSize: 1kB        | recordBytes: 1000
          sharded-store  | valueSize: 2kB        | table: { valueSize: 2kB }
          primary-backup | shards: 3             | groups: 3
          mapreduce      | heartbeat: 2s         | heartbeatInterval: 2s
          mapreduce      | failureTimeout: 90s   | hadoop: { yarn.nm.liveness-monitor.expiry-interval-ms: 90000 }
          block-store    | heartbeat: 2s         | hdfs: { dfs.heartbeat.interval: 2 }
          paxos          | backoff: 10ms..90ms, snapshotEvery: 7 | backOff: 10ms..90ms, compactEvery: 7
          coap           | maxInflight: 3, ACK_TIMEOUT: 1.5 | NSTART: 3, ACK_TIMEOUT: 1500ms
          mqtt           | keepAlive: 30         | keepAlive: 30s
          quorum-store   | write_request_timeout: 900, read_request_timeout_in_ms: 800 | write_request_timeout: 900ms, read_request_timeout: 800ms
          quorum-store   | hinted_handoff_throttle_in_kb: 2 | hinted_handoff_throttle: 2KiB
          quorum-store   | gc_grace_seconds: 5d, repairInterval: 7d | gc_grace_seconds: 432000, repairInterval: 168h
          quorum-store   | replication: { class: SimpleStrategy, replication_factor: 2 } | class: SimpleStrategy, replication_factor: 2
          block-store    | replicas: 2, hdfs: { dfs.replication: 2 } | replicas: 2
          """)
  void allSpellingsGiveTheSameScenario(String protocol, String one, String other) {
    Scenario scenario = parse(system(protocol, one));

    assertThat(scenario)
        .isEqualTo(parse(system(protocol, other)))
        .isNotEqualTo(parse(system(protocol, "")));
    assertThat(parse(new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty())))
        .isEqualTo(scenario);
  }

  @Test
  void theWorkOfRequestsIsPartOfTheWorkloadInBothStores() {
    assertThat(parse(system("sharded-store", "") + "workload: { work: 2ms }"))
        .isEqualTo(parse(system("sharded-store", "work: 2ms") + "workload: {}"));
  }

  @Test
  void theCommonKeyGivesNoWarningAboutTheOtherMode() {
    assertThat(Scenarios.settingWarnings(parse(system("quorum-store", "replicas: 2")))).isEmpty();
    assertThat(
            Scenarios.settingWarnings(parse(system("quorum-store", "mode: dynamo, replicas: 2"))))
        .isEmpty();
    assertThat(Scenarios.settingWarnings(parse(system("quorum-store", "n: 2"))))
        .anyMatch(line -> line.startsWith("n has no effect"));
  }

  @Test
  void twoSpellingsWithDifferentValuesAreRefused() {
    assertThatThrownBy(
            () -> parse(system("block-store", "replicas: 2, hdfs: { dfs.replication: 4 }")))
        .hasMessageEndingWith(
            "system.config.replicas: this key is an alias of system.config.hdfs.dfs.replication, which is already set to 4; keep only one of them");
    assertThatThrownBy(() ->
            parse(
                system("block-store", ""),
                "system.config.replicas=2",
                "system.config.hdfs.dfs.replication=4"))
        .hasMessageContaining("an alias");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"replicas: 2 | hdfs.dfs.replication", "hdfs: { dfs.replication: 2 } | replicas"})
  void anOverrideReplacesOrRemovesAnotherSpelling(String inFile, String inOption) {
    String file = system("block-store", inFile);

    assertThat(parse(file, "system.config." + inOption + "=4"))
        .isEqualTo(parse(system("block-store", "replicas: 4")));
    assertThat(parse(file, "system.config." + inOption + "=null"))
        .isEqualTo(parse(system("block-store", "")));
  }

  @Test
  void theCommonKeyOverridesAPropertiesFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("server.properties"),
            "default.replication.factor=3\nnum.partitions=4\n");

    assertThat(parse(system("kafka", "replicas: 2, broker: '" + file + "'")))
        .isEqualTo(parse(system("kafka", "replicas: 2, shards: 4")));
  }

  @Test
  void anAliasInAPropertiesFileIsNoTypo(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("a.properties"), "num.partitions=4\nreplicas=2\n");

    assertThat(remarks(system("kafka", "broker: '" + file + "'")))
        .last()
        .asString()
        .endsWith("line 2 (unknown)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "block-store", "stream", "raft"})
  void aCommonTimeNeedsAUnitInEveryProtocol(String protocol) {
    assertThatThrownBy(() -> parse(system(protocol, "heartbeat: 2")))
        .hasMessageContaining("system.config.heartbeat: expected a duration with a unit");
    assertThatThrownBy(() -> parse(system(protocol, "heartbeat: '2'")))
        .hasMessageContaining("system.config.heartbeat: expected a duration with a unit");
  }

  @Test
  void aDefaultFactorBesideThoseOfRegionsIsRefused() {
    assertThatThrownBy(
            () -> parse(system("quorum-store", "replication: { replication_factor: 3, eu: 2 }")))
        .hasMessageContaining(
            "replication.replication_factor: cannot be combined with other counts");
  }

  @Test
  void anUnknownPlainUnitIsRefusedAndNotTakenForMinutes() {
    record Timeouts(@PlainUnit("millis") Duration tick) {}

    assertThatThrownBy(() ->
            new Codecs(Path.of("."), new ScenarioNodes(List.of(), List.of()))
                .record(new Timeouts(Duration.ZERO))
                .codec("tick"))
        .hasMessageContaining("@PlainUnit must be ms, seconds");
  }

  @Test
  void anUnknownPlainUnitIsRefusedInAPropertiesSectionToo() {
    record Timeouts(@PlainUnit("millis") Duration tick) implements PropertySection {}

    assertThatThrownBy(() ->
            new Codecs(Path.of("."), new ScenarioNodes(List.of(), List.of()))
                .record(new Timeouts(Duration.ZERO))
                .codec("tick"))
        .hasMessageContaining("@PlainUnit must be ms, seconds");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replication_factor: 3          | zones: [a, b, c] | spread over zones and racks
          replication_factor: 3          | regions: [a, b]  | no strategy of Cassandra
          replication_factor: 6          | zones: [a, b, c] |
          replication_factor: 3          | loss: 0%         |
          class: SimpleStrategy          | zones: [a, b, c] |
          class: NetworkTopologyStrategy | zones: [a, b, c] |
          mode: dynamo                   | zones: [a, b, c] |
          """)
  void cassandraWarnsIfTheOmittedStrategyDecidesThePlacement(
      String config, String network, String warning) {
    List<String> misfits =
        misfits(
            parse(
                system("quorum-store", config) + "network: { " + network + " }", "system.nodes=6"));

    assertThat(misfits).hasSize(warning == null ? 0 : 1).allMatch(line -> line.contains(warning));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft     | servers=5   | 5
          kafka    | servers=5   | { brokers: 5 }
          kafka    | brokers=5   | { brokers: 5 }
          balancer | balancers=2 | { servers: 4, balancers: 2 }
          """)
  void anOverrideSetsOneTierBesideAPlainNumberOfNodes(String protocol, String tier, String nodes) {
    String file = "system: { protocol: " + protocol + ", nodes: 4 }";

    assertThat(parse(file, "system.nodes." + tier)).isEqualTo(parse(file, "system.nodes=" + nodes));
  }

  @Test
  void campaignsAcceptTheCommonKey() {
    assertThat(parse(system("block-store", "") + "fuzz: { config: { replicas: 2 } }"))
        .isEqualTo(
            parse(
                system("block-store", "") + "fuzz: { config: { hdfs: { dfs.replication: 2 } } }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          sharded-store | replication_factor: 3        | in sharded-store, replication_factor is called replicas
          sharded-store | n: 3                         | in sharded-store, n is called replicas
          quorum-store  | hdfs: { dfs.replication: 3 } | in quorum-store, hdfs.dfs.replication is called replicas
          block-store   | replicationFactor: 3         | in block-store, replicationFactor is called replicas
          raft          | heartbeatInterval: 1s        | in raft, heartbeatInterval is called heartbeat
          raft          | replicas: 3                  | raft has no setting for the replication factor; system.nodes sets the number of servers
          raft          | n: 3                         | raft has no setting for the replication factor
          generals      | gossipInterval: 1s           | generals has no setting for the gossip interval
          raft          | backoff: 1s..2s              | clientRetry sets how long
          raft          | qos: 1                       | it is a setting of mqtt, but not of raft
          quorum-store  | replication: 3               | for a single number write replicas
          services      | services: { a: { replication_factor: 3 } } | it is called replicas
          quorum-store  | work: 1ms                    | it belongs at workload.work
          block-store   | dfs.namenode.handler.count: 1 | it belongs at system.config.hdfs.dfs.namenode.handler.count
          block-store   | failureTimeout: 5s           | recheck-interval for data nodes, or failoverTimeout
          raft          | failureTimeout: 5s           | set electionTimeout
          raft          | heartbeatTimeout: 5s         | set electionTimeout
          sharded-store | heartbeat: 1s                | set electionTimeout; the heartbeat interval is a third
          sharded-store | failureTimeout: 5s           | set electionTimeout
          quorum-store  | heartbeat: 1s                | set gossipInterval for servers, or clientHeartbeat
          quorum-store  | failureTimeout: 5s           | set phi_convict_threshold
          quorum-store  | minInSync: 2                 | set writeConsistency, or w
          raft          | recoverWithin: 5s            | the check timeToRecover limits it
          coap          | gossipInterval: 1s           | coap has no setting for the gossip interval; omit the key
          stream        | groups: { a: {} }            | it is a setting of
          mqtt          | cleansession: true           | did you mean 'cleanSession'?
          block-store   | hdfs: { dfs.replication.factor: 3 } | unknown key
          services      | services: { a: { lifecycle: { preStop: {} } } } | write the sleep of the preStop hook as preStop: 5s
          services      | services: { a: { tolerations: [] } } | as tolerationSeconds: 300
          services      | services: { a: { affinity: {} } } | as podAntiAffinity
          services      | monitoring: { alerts: { a: { labels: { severity: ticket } } } } | the key severity
          block-store   | replicaz: 3                  | did you mean 'replicas'?
          quorum-store  | concurent_reads: 3           | did you mean 'concurrent_reads'?
          mqtt          | max_inflight_mesages: 3      | did you mean 'max_inflight_messages'?
          block-store   | hdfs: { dfs.replicaton: 3 }  | did you mean 'dfs.replication'?
          stream        | flink: { execution.checkpointing.unaligned.enabld: true } | did you mean 'execution.checkpointing.unaligned.enabled'?
          """)
  void anUnknownKeyGetsAPointer(String protocol, String config, String pointer) {
    assertThatThrownBy(() -> parse(system(protocol, config))).hasMessageContaining(pointer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"system.upgrade", "fuzz.config"})
  void upgradesAndCampaignsGetTheAdviceForAMissingCommonKeyToo(String section) {
    assertThatThrownBy(() -> parse(system("raft", ""), section + ".replicas=3"))
        .hasMessageContaining(
            section + ".replicas: unknown key; raft has no setting for the replication factor");
    assertThatThrownBy(() -> parse(system("balancer", ""), section + ".backoff=1s..2s"))
        .hasMessageContaining("it belongs at " + section + ".clients.retries.backoff");
  }

  @ParameterizedTest
  @ValueSource(strings = {"system.upgrade", "fuzz.config"})
  void upgradesAndCampaignsGetThePointerToo(String section) {
    assertThatThrownBy(() -> parse(system("sharded-store", ""), section + ".replication_factor=3"))
        .hasMessageEndingWith(
            section
                + ".replication_factor: unknown key; in sharded-store, replication_factor is called replicas");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quorum-store | concurrent_reads: 8, seed_provider: [{ a: b }] | system.config: concurrent_reads (see workers), seed_provider
          mqtt         | max_keepalive: 20, password_file: /a           | system.config: max_keepalive (see keepAlive), password_file
          coap         | PROBING_RATE: 1                                | system.config: PROBING_RATE
          block-store  | hdfs: { dfs.datanode.failed.volumes.tolerated: 1 } | system.config.hdfs: dfs.datanode.failed.volumes.tolerated
          block-store  | hdfs: { dfs.datanode.data.transfer.bandwidthPerSec: 1 } | system.config.hdfs: dfs.datanode.data.transfer.bandwidthPerSec (see copyBandwidth)
          block-store  | hdfs: { dfs.namenode.servicerpc-address.ns1.nn1: a } | system.config.hdfs: dfs.namenode.servicerpc-address.ns1.nn1
          quorum-store | allow_auto_snapshot: true, extensions: {}      | system.config: allow_auto_snapshot, extensions
          mapreduce    | hadoop: { mapreduce.map.output.compress: true } | system.config.hadoop: mapreduce.map.output.compress
          stream       | flink: { execution.runtime-mode: STREAMING }   | system.config.flink: execution.runtime-mode
          mapreduce    | speculation: { mapreduce.job.speculative.slowtaskthreshold: 1 } | system.config.speculation: mapreduce.job.speculative.slowtaskthreshold (see slowTaskThreshold)
          kafka        | producer: { compression.type: lz4 }            | system.config.producer: compression.type
          """)
  void keysThatAreNotSimulatedAreNamedInOneWarning(String protocol, String config, String named) {
    assertThat(remarks(system(protocol, config)))
        .containsExactly("warning: these keys are not simulated and have no effect: " + named);
    assertThat(parse(system(protocol, config))).isEqualTo(parse(system(protocol, "")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          readinessProbe: { httpGet: { path: /healthz } } | api.readinessProbe: httpGet (see endpoint)
          livenessProbe: { tcpSocket: { port: 80 } }      | api.livenessProbe: tcpSocket (see endpoint)
          startupProbe: { exec: { command: [ls] } }       | api.startupProbe: exec (see endpoint)
          initContainers: [], image: a                    | api: image, initContainers (see startupTime)
          topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname, labelSelector: {} }] | [0]: labelSelector
          """)
  void keysOfAManifestThatAreNotSimulatedAreNamedInOneWarning(String settings, String named) {
    assertThat(remarks(system("services", "services: { api: { " + settings + " } }")))
        .singleElement()
        .asString()
        .endsWith(named);
  }

  static List<String> protocols() {
    return PROTOCOLS.names().stream()
        .filter(name -> !List.of("maelstrom", "program").contains(name))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void aCommonKeyIsAcceptedOrGetsAdviceInsteadOfAListOfKeys(String protocol) {
    Class<?> config = PROTOCOLS.require(protocol).defaults().getClass();
    for (CommonConfigKey common : CommonConfigKey.values()) {
      if (!AcceptedConfigKeys.of(config).accepts(common.key())) {
        assertThatThrownBy(() -> parse(system(protocol, common.key() + ": 1")))
            .hasMessageContaining(common.key() + ": unknown key")
            .hasMessageNotContainingAny("expected", "it is a setting of", "did you mean");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          raft         | nodes       | got 'nodes'; did you mean 'servers'?
          raft         | [nodes]     | got 'nodes'; did you mean 'servers'?
          raft         | { random: 1, of: nodes } | expected servers, got 'nodes'; did you mean 'servers'?
          raft         | [server]    | did you mean 'servers'?
          raft         | machines    | a group (servers)
          quorum-store | machines    | a group (replicas or servers)
          mapreduce    | nodemanager | did you mean 'nodemanagers'?
          """)
  void anUnknownTargetGetsTheNamesOfTheTiers(String protocol, String target, String error) {
    assertThatThrownBy(() ->
            parse(system(protocol, "") + "faults: [{ at: 1s, crash: { target: " + target + " } }]"))
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void everyNameUnderNodesIsAFaultTarget(String protocol) {
    String plain = system(protocol, "");
    List<NodeId> nodes = parse(plain).system().nodes();
    TierNames.of(PROTOCOLS.require(protocol))
        .forEach((name, tier) -> {
          if (tier.usual() > 0) {
            Scenario scenario =
                parse(
                    plain
                        + "faults: [{ at: 1s, crash: { target: "
                        + name
                        + " } }, { at: 2s, crash: { target: { random: 1, of: "
                        + name
                        + " } } }, { at: 3s, partition: ["
                        + name
                        + ", clients] }]\nworkload: {}",
                    "system.nodes={ " + name + ": " + tier.usual() + " }");
            assertThat(scenario.system().nodes()).isEqualTo(nodes);
            Target target =
                ((Effect.Crash)
                        scenario.prepare(PROTOCOLS).settings().actions().getFirst().effect())
                    .target();
            assertThat(
                    target instanceof Target.Group
                        ? PROTOCOLS.deploy(scenario.system()).groups().get(name)
                        : ((Target.Named) target).nodes())
                .as(name)
                .isEqualTo(tier.among(nodes));
          }
        });
  }

  @Test
  void serversAreTheMainTierAndAnEmptyTierIsNoTarget() {
    assertThat(parse("system: { protocol: mapreduce, nodes: { datanodes: 4 } }"))
        .isEqualTo(parse("system: { protocol: mapreduce, nodes: { servers: 4 } }"))
        .isEqualTo(parse("system: { protocol: mapreduce, nodes: 4 }"));
    assertThatThrownBy(
            () -> parse("system: { protocol: mapreduce, nodes: { datanodes: 4, workers: 5 } }"))
        .hasMessageContaining("an alias of system.nodes.workers");
    assertThatThrownBy(() ->
            parse(system("quorum-store", "") + "faults: [{ at: 1s, crash: { target: caches } }]"))
        .hasMessageContaining("there is no server in caches");
  }

  @Test
  void theLeaderOfMapReduceIsTheJobMaster() {
    RunResult result =
        Scenarios.runWithoutViolations(
            Scenarios.load(
                "mapreduce/calm",
                "checks=[mapreduce]",
                "faults=[{ at: 5s, for: 5s, crash: { target: leader } }]"));

    assertThat(result.faults().getFirst().nodes()).singleElement().asString().startsWith("a");
  }

  /** Three of the servers are in each region, in zones of their own. */
  private static final String REGIONS =
      """
      duration: 6s
      network:
        regions: { eu: [a, b, c], us: [d, e, f], asia: [g, h, i] }
        zones: { a: [n1], b: [n2], c: [n3], d: [n4], e: [n5], f: [n6], g: [n7], h: [n8], i: [n9] }
      workload: { clients: 2, rate: 40/s, open: unlimited, timeout: 3s, keys: { count: 180 }, mix: { get: 50%, put: 50% } }
      faults: [{ at: 1s, crash: { target: [n1, n2, n3] } }]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sharded-store | shards: 18, table: { rows: 180 }                                         | true
          quorum-store  | readConsistency: QUORUM, writeConsistency: QUORUM, driver: false         | true
          quorum-store  | readConsistency: QUORUM, writeConsistency: QUORUM, class: SimpleStrategy | false
          quorum-store  | mode: dynamo, sloppyQuorum: false                                        | true
          """)
  void aStoreSurvivesTheLossOfOneRegionInThree(String protocol, String config, boolean survives) {
    RunResult result =
        Scenarios.runWithoutViolations(parse(system(protocol, config) + REGIONS, "system.nodes=9"));

    assertThat(result.traffic().outcomes().ok() == result.traffic().outcomes().total())
        .as("%s", result.traffic().outcomes())
        .isEqualTo(survives);
  }

  @Test
  void aFixedPlacementThatCrowdsADomainIsNamedInAWarning() {
    for (String system :
        List.of(
            system("primary-backup", "groups: 3"),
            system("two-phase-commit", "coordinator: raft"))) {
      Scenario crowded =
          parse(
              system + "network: { zones: { a: [n1..n3], b: [n4..n6], c: [n7..n9] } }",
              "system.nodes=9");
      Scenario spread = parse(system + "network: { zones: [a, b, c] }", "system.nodes=9");

      assertThat(misfits(crowded)).singleElement().asString().contains("has 3 replicas in a");
      assertThat(misfits(spread)).isEmpty();
    }
  }

  private static List<String> misfits(Scenario scenario) {
    return PROTOCOLS
        .deploy(scenario.system())
        .misfits(scenario.prepare(PROTOCOLS).settings())
        .stream()
        .map(ConfigProblem::sentence)
        .toList();
  }
}
