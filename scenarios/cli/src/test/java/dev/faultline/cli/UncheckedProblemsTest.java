package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.terminal.TerminalStyle;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The first line shows what no gate covers, and the suggested gates fail the run. */
@Tag("system")
class UncheckedProblemsTest {
  private static final String NO_MAJORITY =
      """
      duration: 20s
      system: { protocol: raft, nodes: 3 }
      workload: { clients: 2, rate: 10/s, open: unlimited }
      faults: [{ at: 4s, crash: { target: [n1, n2] } }]
      """;
  private static final String ROLLOUT =
      """
      duration: 90s
      system:
        protocol: services
        nodes: 2
        config: { services: { web: { replicas: 2, %s } } }
      workload: { clients: 1, rate: 2/s }
      faults: [{ at: 5s, %s }]
      """;
  private static final String ONE_PER_HOST = "podAntiAffinity: kubernetes.io/hostname";

  /** It ends before the third eviction, which violates an invariant. */
  private static final String POLL_LOOP =
      """
      duration: 56s
      recovery: false
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 1, consumers: 1 }
        config:
          consumer: { max.poll.interval.ms: 5000, max.poll.records: 50, enable.auto.commit: false }
          groups: { billing: { processing: 200ms } }
      workload: { clients: 1, rate: 4/s }
      faults: [{ at: 10s, for: 15s, stop: { target: r1 } }]
      """;

  private static final String SLOW_CONSUMER =
      """
      duration: 40s
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 1, consumers: 1 }
        config:
          broker: { num.partitions: 2 }
          consumer: { max.poll.records: 10 }
          groups: { billing: { processing: %s } }
      workload: { clients: 1, rate: 20/s }
      """;
  private static final String LONG_JOB =
      """
      duration: 1m
      system: { protocol: mapreduce, nodes: 3, config: { job: { input: 1MiB, map: { work: 2m } } } }
      workload: { service: jobs, clients: 1 }
      operations: [{ at: 0s, client: c1, submit: {} }]
      """;

  private static final String STREAM =
      """
      duration: 20s
      system:
        protocol: stream
        nodes: { taskmanagers: 1 }
        config: { flink: { execution.checkpointing.interval: %s }, %s }
      workload: { clients: 1, rate: 5/s }
      """;
  private static final String EXACTLY_ONCE =
      "sink.delivery-guarantee: exactly-once, downstreamIsolation: read_committed";
  private static final String ABSENT_SUBSCRIBER =
      """
      duration: 20s
      system: { protocol: mqtt }
      network: { tcp: true }
      workload: { clients: 1, rate: 5/s }
      faults: [{ at: %s, crash: { target: subscribers } }]
      """;

  private static final String CUT_OFF =
      """
      duration: 20s
      system: { protocol: raft, nodes: 3 }
      network: { regions: { east: [n1, n2, n3, c1, c2], west: [c3] } }
      workload: { service: kv, clients: 3, rate: 30/s, open: unlimited, timeout: 20s }
      faults: [{ at: 5s, %s partition: [[c3], [n1, n2, n3, c1, c2]] }]
      """;

  private static final String WITH_SLO =
      """
      duration: 20s
      system: { protocol: balancer, nodes: 2, config: { workers: 50 } }
      workload: { clients: 1, rate: 50/s, work: 20ms }
      slo: { availability: 99.9%%, %s }
      faults: [%s]
      """;

  @TempDir Path folder;

