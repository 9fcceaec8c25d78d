package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SILENT;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.testkit.LockingTestProtocol;
import dev.faultline.testkit.ProbeProtocol;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CompareCommandTest {
  private static final String FAULT =
      "faults: [{ at: 500ms, for: 300ms, network: { latency: 3ms } }]";

  private static final String ONE_WRITE =
      "operations: [{ at: 1s, client: c1, write: { value: a } }]";

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private Answer compare(Path scenario, String... more) {
    return shell.probe("compare", scenario, more);
  }

  @Test
  void aLineForEachSystem() {
    Path scenario = shell.scenario(SOUND, FAULT);
    Answer answer = compare(scenario, "--with", "network.latency=20ms", "--no-files");

    assertThat(answer.complaints()).isEqualTo("");
    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern("\n  sound +2 ms .* PASS\n")
        .containsPattern("\n  with network.latency=20ms +40 ms .* PASS\n")
        .containsPattern("same for all +seed 1 · [0-9]+ operations · 1 fault · 2 s\n")
        .contains("not the same  with network.latency=20ms: its own network\n")
        .containsPattern("faults +0.5–0.8 s +network")
        .contains("--seed 1 --with network.latency=20ms --classpath ");
    assertThat(answer.out().lines().filter(line -> !line.contains("replay")))
        .allMatch(line -> line.length() <= 100);
  }

  @Test
  void whatClientsHadNoTimeForIsCountedApart() {
    Path scenario = shell.scenario(SOUND);
    String slow = "network.latency=400ms";

    assertThat(compare(scenario, "--with", slow, "--no-files").out())
        .containsPattern("warning +with network.latency=400ms: 3 clients did not keep up")
        .doesNotContain("sound: ");
    JsonNode runs =
        JsonMapper.shared()
            .readTree(compare(scenario, "--with", slow, "--no-files", "--json").out())
            .get("runs");
    assertThat(runs.get(0).get("clientBusy").asInt()).isZero();
    assertThat(runs.get(1).get("clientBusy").asInt()).isPositive();
  }

  @Test
  void whoeverInterruptsSeesWhatWasRun() {
    Path scenario = shell.scenario(SOUND, FAULT);
    shell = shell.with(new Impatience(0));
    Answer nothing = compare(scenario, "--with", "network.latency=20ms", "--no-files");

    assertThat(nothing.code()).isEqualTo(2);
    assertThat(nothing.out()).isEmpty();
    assertThat(nothing.complaints())
        .isEqualTo("faultline: interrupted before anything could be compared\n");
  }

  @Test
  void allSeeTheOperationsAndFaultsOfTheFirst() {
    Path first = shell.scenario(SOUND, FAULT);
    Path second =
        shell.write(
            "other.yaml",
            """
            name: other
            seed: 9
            duration: 5s
            system: { protocol: probe, nodes: 1 }
            workload: { service: register, clients: 1, rate: 1/s }
            """);
    Answer answer =
        compare(first, second.toString(), "--out", shell.file("out").toString(), "--seed", "4");

    assertThat(answer.code()).isZero();
    assertThat(answer.complaints())
        .isEqualTo(
            "faultline: warning: other: runs with the duration, faults, workload of sound instead"
                + " of its own\n");
    Path results = shell.file("out/sound/comparison-seed-4");
    String one = Shell.read(results.resolve("1-sound/scenario.yaml"));
    String other = Shell.read(results.resolve("2-other/scenario.yaml"));
    assertThat(one.substring(one.indexOf("\noperations:")))
        .startsWith(other.substring(other.indexOf("\noperations:"), other.indexOf("\nchecks:")));
    assertThat(Shell.read(results.resolve("1-sound/history.jsonl")))
        .isEqualTo(Shell.read(results.resolve("2-other/history.jsonl")));
    assertThat(results.resolve("comparison.svg")).content().contains("2: other (pass)");
    assertThat(results.resolve("comparison.png")).exists();
    assertThat(results.resolve("comparison.json")).content().contains("\"name\": \"other\"");
  }

  @Test
  void whatWasComparedReplays() {
    Path scenario = shell.scenario(FORGETTING, FAULT, "expect: violation");
    compare(
        scenario,
        "--with",
        "system.config.behaviour=sound expect=pass",
        "--out",
        shell.file("out").toString());

    Path results = shell.file("out/forgetting/comparison-seed-1");
    assertThat(shell.probe("replay", results.resolve("1-forgetting")).out())
        .contains("the same run");
    assertThat(shell.probe("replay", results.resolve("2-with-behaviour-sound-expect-pass")).out())
        .contains("the same run");
  }

  @Test
  void theGravestVerdictCountsAgainstItsOwnExpectation() {
    Path scenario = shell.scenario(SOUND);
    Answer expected =
        compare(
            scenario,
            "--with",
            "system.config.behaviour=forgetting expect=violation",
            "--no-files");
    assertThat(expected.code()).isZero();
    assertThat(expected.out()).contains("VIOLATION, as expected");

    Answer unexpected =
        compare(scenario, "--with", "system.config.behaviour=forgetting", "--no-files");
    assertThat(unexpected.code()).isEqualTo(1);
    assertThat(unexpected.out())
        .contains("broken        with behaviour=forgetting: probe/versions-grow");
  }

  @Test
  void aSystemThatNeverAnswersHasNoLatency() {
    Answer answer = compare(shell.scenario(SOUND), shell.scenario(SILENT).toString(), "--no-files");

    assertThat(answer.out()).containsPattern("\n  silent +- +- +- +0 % +1\\.9\\d s +- +- ");
  }

  @Test
  void jsonSaysTheSame() {
    Answer answer =
        compare(shell.scenario(SOUND), "--with", "network.latency=20ms", "--json", "--no-files");

    assertThat(answer.out())
        .contains("\"name\": \"with network.latency=20ms\"")
        .containsPattern("\"p50\": 4[0-9][,.]")
        .contains("\"longestOutageMillis\": 0")
        .containsPattern("\"syncsPerOperation\": 0")
        .endsWith("}\n");
  }

  @Test
  void aLevelThatSystemsAreComparedByHasAColumn() {
    announceLocks();
    Path scenario = shell.scenario(SOUND, ONE_WRITE);
    String[] locks = {"--with", "system.protocol=locks", "--no-files"};

    assertThat(compare(scenario, locks).out().lines().limit(4))
        .satisfiesExactly(
            above -> assertThat(above).endsWith("  messages   syncs  locked"),
            headings -> assertThat(headings).endsWith("    per op  per op  per op"),
            probe -> assertThat(probe).matches("  sound .* -  PASS"),
            other -> assertThat(other).matches("  with protocol=locks .* 2 ms  PASS"));
    assertThat(compare(scenario, "--with", "network.latency=2ms", "--no-files").out())
        .doesNotContain("locked");
  }

  @Test
  void whatClientsAreServedWithStaysWithAnotherProtocol() {
    String business =
        """
        name: loan
        duration: 1s
        system:
          protocol: saga
          config:
            patience: 700ms
            services: [bank]
            steps: [{ do: reserve, undo: free, at: bank }, { do: pay-out, at: bank }]
        operations: [{ at: 1ms, client: c1, order: { customer: a, item: b } }]
        """;
    Path scenario = shell.write("loan.yaml", business);
    Answer answer =
        shell.run(
            "compare",
            scenario.toString(),
            "--with",
            "system.protocol=saga-by-events",
            "--out",
            shell.file("out").toString());

    assertThat(answer.complaints()).isEmpty();
    String other =
        Shell.read(
            shell.file("out/loan/comparison-seed-1/2-with-protocol-saga-by-events/scenario.yaml"));
    assertThat(other)
        .contains("protocol: saga-by-events", "do: pay-out", "services: [bank]", "timeout: 700ms");
  }

  @Test
  void jsonHasTheLevelsOfThoseThatReportThem() {
    announceLocks();
    Path scenario = shell.scenario(SOUND, ONE_WRITE);
    Answer answer = compare(scenario, "--with", "system.protocol=locks", "--json", "--no-files");

    JsonNode runs = JsonMapper.shared().readTree(answer.out()).get("runs");
    assertThat(runs.get(0).has("levels")).isFalse();
    assertThat(runs.get(1).get("levels"))
        .hasToString("[{\"name\":\"held\",\"comparedAs\":\"locked\",\"millisPerOperation\":2}]");
  }

  private void announceLocks() {
    shell.write(
        "classpath/META-INF/services/dev.faultline.simulation.Protocol",
        ProbeProtocol.class.getName() + "\n" + LockingTestProtocol.class.getName());
  }

  @Test
  void aFaultOnAServerThatAnotherScenarioLacksIsOneLine() {
    Path five =
        shell.write(
            "five.yaml",
            """
            system: { protocol: probe, nodes: 5 }
            workload: { service: register, clients: 1, rate: 1/s }
            faults: [{ at: 1s, crash: { target: n5 } }]
            """);
    Answer answer = compare(five, shell.scenario(SOUND).toString(), "--no-files");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.complaints())
        .startsWith("sound: cannot run with the load and faults of the first scenario: " + five)
        .contains("n5")
        .hasLineCount(1);
  }

  @Test
  void aRoleIsResolvedInEachRunAndTheFaultsOfEachAreListed() {
    String file =
        shell
            .write(
                "crashes.yaml",
                """
                duration: 6s
                system: { protocol: raft, nodes: 3 }
                workload: { clients: 1, rate: 5/s }
                faults: [{ every: 1s, from: 1s, for: 500ms, crash: { target: leader } }]
                """)
            .toString();
    Path out = shell.file("out");
    Answer answer = shell.run("compare", file, "--with=system.nodes=5", "--out=" + out);
    String alone = shell.run("run", file, "--set=system.nodes=5", "--no-files").out();

    assertThat(answer.out())
        .containsPattern("same for all .* the fault rules")
        .contains(
            "with nodes=5\n"
                + alone.substring(alone.indexOf("  faults  "), alone.indexOf("  impact")));
    assertThat(out.resolve("crashes/comparison-seed-1/comparison.svg"))
        .content()
        .contains("faults as in the first run");
  }

  @Test
  void anotherFileReadsTheFirstsLoadAndFaultsAsItsOwn() {
    String conditions =
        """
        duration: 3s
        workload: { clients: 1, arrivals: { file: times.csv } }
        faults: [{ at: 1s, for: 1s, crash: { target: east } }]
        """;
    String system =
        "system: { protocol: raft, nodes: 3 }\nnetwork: { zones: { east: [%s], west: [%s] } }\n";
    shell.write("a/times.csv", "ms\n500\n1500\n2500\n");
    Path first = shell.write("a/first.yaml", conditions + system.formatted("n1", "n2, n3"));
    Path second = shell.write("b/second.yaml", system.formatted("n3", "n1, n2"));
    Path both = shell.write("a/both.yaml", conditions + system.formatted("n3", "n1, n2"));

    assertThat(json("compare", first.toString(), second.toString()).at("/runs/1/fingerprint"))
        .isEqualTo(json("run", both.toString()).required("fingerprint"));
  }

  @Test
  void aClosedLoopIsNotReplayed() {
    String file =
        shell
            .write(
                "loop.yaml", "duration: 1s\nsystem: { protocol: raft }\nworkload: { clients: 1 }")
            .toString();
    String slow = "network.latency=5ms";

    assertThat(json("compare", file, "--with", slow).at("/runs/1/fingerprint"))
        .isEqualTo(json("run", file, "--set", slow).required("fingerprint"));
    assertThat(shell.run("compare", file, "--with", slow, "--no-files").out())
        .containsPattern("same for all +seed 1 · the workload");
  }

  private JsonNode json(String... command) {
    Answer answer =
        shell.run(
            Stream.concat(Stream.of(command), Stream.of("--json", "--no-files"))
                .toArray(String[]::new));
    assertThat(answer.out()).as(answer.complaints()).isNotEmpty();
    return JsonMapper.shared().readTree(answer.out());
  }

  @Test
  void aVariantOfTheCircumstancesIsOneLine() {
    Answer answer = compare(shell.scenario(SOUND), "--with", "workload.clients=9", "--no-files");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.complaints())
        .isEqualTo(
            "--with workload.clients=9: expected settings of the system, network, disk, clocks or"
                + " checks; seed, length, operations and faults are the same for all\n");
  }

  @Test
  void oneAloneIsNoComparison() {
    Answer answer = compare(shell.scenario(SOUND));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.complaints())
        .startsWith("faultline: expected 2 to 6 scenarios and variants, got 1 ('./faultline compa");
  }

  @Test
  void theSameTwiceIsOneLine() {
    Path scenario = shell.scenario(SOUND);
    assertThat(compare(scenario, scenario.toString()).complaints())
        .isEqualTo("'" + scenario + "' is given twice, so there is nothing to compare\n");
  }

  @Test
  void anUnsignedSeedIsReadAsRunReadsIt() {
    Answer answer =
        shell.probe(
            "compare",
            shell.scenarioOfThree(SOUND),
            "--with=system.serviceTime=3ms",
            "--seed=18446744073709551615",
            "--no-files");

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("seed -1 ");
  }

  @Test
  void aVariantIsWarnedOfTheSettingsThatItDisables() {
    Path scenario =
        shell.write(
            "levels.yaml",
            """
            duration: 100ms
            system: { protocol: quorum-store, nodes: 3, config: { readConsistency: ALL, workers: 2 } }
            workload: { clients: 1, rate: 100/s }
            """);
    assertThat(compare(scenario, "--with", "system.config.mode=dynamo", "--no-files").complaints())
        .contains("with mode=dynamo: readConsistency has no effect: it needs mode: cassandra")
        .containsOnlyOnce("workers has no effect");
  }

  @Test
  void protocolsWithoutACommonServiceAreRefusedWithThoseThatCanBeCompared() {
    String text = "{ duration: 1s, system: { protocol: %s }, workload: { clients: 1, rate: 5/s } }";
    String single = shell.write("single.yaml", text.formatted("paxos")).toString();
    String multi = shell.write("multi.yaml", text.formatted("multi-paxos")).toString();

    Answer files = shell.run("compare", single, multi);
    Answer variant = shell.run("compare", single, "--with", "system.protocol=multi-paxos");

    assertThat(files.code()).isEqualTo(64);
    assertThat(files.complaints())
        .contains(": paxos and multi-paxos cannot be compared")
        .containsPattern("paxos has decision.*; multi-paxos has kv and register.* raft")
        .doesNotContain("program");
    assertThat(variant.complaints())
        .isEqualTo(files.complaints().replaceFirst("multi", "--with system.protocol=multi-paxos"));
    assertThat(shell.run("compare", multi, "--with", "system.protocol=raft", "--no-files").code())
        .isZero();
  }
}
