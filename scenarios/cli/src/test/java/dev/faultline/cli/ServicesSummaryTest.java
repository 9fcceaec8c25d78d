package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The services, edges and pages of a run, in the summary and in its JSON. */
@Tag("system")
class ServicesSummaryTest {
  private static final String SHOP =
      """
      duration: 60s
      system:
        protocol: services
        nodes: 6
        config:
          services:
            api:
              replicas: 2
              endpoints: { order: { cpu: 1ms, calls: [db] } }
            db: { replicas: 1 }
          monitoring:
            scrape_interval: 1s
            evaluation_interval: 1s
            alerts:
              Errors: { metric: error-ratio, above: 10%, window: 5s }
      network: { zones: [a, b, c] }
      workload: { clients: 1, rate: 20/s, timeout: 1s }
      faults:
        - { at: 10s, for: 10s, errors: { target: db } }
        - { at: 15s, for: 1s, errors: { target: api } }
        - { at: 50s, for: 1s, errors: { target: api, share: 0.0001% } }
      """;

  @TempDir private Path folder;

  private String run(String scenario, String... options) {
    Shell shell = Shell.in(folder);
    Stream<String> command =
        Stream.of("run", shell.write("shop.yaml", scenario).toString(), "--no-files");
    Answer answer = shell.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    assertThat(answer.code()).as(answer.err() + answer.out()).isZero();
    return answer.out();
  }

  private JsonNode json(String scenario) {
    return JsonMapper.shared().readTree(run(scenario, "--json"));
  }

  @Test
  void theSummaryShowsServicesEdgesAndPages() {
    String summary = run(SHOP);
    long failed = json(SHOP).at("/operations/failed").asLong();

    assertThat(summary)
        .containsPattern(
            "services +calls +availability +p99 +ready pods +restarts +cores +throttled")
        .containsPattern("\n    api +1 \\d{3} +8\\d(\\.\\d+)? % +[\\d.]+ ms +2 +0 +0.02 +0 %\n")
        .containsPattern("edges +calls +failed +attempts per call +p99")
        .containsPattern("ingress \\S+ api +1 \\d{3} +" + failed + " +1.00 ")
        .containsPattern("10 s +[\\d.]+% errors db.* [12](\\.\\d+)? s +Errors\n")
        .containsPattern("15 s +[\\d.]+% errors api.* already firing +Errors\n")
        .containsPattern("50 s +[\\d.]+% errors api.* never paged +-\n")
        .contains("false pages   none")
        .doesNotContain("the worst");
  }

  @Test
  void theJsonHasTheSameFigures() {
    JsonNode result = json(SHOP);
    JsonNode api = result.at("/services/0");

    assertThat(api.get("name").asString()).isEqualTo("api");
    assertThat(api.get("failed")).isEqualTo(result.at("/operations/failed"));
    assertThat(api.get("availability")).isEqualTo(result.at("/availability/share"));
    assertThat(api.get("minReadyPods").asInt()).isEqualTo(2);
    assertThat(
            result.get("edges").values().stream()
                .map(edge -> edge.get("from").asString() + ">" + edge.get("to").asString()))
        .containsExactly("ingress>api", "api>db");
    assertThat(result.get("faults").findValuesAsString("page"))
        .containsExactly("measured", "already firing", "never");
    assertThat(result.at("/faults/0/pageMillis").asDouble() + 10_000)
        .isEqualTo(result.at("/alerts/0/fromMillis").asDouble());
    assertThat(result.at("/faults/0/pageAlert").asString()).isEqualTo("Errors");
    assertThat(result.at("/faults/2/pageMillis").isNull()).isTrue();
    assertThat(result.get("alerts").findValuesAsString("falsePage")).containsExactly("false");
  }

  @Test
  void aPageWithoutAFaultIsListedAsFalse() {
    String noisy =
        SHOP.substring(0, SHOP.indexOf("faults:"))
            .replace("metric: error-ratio", "metric: slow-ratio, slowerThan: 1ms");

    assertThat(run(noisy))
        .containsPattern("false pages   Errors \\d")
        .doesNotContain("time to page");
    assertThat(json(noisy).at("/alerts/0/falsePage").asBoolean()).isTrue();
  }

