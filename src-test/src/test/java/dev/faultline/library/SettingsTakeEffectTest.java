package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.InlineTestScenario;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.testkit.scenario.SettingExperiment;
import dev.faultline.testkit.scenario.SettingExperiment.Effect;
import dev.faultline.testkit.scenario.SettingVariations.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes every setting of every protocol in turn, in each of its modes: the run differs, or the
 * user is warned, or every other value is refused. A setting that is said to have no effect has
 * none. {@code -Dfaultline.settings.only=REGEX} selects protocols.
 */
@Tag("nightly")
class SettingsTakeEffectTest {

  /** Short, with enough load and faults that timeouts expire, batches fill and servers catch up. */
  private static final String SCENARIO =
      """
      duration: 3s
      recovery: false
      bounds: { events: 50000 }
      system: { protocol: %s }
      network: { latency: 1ms..8ms, loss: 3%% }
      workload: { clients: 5, rate: 60/s, keys: { count: 3 }, timeout: 1s }
      faults:
        - { at: 900ms, for: 900ms, crash: { target: %2$s1 } }
        - { at: 2s, for: 900ms, partition: { isolate: %2$s2 } }
      """;

  private static final String STEPS =
      "system.config={ services: [payment, stock, shipping, mail], opening: 20, steps: ["
          + "{ do: charge, undo: refund, at: payment, take: 2 money, of: customer },"
          + "{ do: reserve, undo: release, at: stock, take: 1 piece },"
          + "{ do: ship, at: shipping, refuses: 30%, pivot: true },"
          + "{ do: notify, at: payment }] }";

  private static final List<String> DECISIONS =
      List.of(
          "workload.keys.count=40",
          "workload.clients=20",
          "workload.rate=200/s",
          "network.loss=10%");

  private static final List<String> LONG_WORK =
      List.of("system.nodes=3", "workload.work=1ms..900ms", "workload.timeout=3s");

  /** What a protocol needs beside, for all its settings to matter. */
  private static final Map<String, List<String>> CIRCUMSTANCES =
      Map.ofEntries(
          Map.entry(
              "balancer",
              List.of(
                  "workload.work={ exponential: { mean: 45ms } }",
                  "workload.timeout=150ms",
                  "faults[0].for=400ms",
                  "system.config.health.check={ interval: 200ms, healthyThreshold: 1 }",
                  "system.config.clients.breaker={ window: 8, openFor: 50ms, trials: 1 }",
                  "system.config.balancers.breaker={ window: 4, openFor: 50ms, trials: 1 }")),
          Map.entry(
              "coap",
              List.of(
                  "network.loss=20%",
                  "system.config={ ACK_TIMEOUT: 20ms, MAX_RETRANSMIT: 2, MAX_LATENCY: 100ms, messageIdBits: 2 }",
                  "faults[0]={ at: 900ms, for: 10ms, crash: { target: all } }")),
          Map.entry(
              "link",
              List.of(
                  "system.nodes=2",
                  "network.corrupt=30%",
                  "system.config.sequenceBits=3",
                  "system.config.frameLifetime=100ms")),
          Map.entry("paxos", DECISIONS),
          Map.entry("consensus", DECISIONS),
          Map.entry("redlock", LONG_WORK),
          Map.entry("file-lock", LONG_WORK),
          Map.entry("logical-clocks", List.of("clocks.offset=1h")),
          Map.entry(
              "coordination",
              List.of(
                  "workload.mix={ elect: 70%, create: 30% }",
                  "workload.keys.count=50",
                  "workload.clients=10",
                  "workload.work=200ms",
                  "system.config.lease=500ms")),
          Map.entry(
              "primary-backup",
              List.of(
                  "system.config.failback.after=100ms",
                  "system.config.silence=600ms",
                  "faults[1]={ at: 2s, for: 900ms, crash: { target: n3 } }",
                  "faults[0].at=400ms")),
          Map.entry(
              "services",
              List.of(
                  "duration=100s",
                  "workload.rate=2/s",
                  "workload.clients=1",
                  "system.config.services.api={ replicas: 6, resources: { requests: { cpu: 1, memory: 1Gi } } }",
                  "system.config.monitoring={ scrape_interval: 10s, evaluation_interval: 10s, slo: 99.9%, alerts: { Down: { metric: targets-down, above: 50% } } }",
                  "faults[0].for=80s",
                  "faults[1]={ at: 2s, rollout: { target: api } }")),
          Map.entry("two-phase-commit", List.of("system.nodes=5")),
          Map.entry("saga", List.of(STEPS, "system.nodes=5")),
          Map.entry("saga-by-events", List.of(STEPS, "system.nodes=5")),
          Map.entry("try-confirm-cancel", List.of(STEPS, "system.nodes=5")));

