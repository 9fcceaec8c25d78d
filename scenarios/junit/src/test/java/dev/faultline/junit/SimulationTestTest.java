package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.junit.Invocations.Invocation;
import dev.faultline.protocols.raft.system.RaftProtocol;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** What users of the extension see in their reports. */
@Tag("system")
@Isolated("sets system properties and looks at all threads")
class SimulationTestTest {
  private static final Invocation ALL_SEEDS = new Invocation("all seeds", Optional.empty());

  @TempDir private Path folder;

  @BeforeEach
  void recordElsewhere() {
    System.setProperty("faultline.out", folder.toString());
  }

  @AfterEach
  void forget() {
    System.clearProperty("faultline.out");
    System.clearProperty("faultline.seed");
    System.clearProperty("faultline.seeds");
  }

  @Test
  void eachFailedSeedIsANamedInvocationAndPassedOnesAreNot() {
    List<Invocation> invocations = Invocations.of(Fixture.Flawed.class);
    assertThat(invocations).hasSize(3);
    assertThat(invocations.subList(1, 3))
        .allSatisfy(seed -> {
          assertThat(seed.name()).matches("seed 1[0-9][0-9]");
          assertThat(seed.failure().orElseThrow())
              .startsWith("VIOLATION  ")
              .contains("(raft/one-vote-per-term)\nforgotten-vote, " + seed.name(), "crashes")
              .contains("-Dfaultline.seed=" + seed.name().substring(5));
        });
    assertThat(invocations.getFirst()).isEqualTo(ALL_SEEDS);
  }

  @Test
  void aFailedSeedFailsAgainIfItIsRepeatedAlone() {
    Invocation second = Invocations.of(Fixture.Flawed.class).getLast();

    List<Invocation> alone =
        Invocations.of(
            DiscoverySelectors.selectIteration(
                DiscoverySelectors.selectMethod(Fixture.Flawed.class, "electsOneLeader"), 2));

    assertThat(alone).extracting(Invocation::failure).containsExactly(second.failure());
  }

  @Test
  void beforeEachPrecedesTheSeeds() {
    assertThat(Invocations.of(Fixture.Prepared.class)).containsExactly(ALL_SEEDS);
  }

  @Test
  void aTimeoutEndsTheSeeds() {
    assertThat(Invocations.of(Fixture.TooSlow.class))
        .hasSize(2)
        .allSatisfy(
            test -> assertThat(test.failure().orElseThrow()).contains("timed out after 200"));
  }

  @Test
  void seedsThatAreNotRunAfterAnExpectedOutOfMemoryErrorFailTheTest() {
    assertThat(Invocations.of(Fixture.ExpectedOutOfMemory.class).getLast().failure())
        .contains("out of memory, so the later seeds were not run");
  }

  @Test
  void aFailedSeedNamesTheSettingsThatWereDrawn() {
    TestResult failed =
        Simulations.of(new Leases())
            .with("system.config.lease=90s", "fuzz.faults=[crash]")
            .from(2)
            .stopAfter(1)
            .findings()
            .toList()
            .getFirst();

    assertThatThrownBy(failed::raise)
        .hasMessageFindingMatch("settings +lease: [0-9]+s; your scenario states 90s")
        .hasMessageContaining("; your scenario has 2s")
        .hasMessageContaining("set fuzz: { keep: [system] }");
  }

  @Test
  void anInterruptedTestFails() {
    List<Invocation> invocations = Invocations.of(Fixture.Interrupted.class);
    Thread.interrupted();

    assertThat(invocations.getLast().failure()).contains("the test was interrupted");
  }

  @Test
  void theCommandsOfAFailureReplayItAndMakeItSmall() throws IOException, InterruptedException {
    String message = Invocations.of(Fixture.Factory.class).getFirst().failure().orElseThrow();

    assertThat(type(row(message, "Reproduce")))
        .startsWith("1: " + message.lines().findFirst().orElseThrow())
        .contains("the same run");
    String shrunk = type(row(message, "Shrink") + " --shrink-runs 50");
    assertThat(shrunk).startsWith("0: ");
    assertThat(type(row(shrunk, "Reproduce"))).startsWith("1: VIOLATION");
    assertThat(Path.of(row(message, "Report")).resolveSibling("minimal.yaml"))
        .content()
        .contains("check: raft/one-vote-per-term");
  }

  private static String row(String message, String name) {
    Matcher row = Pattern.compile("(?m)^" + name + ": +(.*)$").matcher(message);
    assertThat(row.find()).as(message).isTrue();
    return row.group(1);
  }

  /** Types a command in a shell, in another folder; gives its exit code and what it prints. */
  private String type(String command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + ": " + printed;
  }