  @Test
  void aRunThatStopsEarlyDoesNotClaimThatNobodyIsPaged() {
    String stopped =
        withFaults("{ at: 5s, rollout: { target: api } }")
            + "checks: [services]\nexpect: { violation: services/no-traffic-after-removal }\n";
    stopped =
        stopped
            .replace("nodes: 6", "nodes: 6\n  flaw: K01")
            .replace("replicas: 2", "replicas: 2\n        preStop: 20s");

    assertThat(run(stopped)).containsPattern("rollout api +not yet");
    assertThat(json(stopped).at("/faults/0/page").asString()).isEqualTo("cut short");
  }

  @Test
  void aRolloutIsNotChargedWithTheLossesOfACrash() {
    String both =
        withFaults("{ at: 5s, rollout: { target: api } }, { at: 10s, crash: { target: a } }")
            .replace("60s", "80s")
            .replace(
                "replicas: 2",
                "replicas: 6\n        startupTime: 10s\n        readinessProbe: { periodSeconds: 1 }\n        preStop: 5s");

    assertThat(run(both))
        .containsPattern("from 5 s +rollout api")
        .containsPattern("\\* 5 s +rollout api +100 % .*- +no dip +0\n")
        .contains("successes only");
    assertThat(json(both).get("faults").findValuesAsString("detect"))
        .containsExactly("untold", "measured");
  }

  private static String withFaults(String faults) {
    return SHOP.substring(0, SHOP.indexOf("faults:")) + "faults: [" + faults + "]\n";
  }

  @Test
  void placesListTheHostsOfAZoneThatAFaultNames() {
    String outage = withFaults("{ at: 10s, for: 1s, crash: { target: b } }");

    assertThat(run(outage)).contains("  places        b: h2 h5\n");
  }

  @Test
  void aLargeSystemShowsItsWorstRowsAndSaysSo() {
    List<String> leaves = IntStream.rangeClosed(1, 14).mapToObj(i -> "leaf" + i).toList();
    String large =
        """
        duration: 5s
        workload: { clients: 1, rate: 10/s, timeout: 1s }
        faults: [{ at: 1s, for: 2s, errors: { target: leaf14 } }]
        system:
          protocol: services
          nodes: 6
          config:
            services:
        """
            + "      api: { endpoints: { all: { calls: "
            + leaves
            + " } } }\n"
            + leaves.stream()
                .map(leaf -> "      " + leaf + ": { replicas: 1 }\n")
                .collect(Collectors.joining());
    String summary = run(large);
    JsonNode result = json(large);

    assertThat(summary)
        .contains("the worst 12 of 15 services", "the worst 12 of 15 edges", "\n    leaf14 ")
        .containsPattern("api \\S+ leaf14 ")
        .doesNotContain("false pages", "time to page");
    assertThat(summary.lines().filter(line -> line.startsWith("    leaf"))).hasSize(11);
    assertThat(result.get("services")).hasSize(15);
    assertThat(result.has("alerts")).isFalse();
    assertThat(result.at("/faults/0").has("page")).isFalse();
  }

  @Test
  void longNamesAreNotTruncatedIntoEqualRows() {
    String prefix = "checkout-production-europe-west-gateway-";
    String summary =
        run(
            "duration: 5s\nworkload: { clients: 1, rate: 20/s }\nsystem: { protocol: services, config: { services: { "
                + prefix
                + "blue: {}, "
                + prefix
                + "green: {} } } }\n");

    assertThat(summary).contains("    " + prefix + "blue ", "    " + prefix + "green ");
  }

  @Test
  void theJsonHasBothPercentilesOfLatency() {
    JsonNode db =
        json(withFaults("{ at: 10s, for: 5s, slow: { target: db, factor: 20x } }"))
            .at("/services/1");

    assertThat(db.get("p50Millis").asDouble()).isBetween(1.0, 10.0);
    assertThat(db.get("p99Millis").asDouble()).isGreaterThan(20);
  }

  @Test
  void theSummaryShowsTheThrottledShareAsAPercentage() {
    String limited =
        withFaults("")
            .replace("db: { replicas: 1 }", "db: { resources: { limits: { cpu: 30m } } }");
    double share = json(limited).at("/services/1/throttledShare").asDouble();

    assertThat(share).isGreaterThan(0.5);
    assertThat(run(limited))
        .containsPattern("\n    db .* " + (int) (100 * share) + "\\.\\d\\d %\n");
  }

  @Test
  void theJsonHasTheRangeOfReadyPods() {
    JsonNode api =
        json(withFaults("{ at: 10s, for: 5s, kill: { target: api-1 } }")).at("/services/0");

    assertThat(api.get("minReadyPods").asInt()).isOne();
    assertThat(api.get("maxReadyPods").asInt()).isEqualTo(2);
  }
}
