package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What Raft copes with, Multi-Paxos does, and what is too much for the one is for the other: the
 * scenarios differ in the protocol's name alone.
 */
@Tag("nightly")
class SameScenariosTest {
  private static final Path RAFT =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library/raft");
  private static final Protocols PROTOCOLS = Protocols.installed();

  /** A check of the whole protocol, in a list of checks. */
  private static final Pattern CHECK = Pattern.compile("(?m)(checks:.*|^  - )\\braft\\b");

  /** A gate on what only Raft reports or sends, or on how many messages it needs. */
  private static final Pattern COUNT_GATE =
      Pattern.compile("(?m)^  - \\{ (facts|messages|messagesPerOperation):.*\\n");

  @TempDir private Path folder;

  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.list(RAFT)) {
      return files.filter(SameScenariosTest::isForClients).sorted().toList();
    }
  }

  /** Flaws are Raft's own, and so are the facts that a scenario without clients checks. */
  private static boolean isForClients(Path file) {
    String text = read(file);
    return text.contains("workload:") && !text.contains("flaw:");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  @DisplayName("a scenario of Raft's")
  void endsAlike(Path file) throws IOException {
    PreparedRun run = renamed(file, read(file)).prepare(PROTOCOLS);
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    RunResult result = new Simulation(run.deployment(), run.settings(), options).run();

    assertThat(run.expectation().metBy(result))
        .as("%s %s %s", result.verdict(), result.violations(), result.undecided())
        .isTrue();
  }

  private Scenario renamed(Path file, String text) throws IOException {
    String renamed =
        COUNT_GATE.matcher(text).replaceAll("").replace("protocol: raft", "protocol: multi-paxos");
    Path copy = folder.resolve(file.getFileName());
    Files.writeString(copy, CHECK.matcher(renamed).replaceAll("$1multi-paxos"));
    return new ScenarioLoader(PROTOCOLS).load(copy, List.of());
  }

  /** What a flaw's scenario says of the flaw. */
  private static final Pattern FLAW =
      Pattern.compile("(?m), flaw: R\\d+|flaw: R\\d+,?|^expect:.*$");

  /** What only Raft's servers report or send. */
  private static final Pattern OF_RAFT = Pattern.compile("fact: (?!BecameLeader)|message: ");

  static List<Path> profiles() throws IOException {
    try (Stream<Path> files = Files.list(RAFT)) {
      return files
          .filter(file -> read(file).contains("\nfuzz:"))
          .filter(file -> !OF_RAFT.matcher(read(file)).find())
          .filter(SameScenariosTest::isTolerated)
          .sorted()
          .toList();
    }
  }

  /** By Raft, whose budget is that of Multi-Paxos with majorities. */
  private static boolean isTolerated(Path file) {
    String text = FLAW.matcher(read(file)).replaceAll("");
    Scenario raft = new ScenarioLoader(PROTOCOLS).parse(text, "profile", List.of());
    return FaultBudgetCheck.permits(raft, PROTOCOLS);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("profiles")
  @DisplayName("the circumstances in which a flaw of Raft's is looked for")
  void staysClean(Path file) throws IOException {
    Scenario profile = renamed(file, FLAW.matcher(read(file)).replaceAll(""));
    for (long seed = 1; seed <= 2; seed++) {
      SeedRun run = new SeedRunner(PROTOCOLS).run(new Swarm(PROTOCOLS).draw(profile, seed));
      assertThat(run.violation()).as("seed %d", seed).isEmpty();
    }
  }
}
