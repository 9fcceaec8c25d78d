package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each gate alone fails a run of each system that it applies to, while all others pass. */
class GateSoleViolationTest {
  private static final String BASE =
      """
      duration: 2s
      network: { latency: 1ms }
      slo: { availability: 99%, window: 1h }
      """;

  /**
   * A gate as a scenario states it.
   *
   * @param name its name in results
   * @param value its YAML, with a question mark for the limit
   */
  record Limit(String key, String name, String value, String met, String missed) {
    String with(String limit) {
      return "{ " + key + ": " + value.replace("?", limit) + " }";
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** A run in which a fault of 500 ms loses operations. */
  record Case(String protocol, String yaml, List<Limit> own) {
    List<Limit> limits() {
      return Stream.concat(COMMON.stream(), own.stream()).toList();
    }

    @Override
    public String toString() {
      return protocol;
    }
  }

  private static final List<Limit> COMMON =
      List.of(
          new Limit("availability", "availability", "{ atLeast: ? }", "10%", "100%"),
          new Limit(
              "availability", "availability.window", "{ atLeast: ?, window: 1s }", "10%", "100%"),
          new Limit(
              "availability",
              "availability.faults",
              "{ atLeast: ?, during: faults }",
              "1%",
              "100%"),
          new Limit("latency", "latency.p50", "{ p50: '< ?' }", "1s", "1ms"),
          // Most operations of these periods time out, so only a minimum can be known to hold.
          new Limit("latency", "latency.p50.window", "{ p50: '?', window: 1s }", "> 1ms", "< 1ms"),
          new Limit(
              "latency", "latency.p50.faults", "{ p50: '?', during: faults }", "> 1ms", "< 1ms"),
          new Limit("outcomes", "outcomes.succeeded", "{ succeeded: '>= ?' }", "10%", "100%"),
          below("messagesPerOperation", "500", "2"),
          below("timeToRecover", "5s", "50ms"),
          below("requestsLost", "100", "1"),
          below("errorBudget", "50%", "0.01%"));

  private static final Limit DETECTION = below("timeToDetect", "1s", "10ms");

  private static final List<Case> CASES =
      List.of(
          replicatedLog("raft", "RequestVote"),
          replicatedLog("multi-paxos", "Prepare"),
          new Case(
              "paxos",
              """
              system: { protocol: paxos, nodes: 3 }
              workload: { rate: 50/s, open: unlimited, timeout: 100ms, keys: { count: 5000 } }
              faults: [{ at: 700ms, for: 500ms, crash: { target: [n2, n3] } }]
              """,
              List.of(count("facts", "Promised"), count("messages", "Prepare"))),
          new Case(
              "two-phase-commit",
              """
              system: { protocol: two-phase-commit, nodes: 3 }
              workload: { rate: 50/s, open: unlimited, timeout: 100ms, keys: { count: 500 } }
              faults: [{ on: { fact: VotedYes, nth: 60 }, for: 500ms, crash: { target: n1 } }]
              """,
              List.of(
                  count("facts", "VotedYes"),
                  count("messages", "Prepare"),
                  gauge("inDoubt"),
                  new Limit(
                      "gauge", "level.inDoubt.lasts", "{ inDoubt: { lasts: '< ?' } }", "9s", "1ms"),
                  new Limit(
                      "figure",
                      "figure.longestInDoubt",
                      "{ longestInDoubt: '< ?' }",
                      "9s",
                      "1ms"))),
          saga("saga", "Do", "completing"),
          saga("saga-by-events", "Publish", "halfDone"),
          new Case(
              "balancer",
              """
              system:
                protocol: balancer
                nodes: 2
                config:
                  health: { check: { interval: 100ms, timeout: 50ms } }
                  balancers: { attemptTimeout: 100ms, retries: { attempts: 2, on: [timeout] } }
              workload: { rate: 100/s, work: 2ms, timeout: 150ms }
              faults: [{ at: 700ms, for: 500ms, pause: { target: [s1, s2] } }]
              """,
              List.of(
                  DETECTION,
                  count("facts", "Repeated"),
                  count("messages", "Call"),
                  gauge("serversOut"),
                  below("executedTwice", "100", "1"))));

  /** A correct log loses no write and serves no stale read, so only a minimum can be missed. */
  private static Case replicatedLog(String protocol, String electionMessage) {
    return new Case(
        protocol,
        "system: { protocol: "
            + protocol
            + ", nodes: 3 }\n"
            + """
            workload: { service: kv, rate: 100/s, clients: 10, timeout: 100ms }
            faults: [{ at: 700ms, for: 500ms, crash: { target: leader } }]
            """,
        List.of(
            DETECTION,
            new Limit("availability", "availability.put", "{ atLeast: ?, of: put }", "10%", "100%"),
            count("facts", "BecameLeader"),
            count("messages", electionMessage),
            new Limit("writesLost", "writesLost", "'?'", "<= 0", "> 0"),
            new Limit("staleness", "staleness.share", "{ share: '?' }", "<= 0%", "> 0%")));
  }

  private static Case saga(String protocol, String message, String gauge) {
    return new Case(
        protocol,
        "system: { protocol: "
            + protocol
            + ", nodes: 5 }\n"
            + """
            workload: { service: orders, rate: 50/s, open: unlimited, timeout: 100ms }
            faults: [{ at: 700ms, for: 500ms, crash: { target: stock } }]
            """,
        List.of(
            count("facts", "CarriedOut"),
            count("messages", message),
            gauge(gauge),
            new Limit("figure", "figure.halfDone", "{ halfDone: '?' }", ">= 0", ">= 99")));
  }

  private static Limit below(String key, String met, String missed) {
    return new Limit(key, key, "'< ?'", met, missed);
  }

  private static Limit count(String key, String type) {
    return new Limit(key, key + "." + type, "{ " + type + ": '< ?' }", "9999", "1");
  }

  private static Limit gauge(String name) {
    return new Limit(
        "gauge", "level." + name + ".most", "{ " + name + ": { most: '< ?' } }", "999", "1");
  }

  static Stream<Arguments> gates() {
    return CASES.stream()
        .flatMap(each -> each.limits().stream().map(limit -> Arguments.of(each, limit)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("gates")
  void aMissedGateAloneFailsTheRun(Case system, Limit missed) {
    String checks =
        system.limits().stream()
            .map(limit -> limit.with(limit.equals(missed) ? limit.missed() : limit.met()))
            .collect(Collectors.joining(", ", "checks: [" + system.protocol() + ", ", "]"));

    RunResult result = Scenarios.run(Scenarios.parse(BASE + system.yaml() + checks));

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(result.checks())
        .filteredOn(check -> check.verdict() != Verdict.PASS)
        .as(
            "%s",
            result.checks().stream().filter(check -> check.verdict() != Verdict.PASS).toList())
        .extracting(CheckResult::name)
        .containsExactly(missed.name());
  }

  @Test
  void everyGateHasACase() {
    assertThat(ThresholdCheckRegistry.codecs(List.of(), Vocabulary.ANY).keys())
        .as("log is only for Kafka")
        .filteredOn(key -> !key.equals("log"))
        .hasSameElementsAs(
            CASES.stream().flatMap(each -> each.limits().stream()).map(Limit::key).toList());
  }
}