  @Test
  void theMethodSeesTheReportOfAllSeeds() {
    assertThat(Invocations.of(Fixture.Correct.class)).containsExactly(ALL_SEEDS);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aSeedThatPassesFailsIfAViolationIsExpected() {
    List<Invocation> invocations = Invocations.of(Fixture.ExpectingViolations.class);
    assertThat(invocations)
        .extracting(Invocation::name)
        .containsExactly("all seeds", "seed 1", "seed 2", "seed 3");
    assertThat(invocations.getLast().failure().orElseThrow())
        .startsWith("PASS, not as expected")
        .contains("expected violation: exception");
    assertThat(invocations.getFirst().failure()).isEmpty();
  }

  @Test
  void theMethodMayFail() {
    Invocation only = Invocations.of(Fixture.Disappointed.class).getFirst();
    assertThat(only.name()).isEqualTo("all seeds");
    assertThat(only.failure().orElseThrow()).contains("greater than");
  }

  @Test
  void seedsThatDecideNothingAreNoSuccess() {
    assertThat(Invocations.of(Fixture.Undecided.class).getFirst().failure().orElseThrow())
        .startsWith("undecided: 3 of 3 seeds are undecided; at most 1% may be");
  }

  @Test
  void seedsThatTestNothingAreNoSuccess() {
    assertThat(Invocations.of(Fixture.Idle.class).getFirst().failure().orElseThrow())
        .contains("no operation succeeded in any seed");
  }

  @Test
  void aPropertyFixesTheSeed() {
    System.setProperty("faultline.seed", "7");
    assertThat(Invocations.reportEntries(Fixture.Disappointed.class)).containsExactly("seed 7");
  }

  @Test
  void aPropertyReplacesTheNumberOfSeeds() {
    System.setProperty("faultline.seeds", "2");
    assertThat(Invocations.reportEntries(Fixture.Disappointed.class))
        .containsExactly("2 seeds from 1");
  }

  @Test
  void aPropertyThatIsNoNumberIsSaid() {
    System.setProperty("faultline.seed", "last");
    assertThat(Invocations.of(Fixture.Correct.class).getFirst().failure().orElseThrow())
        .contains("the system property faultline.seed must be a whole number, got 'last'");
  }

  @Test
  void aFactoryShowsTheSame() {
    List<Invocation> invocations = Invocations.of(Fixture.Factory.class);
    assertThat(invocations).hasSize(2);
    assertThat(invocations.getFirst().failure().orElseThrow())
        .contains("(raft/one-vote-per-term)")
        .contains(folder.resolve("Factory.flawed/forgotten-vote").toString());
    assertThat(invocations.getLast().name()).isEqualTo("seed 100, 1 failed");
  }

  @Test
  void eachVariantOfATestHasItsOwnFolder() {
    List<String> folders =
        Invocations.of(Fixture.Variants.class).stream()
            .flatMap(invocation -> invocation.failure().stream())
            .map(message -> message.replaceFirst("(?s).*?(Variants\\.flawed[-\\w]*).*", "$1"))
            .toList();

    assertThat(folders)
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allSatisfy(name -> assertThat(folder.resolve(name)).isNotEmptyDirectory());
  }

  @Test
  void aHandlerThatNeverReturnsIsTheLastFailure() {
    Invocation last = Invocations.of(Fixture.Endless.class).getLast();
    assertThat(last.name()).as("%s", last.failure()).matches("seed [0-9]");
    assertThat(last.failure().orElseThrow())
        .contains("a handler of " + last.name() + " never returned, after event ")
        .contains("at dev.faultline.testkit.ProbeProtocol")
        .contains("-Dfaultline.seed=" + last.name().substring(5));
  }

  @Test
  void whoeverReadsOnlySomeOfTheSeedsLeavesNoThreadBehind() throws InterruptedException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();

    Stream<TestResult> findings =
        Simulations.of(new RaftProtocol()).with("system.flaw=R01").seeds(400).findings();
    assertThat(findings.findFirst()).isPresent();

    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!before.contains(thread) && thread.getName().startsWith("campaign-")) {
        thread.join(10_000);
        assertThat(thread.isAlive()).isFalse();
      }
    }
  }

  @Test
  void aProtocolWithoutAScenarioIsDrawnAnotherOneForEachSeed() {
    List<Invocation> invocations = Invocations.of(Fixture.Drawn.class);
    assertThat(invocations)
        .contains(new Invocation("20 seeds from 1", Optional.empty()))
        .anySatisfy(flawed -> {
          assertThat(flawed.name()).matches("seed [0-9]+");
          assertThat(flawed.failure().orElseThrow())
              .startsWith("VIOLATION  ")
              .contains("\nraft, seed ");
        });
  }
}
