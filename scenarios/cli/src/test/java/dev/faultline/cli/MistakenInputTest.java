package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake in the input that would let a bad run pass is refused. */
class MistakenInputTest {
  private static final String SHOP =
      """
      duration: 1s
      system:
        protocol: services
        config:
          services:
            web: { endpoints: { page: { calls: [checkout, db] } }, edges: { db: { timeout: 1s } } }
            checkout: { endpoints: { pay: { cpu: 1ms } } }
            db: {}
          monitoring: { alerts: { Errors: { above: 5% } } }
      workload: { clients: 1, rate: 10/s, timeout: 2s }
      """;

  private static final String RAFT =
      "duration: 1s\nsystem: { protocol: raft, nodes: 3 }\nworkload: { clients: 1, rate: 5/s }\n";

  private static final Protocols PROTOCOLS = Protocols.installed();

  @TempDir private Path folder;

  private static Scenario parse(String yaml, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "case", List.of(overrides));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          services.chekout.replicas=1                   | did you mean 'checkout'?
          services.checkout-service.replicas=1          | did you mean 'checkout'?
          services.payments.replicas=1                  | it has web, checkout, db.
          services.payments.resources={}                | has no entry 'payments'
          services.checkout.endpoints.checkout.cpu=20ms | it has pay.
          monitoring.alerts.Erors.above=1%              | did you mean 'Errors'?
          """)
  void anOverrideInventsNoName(String override, String message) {
    assertThatThrownBy(() -> parse(SHOP, "system.config." + override))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll(message, "To add one, set it as a whole");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, topics, partitions=2",
    "kafka, groups, topics=[orders]",
    "program, roles, main=Main",
    "services, routes, weights.api=1"
  })
  void anOverrideInventsNoNameInAnyProtocol(String protocol, String section, String setting) {
    String scenario =
        "system: { protocol: %s, config: { %s: { orders: {} } } }".formatted(protocol, section);

    assertThatThrownBy(() -> parse(scenario, "system.config." + section + ".order." + setting))
        .hasMessageContaining("has no entry 'order'; did you mean 'orders'?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"run --set=%s=1", "fuzz --set=%s=1", "sweep --vary=%s=1,2", "compare --with=%s=1"})
  void everyCommandRefusesAnInventedName(String command) {
    Shell shell = Shell.in(folder);
    String[] words = command.formatted("system.config.services.chekout.replicas").split(" ", -1);

    Answer answer =
        shell.run(words[0], shell.write("shop.yaml", SHOP).toString(), words[1], "--no-files");

    assertThat(answer.err()).contains("did you mean 'checkout'?").hasLineCount(1);
    assertThat(answer.code()).isEqualTo(64);
  }

  @Test
  void anOverrideMayAddAWholeEntryOrReferToADeclaredOrDefaultOne() {
    assertThatCode(
            () -> {
              parse(
                  SHOP,
                  "system.config.services.cache={}",
                  "system.config.services.cache.replicas=2");
              parse(SHOP, "system.config.services.web.edges.checkout.timeout=1s");
              parse(SHOP, "system.config.services.db.endpoints.default.cpu=2ms");
              parse("system: { protocol: kafka }", "system.config.topics.events.partitions=2");
            })
        .doesNotThrowAnyException();
  }

  /** Returns a library scenario of each protocol whose messages are known before it runs. */
  static Stream<Path> oneScenarioOfEachProtocol() throws IOException {
    Map<String, Path> byProtocol = new TreeMap<>();
    try (Stream<Path> files = Files.walk(Path.of("../library"))) {
      files
          .filter(file -> file.toString().endsWith(".yaml"))
          .sorted()
          .forEach(file ->
              ScenarioLoader.protocol(file)
                  .ifPresent(protocol -> byProtocol.putIfAbsent(protocol, file)));
    }
    byProtocol.keySet().removeAll(List.of("maelstrom", "program"));
    assertThat(byProtocol).containsKeys("raft", "saga", "saga-by-events", "try-confirm-cancel");
    return byProtocol.values().stream();
  }

  @ParameterizedTest
  @MethodSource("oneScenarioOfEachProtocol")
  void anUnknownTypeOfMessageOrFactIsRefused(Path file) {
    ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
    for (String override :
        List.of(
            "checks=[{ messages: { Mispelt: '<= 0' } }]",
            "checks=[{ facts: { Mispelt: '<= 0' } }]",
            "faults=[{ on: { fact: Mispelt }, crash: { target: all } }]",
            "faults=[{ on: { message: Mispelt, when: sent }, crash: { target: all } }]",
            "faults=[{ at: 1ms, drop: { message: Mispelt } }]",
            "network.delays=[{ messages: [Mispelt], by: 1ms }]")) {
      assertThatThrownBy(() -> loader.load(file, List.of(override)), "%s", override)
          .hasMessageContaining("got 'Mispelt'");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          checks=[{ availability: { atLeast: 0.999% } }]                  | 99.9%
          checks=[{ availability: { atLeast: 0.1%, window: 500ms } }]     | 99.9%
          checks=[{ availability: { atLeast: 9.99% } }]                   | 99.9%
          checks=[{ outcomes: { succeeded: ">= 0.95%" } }]                | 95%
          checks=[{ service: { name: web, availability: "> 0.99%" } }]    | 99%
          checks=[{ edge: { from: web, to: db, availability: ">= 0.99%" } }] | 99%
          system.config.monitoring.slo=0.999%                             | 99.9%
          slo.availability=0.999%                                         | 99.9%
          """)
  void aShareThatWasMeantToBeNearAllIsRefused(String override, String meant) {
    assertThatThrownBy(() -> parse(SHOP, override))
        .hasMessageEndingWith("did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 0% } }",
        "{ availability: { atLeast: 5% } }",
        "{ outcomes: { timedOut: '>= 0.9%' } }",
        "{ outcomes: { succeeded: '< 0.9%' } }"
      })
  void aSmallShareThatMayBeMeantIsAccepted(String gate) {
    assertThatCode(() -> parse(SHOP, "checks=[" + gate + "]")).doesNotThrowAnyException();
  }

  @Test
  void aStoredFailureWithAMistypedShareStillLoads() {
    String failure =
        RAFT + "found: { check: availability, version: 1.1.0, witness: [BecameLeader] }";

    assertThat(parse(failure, "checks=[{ availability: { atLeast: 0.999% } }]").isStored())
        .isTrue();
  }

  @Test
  void aTabAfterAKeyIsNotCalledIndentation() {
    assertThatThrownBy(() -> parse(RAFT + "seed:\t4\n"))
        .hasMessageEndingWith(":4:6: expected a space, got a tab; replace it");
  }

  @Test
  void onlyEmptyDocumentsMayFollowAScenario() {
    assertThat(parse(RAFT + "---\n# end\n---")).isEqualTo(parse(RAFT));
    assertThatThrownBy(() -> parse(RAFT + "---\n---\nseed: 4\n"))
        .hasMessageContaining("one YAML document");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          timeStamp,elapsed,label,responseCode,success;1772366400000,50,a,200,true;1772366400100,1,a,200,false | success |
          timeStamp,elapsed,label,responseCode;1772366400000,50,a,200;1772366400100,1,a,503 | responseCode |
          metric_name,timestamp,metric_value,expected_response,status;http_req_duration,1772366400,50,true,404;http_req_duration,1772366401,1,false,0 | expected_response |
          response-time,DNS+dialup,status-code,offset;0.050,0,200,0.1;0.001,0,502,0.2 | status-code |
          h - - [01/Mar/2026:12:00:01 +0100] "GET / HTTP/1.1" 304 5 rt=0.050;h - - [01/Mar/2026:12:00:02 +0100] "GET / HTTP/1.1" 499 0 rt=0.001 | status | , unit: s
          """)
  void aFailedRequestIsLoadButNoWork(String lines, String outcome, @Nullable String options) {
    Shell shell = Shell.in(folder);
    shell.write("data.txt", lines.replace(';', '\n') + "\n");
    String scenario = shell.write("raft.yaml", RAFT).toString();
    String durations =
        "--set=network.latency={ empirical: { file: data.txt" + (options == null ? "" : options);

    Answer work = shell.run("show", scenario, durations + " } }");
    Answer all = shell.run("show", scenario, durations + ", where: { " + outcome + ": '*' } } }");
    Answer load = shell.run("show", scenario, "--set=workload={ arrivals: { file: data.txt } }");

    assertThat(work.err())
        .contains(
            "1 duration from",
            "median 50ms",
            "1 failed request left out",
            "where: { " + outcome + ": \"*\" }");
    assertThat(all.err()).contains("2 durations from");
    assertThat(load.err()).contains("2 arrival");
  }
}
