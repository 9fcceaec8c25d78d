package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A campaign tests the stated faults beyond the budget, and tells their failures from bugs. */
@Tag("system")
class FuzzBeyondBudgetTest extends Fuzzing {
  private static final String MARK = " (beyond the fault budget)";

  /** A holder that is paused for longer than its lease writes over the next holder. */
  private static final String LONG_PAUSES =
      """
      duration: 40s
      system: { protocol: redlock, nodes: 1, config: { lease: 2s } }
      workload: { clients: 3, rate: 3/s, keys: { count: 1 }, work: 200ms, timeout: 10s }
      faults: [{ every: 6s, for: 4s, pause: { target: { random: 1, of: clients } } }]
      """;

  private Answer campaignOver(String scenario, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("locks.yaml"), scenario);
    List<String> arguments =
        new ArrayList<>(List.of("fuzz", file.toString(), "--no-canary", "--jobs", "1"));
    arguments.addAll(List.of("--out", folder.resolve("out").toString()));
    arguments.addAll(List.of(options));
    return shell.run(arguments.toArray(String[]::new));
  }

  @Test
  void aFailureThatNeedsAStatedFaultSaysSo() throws IOException {
    Answer answer = campaignOver(LONG_PAUSES, "--seeds", "2..50", "--stop-after", "1");

    assertThat(answer.code()).isOne();
    assertThat(answer.out().replaceAll("\\s+", " "))
        .contains("budget this failure needs conditions of the scenario that exceed what the")
        .contains("redlock relies on pauses of at most ");
    assertThat(Shell.read(only("locks", "redlock-").resolve("failure.txt"))).contains("  budget  ");
  }

  @Test
  void anUnsafeFaultThatEverySeedKeepsIsABrokenAssumption() throws IOException {
    Answer answer =
        campaignOver(
            LONG_PAUSES, "--seeds", "2..2", "--no-shrink", "--set", "fuzz.keep=[faults, system]");

    assertThat((answer.err() + answer.out()).replaceAll("\\s+", " "))
        .contains("a violation may not be a bug [faults/broken-assumption]");
  }

  @Test
  void unfinishedShrinkingDoesNotShowThatTheFaultIsNeeded() throws IOException {
    Answer answer =
        campaignOver(LONG_PAUSES, "--seeds", "2..50", "--stop-after", "1", "--shrink-runs", "4");

    assertThat(answer.out().replaceAll("\\s+", " "))
        .contains("budget this run has conditions of the scenario that exceed what the");
  }

  @Test
  void runWarnsOfAGeneratedSeedOnlyIfItHasTheStatedFault() throws IOException {
    String file = Files.writeString(folder.resolve("locks.yaml"), LONG_PAUSES).toString();

    assertThat(shell.run("run", file, "--swarm", "--seed", "4", "--no-files").complaints())
        .contains("redlock relies on pauses of at most ");
    assertThat(shell.run("run", file, "--swarm", "--seed", "2", "--no-files").complaints())
        .isEmpty();
  }

  @Test
  void shrinkingKeepsTheSettingsAndDoesNotLengthenTheFault() throws IOException {
    campaignOver(LONG_PAUSES, "--seeds", "2..50", "--stop-after", "1", "--shrink-runs", "1500");

    ScenarioLoader loader = new ScenarioLoader(Protocols.installed());
    Scenario minimal = loader.load(only("locks", "redlock-").resolve("minimal.yaml"), List.of());
    Scenario written = loader.parse(LONG_PAUSES, "locks.yaml", List.of());
    assertThat(minimal.system().config()).isEqualTo(written.system().config());
    assertThat(minimal.faults())
        .map(fault -> ((Fault.Once) fault).action().duration().orElse(minimal.duration()))
        .isNotEmpty()
        .allSatisfy(duration -> assertThat(duration).isLessThanOrEqualTo(Duration.ofSeconds(4)));
  }

  @Test
  void aBugThatViolatesTheSameCheckGetsAGroupOfItsOwn() throws IOException {
    JsonNode findings =
        campaign(
                campaignOver(
                    LONG_PAUSES,
                    "--set",
                    "system.flaw=L05",
                    "--seeds",
                    "20",
                    "--no-shrink",
                    "--json"))
            .get("findings");

    assertThat(findings.values())
        .filteredOn(finding -> finding.get("check").asString().equals("redlock/leases-kept"))
        .map(finding -> finding.get("message").asString().endsWith(MARK))
        .contains(true, false);
  }
}