  static Stream<Arguments> problems() {
    return Stream.of(
        arguments("%, service never recovered", NO_MAJORITY),
        arguments(
            "service was down for",
            """
            duration: 30s
            system: { protocol: raft, nodes: 3 }
            workload: { clients: 1, think: 20ms }
            faults: [{ at: 4s, for: 12s, crash: { target: [n1, n2] } }]
            """),
        arguments(
            "no operation succeeded for clients in west from 5", CUT_OFF.formatted("for: 12s,")),
        arguments(
            "%, no operation succeeded from ", NO_MAJORITY.replace("at: 4s", "at: 4s, for: 7s")),
        arguments(
            "of the error budget",
            NO_MAJORITY.replace("at: 4s", "at: 4s, for: 2500ms")
                + "slo: { availability: 99.9%, window: 10m }\n"),
        arguments(
            "% (SLO 99.9 %)",
            WITH_SLO
                .formatted("window: 30d", "")
                .replace("workers: 50", "workers: 50, errors: { s1: 3% }")),
        arguments(
            "of operations missed the latency SLO of 100 ms",
            WITH_SLO.formatted(
                "latency: 100ms", "{ at: 5s, for: 8s, slow: { target: servers, factor: 10x } }")),
        arguments(
            "of operations missed the latency SLO of 60 ms",
            WITH_SLO
                .formatted("latency: 60ms", "")
                .replace("work: 20ms", "work: { exponential: { mean: 15ms } }")),
        arguments(
            "no operation succeeded from ",
            """
            duration: 10m
            system: { protocol: balancer, nodes: 1 }
            workload: { clients: 1, rate: 1/s, work: 20ms }
            faults: [{ at: 100s, for: 40s, kill: { target: s1 } }]
            """),
        arguments(" s on (3", CUT_OFF.formatted("")),
        arguments(
            "the rollout of web did not complete",
            ROLLOUT.formatted(ONE_PER_HOST, "rollout: { target: web }")),
        arguments(
            "the drain of h1 did not complete",
            ROLLOUT.formatted(
                ONE_PER_HOST + ", disruptionBudget: { minAvailable: 2 }", "drain: { target: h1 }")),
        arguments("group billing stopped making progress", POLL_LOOP),
        arguments("group billing kept falling behind", SLOW_CONSUMER.formatted("80ms")),
        arguments(
            "group billing kept falling behind",
            SLOW_CONSUMER
                .formatted("5s")
                .replace("20/s", "1/s")
                .replace("records: 10", "records: 1")),
        arguments(
            "group billing stalled for",
            SLOW_CONSUMER.formatted("1ms").replace("40s", "150s").replace("20/s", "2/s")
                + "faults: [{ at: 10s, for: 62s, pause: { target: r1 } }]\n"),
        arguments(
            "group billing stalled for",
            SLOW_CONSUMER.formatted("1ms")
                + "faults: [{ at: 5s, for: 25s, pause: { target: r1 } }]\n"),
        arguments(
            "acknowledged writes were lost",
            """
            duration: 6s
            system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
            network: { links: [{ from: [n1], to: [n2, n3], latency: 40ms }] }
            workload: { clients: 4, rate: 100/s, mix: { put: 100% } }
            faults:
              - { at: 2s, partition: [[n1, c1, c2, c3, c4], [n2, n3]], for: 100ms }
              - { at: 2.1s, crash: { target: n1 } }
            checks: [primary-backup]
            """),
        arguments(
            "executed twice",
            """
            duration: 3s
            system: { protocol: balancer, nodes: 2, config: { clients: { attemptTimeout: 100ms, retries: true } } }
            workload: { clients: 1, rate: 20/s }
            faults: [{ at: 1s, for: 500ms, pause: { target: s1 } }]
            """),
        arguments("no job finished", LONG_JOB),
        arguments(
            "1 job failed",
            LONG_JOB.replace(
                    "config: {",
                    "config: { hadoop: { mapreduce.am.max-attempts: 1, yarn.am.liveness-monitor.expiry-interval-ms: 10000 },")
                + "faults: [{ at: 10s, crash: { target: a1 } }]\n"),
        arguments(
            "the job was down when the load ended",
            STREAM.formatted("2s", EXACTLY_ONCE)
                + "faults: [{ at: 12s, crash: { target: t1 } }]\n"),
        arguments("results were delayed by", STREAM.formatted("1m", "processingTime: 1s")),
        arguments("deliveries were delayed by", ABSENT_SUBSCRIBER.formatted("3s")),
        arguments(
            "blocks were lost",
            """
            duration: 15m
            system: { protocol: block-store, nodes: 4, config: { preloadedBlocks: 50 } }
            workload: { clients: 1, rate: 1/m }
            faults: [{ at: 10s, wipe: { target: [n1, n2, n3] } }]
            """),
        arguments(
            "acknowledged writes were lost",
            """
            duration: 10s
            system: { protocol: quorum-store, nodes: 3, config: { writeConsistency: ONE } }
            workload: { clients: 2, rate: 50/s, keys: { count: 1000 } }
            faults: [{ at: 8s, for: 1s, crash: { target: [n1, n2, n3] } }]
            """),
        arguments(
            "messages were lost",
            """
            duration: 10s
            system: { protocol: mqtt, config: { qos: 0 } }
            workload: { clients: 1, rate: 10/s }
            faults: [{ at: 3s, for: 2s, crash: { target: brokers } }]
            """));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("problems")
  void theFirstLineShowsAProblemAndTheSuggestedGatesAreViolated(String problem, String scenario) {
    Answer ungated = run(scenario);
    boolean isUndecided = scenario.contains("mapreduce");

    assertThat(ungated.code()).as(ungated.toString()).isEqualTo(isUndecided ? 2 : 0);
    assertThat(ungated.out().lines().findFirst().orElseThrow())
        .startsWith(isUndecided ? "UNDECIDED  " : "PASS  but ")
        .contains(problem);
    String text = ungated.out().replaceAll("\\s+", " ");
    assertThat(text)
        .contains(
            text.matches(".*(held|checks) .*linearizable.*")
                ? "no gate covers this"
                : "only invariants were checked");

    JsonNode before = json(run(scenario, "--json"));
    JsonNode after =
        json(run(scenario.replaceAll("checks:.*\n", "") + suggested(ungated), "--json"));
    assertThat(texts(before.get("uncheckedProblems"), "kind"))
        .isNotEmpty()
        .isSubsetOf(texts(after.get("violations"), "check"));
    assertThat(texts(after.get("checks"), "name")).containsAll(texts(before.get("checks"), "name"));
    assertThat(after.get("uncheckedProblems")).isEmpty();
  }

  static Stream<String> healthy() {
    return Stream.of(
        NO_MAJORITY.replace("[n1, n2]", "leader"),
        NO_MAJORITY.replace("at: 4s", "at: 4s, for: 2500ms"),
        NO_MAJORITY.replace("at: 4s", "at: 4s, for: 2500ms") + "slo: { availability: 99.9% }",
        NO_MAJORITY.replace("at: 4s", "at: 19s"),
        ROLLOUT.formatted("startupTime: 1s", "rollout: { target: web }"),
        ROLLOUT.formatted(ONE_PER_HOST, "rollout: { target: web }").replace("at: 5s", "at: 88s"),
        SLOW_CONSUMER.formatted("1ms") + "faults: [{ at: 5s, for: 10s, pause: { target: r1 } }]",
        STREAM.formatted("15s", EXACTLY_ONCE),
        ABSENT_SUBSCRIBER.formatted("15s"),
        CUT_OFF.formatted("for: 3s,"),
        WITH_SLO.formatted("latency: 100ms", ""),
        WITH_SLO.formatted("latency: 100ms", "{ at: 5s, for: 2s, pause: { target: servers } }"),
        WITH_SLO
            .formatted("window: 30d", "{ at: 5s, for: 12s, kill: { target: s1 } }")
            .replace("99.9%", "50%"),
        SLOW_CONSUMER.formatted("30ms"));
  }

  @ParameterizedTest
  @MethodSource("healthy")
  void aBriefFailoverOrAHealthyRunHasAPlainVerdict(String scenario) {
    assertThat(run(scenario).out()).startsWith("PASS  case  seed 1").doesNotContain("unchecked");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ availability: { atLeast: 1% } } | PASS  case  seed 1",
        "{ requestsLost: '< 1000' } | UNDECIDED"
      })
  void aGateCoversAProblemWhateverItsLimit(String gate, String verdict) {
    assertThat(run(NO_MAJORITY + "checks: [raft, " + gate + "]").out())
        .startsWith(verdict)
        .doesNotContain("unchecked");
  }

  @Test
  void theSuggestedAvailabilityIsTheStatedOne() {
    assertThat(run(NO_MAJORITY + "slo: { availability: 99.95% }").out().replaceAll("\\s+", " "))
        .contains(
            "% (SLO 99.95 %)", "of the error budget", "{ availability: { atLeast: 99.95% } }");
  }

  @Test
  void aRunBelowItsSloSaysSoThoughItsFaultIsWellWithinTheBudget() {
    String brief = "{ at: 5s, for: 1s, kill: { target: servers } }";

    assertThat(run(WITH_SLO.formatted("window: 30d", brief)).out())
        .startsWith("PASS  case  seed 1")
        .containsPattern("availability +9[.\\d]+ % \\(SLO 99.9 %\\)");
  }

  @Test
  void anOutageFollowsTheFaultThatBeganIt() {
    String overlapping =
        "{ at: 2s, for: 12s, kill: { target: s1 } }, { at: 8s, for: 9s, kill: { target: s2 } }";

    assertThat(run(WITH_SLO.formatted("window: 30d", overlapping)).out().replaceAll("\\s+", " "))
        .contains("s, after the kill fault at 8 s");
  }

  @ParameterizedTest
  @CsvSource({"4s, PASS  case  seed 1", "7s, PASS  but no operation succeeded from 5"})
  void aTotalOutageBeyondAFailoverIsReportedHoweverLongTheRunIs(String down, String headline) {
    String scenario =
        """
        duration: 200s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 1, rate: 10/s, arrivals: constant, work: 1ms }
        faults: [{ at: 5050ms, for: %s, kill: { target: s1 } }]
        """;

    assertThat(run(scenario.formatted(down)).out()).startsWith(headline);
  }

  @Test
  void aPartialOutageIsNotCalledAnOutageOfTheService() {
    assertThat(run(CUT_OFF.formatted("")).out()).doesNotContain("service never recovered");
    assertThat(run(CUT_OFF.formatted("for: 12s,")).out()).doesNotContain("service was down");
  }

  @Test
  void anOutageAndItsFaultReadAsOneSentence() {
    assertThat(run(CUT_OFF.formatted("for: 12s,")).out().replaceAll("\\s+", " "))
        .contains("% of the load), after the partition fault at 5 s");
  }

  @Test
  void aRunWithATotalAndAPartialOutageCountsOnceInASweep() {
    String both =
        CUT_OFF
            .formatted("for: 9s,")
            .replace("20s\n", "25s\n")
            .replace("] }]", "] }, { at: 16s, for: 6s, pause: { target: [n1, n2, n3] } }]");

    assertThat(json(run(both, "--json")).get("uncheckedProblems")).hasSize(2);
    assertThat(Shell.in(folder).run("sweep", write(both), "--seeds=1", "--no-files").out())
        .contains("in 1 of 1 run:");
  }

  @Test
  void aGateOnSomethingElseDoesNotCoverAProblem() {
    assertThat(
            run(NO_MAJORITY + "checks: [raft, { availability: { atLeast: 1%, of: get } }]").out())
        .startsWith("PASS  but availability was")
        .contains("; no gate covers this\n", "add to checks:\n");
  }

  @Test
  void aLimitOnFailuresDoesNotCoverTimeouts() {
    assertThat(run(NO_MAJORITY + "checks: [raft, { outcomes: { failed: '< 1000' } }]").out())
        .startsWith("PASS  but availability was");
    assertThat(run(NO_MAJORITY + "checks: [raft, { outcomes: { timedOut: '< 1000' } }]").out())
        .startsWith("PASS  case  seed 1");
  }

  @Test
  void aRolloutThatCompletesInTimePassesItsGate() {
    String scenario = ROLLOUT.formatted("startupTime: 1s", "rollout: { target: web }");

    assertThat(run(scenario + "checks: [{ figure: { rolloutTime: '< 1m' } }]").code()).isZero();
    assertThat(run(scenario + "checks: [{ figure: { rolloutTime: '< 1ms' } }]").code()).isOne();
  }

  @Test
  void aPollLoopNamesItsSettingAndCountsEvictions() {
    assertThat(run(POLL_LOOP).out().replaceAll("\\s+", " "))
        .containsPattern("evicted \\d+ times for exceeding max.poll.interval.ms \\(5 s\\)")
        .contains("50 records (max.poll.records) at 200 ms takes 10 s");
    assertThat(json(run(POLL_LOOP, "--json")).at("/log/groups/0/rebalanceSpans").toString())
        .contains("r1 exceeded max.poll.interval.ms");
    assertThat(run(POLL_LOOP + "checks: [{ log: { evictions: '<= 0' } }]").code()).isOne();
  }

  @Test
  void theLossesOfATopicWithAGateAreNotCountedAsUnchecked() {
    String scenario =
        """
        duration: 30s
        system:
          protocol: kafka
          nodes: { brokers: 3, controllers: 1, consumers: 0 }
          config:
            broker: { num.partitions: 3, default.replication.factor: 3 }
            producer: { acks: 1, enable.idempotence: false }
            topics: { orders: {}, payments: {} }
        workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
        faults: [{ at: 5s, for: 15s, partition: [[b1], [b2, b3, controllers]] }]
        checks: [{ log: { topic: orders, lost: "< 700" } }%s]
        """;

    var partly = json(run(scenario.formatted(""), "--json"));
    assertThat(partly.at("/log/topics/0/lost").asInt()).isPositive();
    assertThat(partly.at("/uncheckedProblems/0/summary").asString())
        .isEqualTo(partly.at("/log/topics/1/lost").asInt() + " acknowledged records were lost");
    assertThat(run(scenario.formatted(", { log: { topic: payments, lost: '< 700' } }")).out())
        .startsWith("PASS")
        .doesNotContain("unchecked");
  }

  @Test
  void aSlowGroupIsToldToAddConsumers() {
    assertThat(run(SLOW_CONSUMER.formatted("80ms")).out().replaceAll("\\s+", " "))
        .contains("can process 12.5/s", "Add consumers, up to one for each of the 2 partitions");
  }

  @Test
  void aFaultWithoutEffectIsOnTheFirstLineWithoutAGate() {
    String scenario = NO_MAJORITY.replace("at: 4s", "random: 1/h, for: 1s").replace("20s", "3s");

    assertThat(run(scenario).out())
        .containsPattern("^PASS  but the fault '.*' had no effect\n")
        .doesNotContain("to fail such a run");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          { at: 1s, add: { target: n1 } }           | PASS  but the command 'add n1' was refused
          { at: 1s, for: 1ms, add: { target: n4 } } | PASS  but the command 'add n4' was given up
          { every: 1s, for: 900ms, add: { target: n1 } } | PASS  but the command 'add n1' was refused
          { at: 1s, add: { target: n1 } }, { at: 2s, add: { target: n2 } } | PASS  but 2 commands did not complete
          { every: 1s, for: 900ms, add: { target: n4 } } | PASS  commands
          """)
  void aCommandThatNeverCompletedIsOnTheFirstLine(String faults, String headline) {
    String scenario =
        """
        name: commands
        duration: 4s
        system: { protocol: raft, nodes: 3, spares: 1 }
        workload: { clients: 1, rate: 5/s }
        faults: [%s, { at: 3950ms, for: 10ms, crash: { target: follower } }]
        """;

    assertThat(run(scenario.formatted(faults)).out()).startsWith(headline);
  }

  @Test
  void aPassWithAProblemIsNotGreen() {
    Shell shell = Shell.in(folder).with(new TerminalStyle(true, true));

    assertThat(shell.run("run", write(NO_MAJORITY), "--no-files").out())
        .startsWith(new TerminalStyle(true, true).doubtful("PASS"));
  }

  @Test
  void replayThePageCompareAndSweepShowTheProblem() {
    Shell shell = Shell.in(folder);
    String file = write(NO_MAJORITY);
    String out = folder.resolve("out").toString();
    shell.run("run", file, "--out", out);
    Path results = folder.resolve("out/case/seed-1");

    assertThat(Shell.read(results.resolve("report.html"))).contains("service never recovered");
    assertThat(shell.run("replay", results.toString()).out()).startsWith("PASS  but availability");
    assertThat(
            shell.run("compare", file, "--with", "system.protocol=multi-paxos", "--no-files").out())
        .contains("PASS, 2 problems")
        .contains("service never recovered", "- { availability: { atLeast: 99% } }");
    assertThat(
            shell.run("sweep", file, "--vary", "system.nodes=3,5", "--seeds=1", "--out", out).out())
        .contains("· unchecked problems\n", "in 1 of 2 runs: service never recovered");
  }

  @Test
  void simulatedTimeIsTheDurationAndALongRecoveryIsListedSeparately() {
    JsonNode result = json(run(LONG_JOB, "--json"));

    assertThat(run(LONG_JOB).out())
        .containsPattern(" 60 s simulated in .* · [\\d.]+ s of recovery");
    assertThat(result.get("simulatedMillis").asDouble() - result.get("recoveryMillis").asDouble())
        .isBetween(59_999.0, 60_001.0);
  }

  private String write(String scenario) {
    return Shell.in(folder).write("case.yaml", scenario).toString();
  }

  private Answer run(String scenario, String... options) {
    return Shell.in(folder)
        .run(
            Stream.concat(Stream.of("run", write(scenario), "--no-files"), Stream.of(options))
                .toArray(String[]::new));
  }

  /** Returns the printed checks, as a user would copy them. */
  private static String suggested(Answer answer) {
    return answer
        .out()
        .lines()
        .dropWhile(line -> !line.strip().equals("checks:"))
        .takeWhile(line -> !line.isBlank())
        .collect(Collectors.joining("\n"))
        .stripIndent();
  }

  private static JsonNode json(Answer answer) {
    assertThat(answer.out()).as(answer.err()).isNotEmpty();
    return JsonMapper.shared().readTree(answer.out());
  }

  private static List<String> texts(JsonNode array, String field) {
    return array.valueStream().map(item -> item.get(field).asString()).toList();
  }
}
