package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.record.WrittenPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What commands print and write about what faults did. */
class ImpactsTest {
  /** Every other request goes to a server that is down for two seconds: 100 of 200 are lost. */
  private static final String HALF =
      """
      name: half
      duration: 6s
      system: { protocol: balancer, nodes: 2, config: { policy: round-robin } }
      network: { latency: 1us }
      workload: { clients: 1, rate: 100/s, arrivals: constant, work: 1us, timeout: 100ms }
      faults: [{ at: 2s, for: 2s, crash: { target: s1 } }]
      checks: [{ timeToRecover: "<= 2s" }, { requestsLost: "<= 100" }, { availability: { atLeast: 80%, of: request } }]
      """;

  @TempDir private Path folder;

  private String out(String command, String... more) {
    Shell shell = Shell.in(folder);
    Stream<String> first = Stream.of(command, shell.write("half.yaml", HALF).toString());
    return shell.run(Stream.concat(first, Stream.of(more)).toArray(String[]::new)).out();
  }

  @Test
  void summaryResultAndPageAgree() throws IOException {
    assertThat(out("run", "--out=" + folder))
        .startsWith("PASS")
        .containsPattern(
            "impact +served +recover +lost +twice\n +2 s +crash s1 +50 % +1.99 s +100 +0\n");
    Path files = folder.resolve("half/seed-1");
    JsonNode fault = JsonMapper.shared().readTree(files.resolve("result.json")).at("/faults/0");
    assertThat(fault.get("recoverMillis").asInt()).isEqualTo(1990);
    assertThat(fault.get("detectMillis").isNull()).isTrue();
    assertThat(fault.get("lost").asInt()).isEqualTo(100);
    assertThat(
            WrittenPage.read(files.resolve("report.html"))
                .run()
                .at("/faults/0/impact/lines/0")
                .asString())
        .contains(", 100 lost");
    assertThat(files.resolve("availability.svg"))
        .content()
        .contains("offered", "attempts at servers", "goodput");
    assertThat(files.resolve("scenario.yaml")).content().contains("timeToRecover", "of: request");
  }

  @Test
  void anOutageThatBeginsAfterItsFaultHasEndedGetsANote() {
    String scenario =
        """
        duration: 8s
        system: { protocol: balancer, nodes: 1 }
        network: { latency: 1us }
        workload: { clients: 1, rate: 100/s, work: 1us, timeout: 100ms }
        faults: [{ at: 2s, for: 2s, crash: { target: s1 } }]
        """;
    Shell shell = Shell.in(folder);

    assertThat(shell.run("run", shell.write("down.yaml", scenario).toString(), "--no-files").out())
        .containsPattern("impact +served +outage")
        .doesNotContain("was over when");
    // Its first outage begins when the partition heals.
    Path healing = Path.of("../library/raft/minority-partition.yaml").toAbsolutePath();
    assertThat(shell.run("run", healing.toString(), "--no-files").out())
        .containsOnlyOnce("was over when")
        .contains("the partition fault at 10 s was over when the outage began, at 25 s");
  }

  @Test
  void aRolloutIsNotOverWhileItsOldPodsGetRequests() {
    String scenario =
        """
        duration: 20s
        system:
          protocol: services
          config:
            cluster: { endpointPropagation: 8s }
            services: { api: { replicas: 1, preStop: 3s } }
        workload: { clients: 1, rate: 50/s }
        faults: [{ at: 2s, rollout: { target: api } }]
        """;

    assertThat(Shell.in(folder).runText(scenario, List.of()).out())
        .containsPattern("impact +served +outage")
        .doesNotContain("was over when");
  }

  @Test
  void aRecoveryIsNotMeasuredIfNoOperationFollowsTheFault() {
    String scenario =
        """
        duration: 6s
        system: { protocol: raft, nodes: 1 }
        workload: { clients: 1, timeout: 100ms }
        operations:
          - { at: 1s, client: c1, get: { key: k1 } }
          - { at: 2.5s, client: c1, get: { key: k1 } }
        faults: [{ at: 2s, for: 2s, crash: { target: n1 } }]
        """;
    Shell shell = Shell.in(folder);
    String file = shell.write("idle.yaml", scenario).toString();

    assertThat(shell.run("run", file, "--no-files").out()).containsPattern("n1 .* not measured ");
    assertThat(shell.run("run", file, "--no-files", "--set=faults[0].for=10s").out())
        .containsPattern("n1 .* never ");
  }

  @Test
  void ofDozensOfFaultsTheWorstAreShownWithinTheWidth() {
    String brief =
        IntStream.range(0, 40)
            .mapToObj(i -> "{ at: " + (3000 + 50 * i) + "ms, for: 1ms, pause: { target: s2 } }")
            .collect(Collectors.joining(", "));
    String wide =
        IntStream.range(0, 20).mapToObj(i -> "s" + (2 * i + 1)).collect(Collectors.joining(", "));
    String summary =
        out(
            "run",
            "--no-files",
            "--set=system.nodes=40",
            "--set=faults=[{ at: 1s, for: 1s, crash: { target: [" + wide + "] } }, " + brief + "]");
    String table = summary.substring(summary.indexOf("  impact"), summary.indexOf("  fingerprint"));
    assertThat(table).contains("crash s1 s3", "the worst 10 of 41").hasLineCount(12);
    assertThat(table.lines()).allMatch(line -> line.length() <= 96);
  }

  @Test
  void aBandwidthThatLimitsNothingIsTold() {
    String narrow = "--set=network.links=[{ to: s2, bandwidth: 1MB/s }]";
    assertThat(
            out(
                "run",
                "--no-files",
                narrow,
                "--set=system.config.bytes={ request: 0, answer: 9000 }"))
        .contains("had no effect");
    assertThat(
            out(
                "run",
                "--no-files",
                narrow,
                "--set=system.config.bytes={ request: 9000, answer: 0 }"))
        .doesNotContain("had no effect")
        .containsPattern("max 9(\\.0.)? ms");
  }

  @Test
  void aDropIsNotBlamedForWhatComesAfterItsLastMessage() {
    assertThat(
            out(
                "run",
                "--no-files",
                "--set=faults=[{ at: 1s, drop: { to: s1, count: 3 } }, { at: 2s, for: 2s, crash: { target: s1 } }]"))
        .containsPattern("1 s +drop .* 3 +0\n")
        .doesNotContain("overlaps");
  }

  @Test
  void aMisspeltKindIsBadInput() {
    Shell shell = Shell.in(folder);
    Path file = shell.write("bad.yaml", HALF.replace("of: request", "of: critcal"));
    assertThat(shell.run("validate", file.toString()).err()).contains("bad.yaml:7:", "'critical'");
  }

  @Test
  void aSweepHasTheWorstFaultAlsoFromItsJournal() {
    for (int time = 0; time < 2; time++) {
      assertThat(out("sweep", "--seeds=1", "--vary=workload.rate=100/s,200/s", "--out=" + folder))
          .contains("missed: requestsLost")
          .containsPattern("200/s +50 % +200 +0 +(1.99|2) s\n");
    }
    assertThat(folder.resolve("half/sweep-rate/sweep.csv"))
        .content()
        .contains(",50,200,untold,,measured,1995.000001,0,\n");
    assertThat(folder.resolve("half/sweep-rate/goodput.svg"))
        .content()
        .contains("attempts at servers");
  }
}