  /** Why a setting may change nothing here, by a pattern of {@code protocol setting in mode}. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          ".* steps\\[\\d]\\.undo in .*",
          "only says that a step can be undone; its text is a name for readers",
          "balancer health\\.outliers\\.maxEjectionTime in .*",
          "limits repeated ejections, which take longer than this run",
          "balancer health\\.drain\\.expiry in .*",
          "applies after the order remove, which this run lacks",
          "balancer routing\\.overprovisioning in .*",
          "with one level it applies only while most servers are out",
          "balancer .* in clients\\.propagateDeadline=false",
          "the balancer then waits longer than this run, so it sees no failure",
          "(paxos|consensus|lock|redlock|controller|try-confirm-cancel) compactEvery in .*|counter compactEvery in kind=(g|pn)-counter",
          "a snapshot shares the sync of its record, so only the disk differs; each family tests that",
          "services (ingress\\.via|cluster\\.autoscaler\\.scaleDown\\w+) in .*",
          "needs retries, or a host that stays unneeded; EverySettingTakesEffectTest has both",
          "(services traceSampling|link errorSample) in .*",
          "selects what is recorded or counted, and must not change the run",
          "saga.* steps\\[0]\\.after in .*",
          "the only valid value for the first step is its default");

  static Stream<String> protocols() {
    Pattern only = Pattern.compile(System.getProperty("faultline.settings.only", ".*"));
    // Kafka's timeouts are longer than this run, so KafkaSettingsTakeEffectTest has other ones.
    return BuiltInModels.names().stream()
        .filter(name -> !name.equals("kafka"))
        // StreamSettingsTest has the restarts and the back pressure that this run lacks.
        .filter(name -> !name.equals("stream"))
        // MqttScenariosTest has the broker crash that this run lacks.
        .filter(name -> !name.equals("mqtt"))
        // BlockSettingsTest has the minutes that it takes to declare a data node dead.
        .filter(name -> !name.equals("block-store"))
        // ShardedSettingsTest has the moves and splits that this run lacks.
        .filter(name -> !name.equals("sharded-store"))
        // QuorumSettingsTest has the hints, convictions and range movements that it lacks.
        .filter(name -> !name.equals("quorum-store"))
        // MapReduceSettingsTest has jobs, which last longer than this run.
        .filter(name -> !name.equals("mapreduce"))
        .filter(only.asMatchPredicate());
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void eachSettingChangesTheRunOrIsReported(String protocol) {
    char letter = Scenarios.PROTOCOLS.require(protocol).tiers().getFirst().letter();
    SettingExperiment usual =
        new SettingExperiment(
            new InlineTestScenario(String.format(Locale.ROOT, SCENARIO, protocol, letter)),
            CIRCUMSTANCES.getOrDefault(protocol, List.of()));
    List<String> findings = new ArrayList<>(findings(protocol, usual, "the default mode"));
    for (Setting choice : usual.settings()) {
      if (choice.isChoice() && choice.sections().isEmpty()) {
        for (String value : choice.values()) {
          // A choice that has no effect itself makes no other mode.
          if (!usual.reportsAsInactive(choice.withValues(List.of(value)))) {
            usual
                .with(List.of(choice.override(value)))
                .ifPresent(
                    mode -> findings.addAll(findings(protocol, mode, choice.path() + "=" + value)));
          }
        }
      }
    }
    assertThat(findings)
        .filteredOn(each -> EXCEPTIONS.keySet().stream().noneMatch(each::matches))
        .isEmpty();
  }

  private static List<String> findings(String protocol, SettingExperiment mode, String name) {
    List<String> findings = new ArrayList<>();
    Map<List<String>, Optional<SettingExperiment>> bySections = new HashMap<>();
    for (Setting setting : mode.settings()) {
      String finding = protocol + " " + setting.path() + " in " + name;
      Effect effect =
          bySections
              .computeIfAbsent(setting.sections(), mode::with)
              .map(experiment -> experiment.effectOf(setting))
              .orElse(Effect.REFUSED);
      if (effect == Effect.IGNORED) {
        findings.add(finding);
      } else if (effect == Effect.FALSELY_REPORTED) {
        findings.add(finding + ": said to have no effect, but has one");
      }
    }
    return findings;
  }
}
