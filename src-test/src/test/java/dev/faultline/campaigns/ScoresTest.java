package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.library.BuiltInModels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Every known flaw is found, and the correct protocol raises no alarm. All scores share this JVM:
 * in one of its own, a short score spends almost half of its processor time in the JIT compiler.
 */
class ScoresTest {
  /** A regular expression that selects protocols, whether they changed or not. */
  private static final @Nullable String ONLY = System.getProperty("faultline.scores.only");

  /** Beside the 300 seeds of the default campaign, which the correct protocol runs too. */
  private static final String FULL = "--clean-seeds 100";

  /** Half of the clean seeds are then drawn in the circumstances that single flaws need. */
  private static final String WITH_CIRCUMSTANCES = "--clean-seeds 300";

  private static final String DEFAULT_CAMPAIGN = "--default-only --seeds 100";

  /** Any other protocol gets the full score. */
  private static final Map<String, String> OPTIONS =
      Map.ofEntries(
          Map.entry("consensus", DEFAULT_CAMPAIGN),
          Map.entry("block-store", DEFAULT_CAMPAIGN),
          Map.entry("coap", DEFAULT_CAMPAIGN),
          Map.entry("controller", DEFAULT_CAMPAIGN),
          Map.entry("coordination", "--seeds 100 --clean-seeds 40"),
          Map.entry("counter", DEFAULT_CAMPAIGN),
          Map.entry("discovery", DEFAULT_CAMPAIGN),
          Map.entry("file-lock", DEFAULT_CAMPAIGN),
          Map.entry("link", DEFAULT_CAMPAIGN),
          Map.entry("generals", "--default-only --seeds 200"),
          Map.entry("lock", DEFAULT_CAMPAIGN),
          Map.entry("logical-clocks", DEFAULT_CAMPAIGN),
          // About one seed in 50 loses a job master just after its commit.
          Map.entry("mapreduce", "--default-only --seeds 200"),
          Map.entry("mqtt", DEFAULT_CAMPAIGN),
          Map.entry("paxos", WITH_CIRCUMSTANCES),
          Map.entry("primary-backup", WITH_CIRCUMSTANCES),
          Map.entry("quorum-store", DEFAULT_CAMPAIGN),
          Map.entry("raft", WITH_CIRCUMSTANCES),
          // Few seeds have a clock jump at the moment that breaks Redlock.
          Map.entry("redlock", "--default-only --seeds 400"),
          Map.entry("services", DEFAULT_CAMPAIGN),
          Map.entry("sharded-store", DEFAULT_CAMPAIGN),
          Map.entry("stream", DEFAULT_CAMPAIGN),
          Map.entry("three-phase-commit", WITH_CIRCUMSTANCES));

  // Parts of a score use one core, so protocols run side by side with one job each.
  private final ExecutorService pool =
      Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

  @AfterEach
  void stop() {
    pool.shutdownNow();
  }

  @Tag("nightly")
  @TestFactory
  List<DynamicTest> everyProtocolFindsItsFlawsWithoutFalseAlarms() {
    return scores(BuiltInModels.names());
  }

  @Tag("system")
  @TestFactory
  List<DynamicTest> changedProtocolsFindTheirFlawsWithoutFalseAlarms() {
    return scores(
        ONLY == null
            ? ChangedProtocols.of(System.getProperty("faultline.changed", ""))
            : BuiltInModels.names());
  }

  private List<DynamicTest> scores(List<String> protocols) {
    List<DynamicTest> tests = new ArrayList<>();
    for (String protocol : protocols) {
      if (ONLY == null || protocol.matches(ONLY)) {
        String command =
            "score " + protocol + " --short --jobs 1 " + OPTIONS.getOrDefault(protocol, FULL);
        Future<Done> score = pool.submit(() -> InProcess.run(command.split(" ")));
        tests.add(DynamicTest.dynamicTest(protocol, () -> assertPassed(command, score.get())));
      }
    }
    return tests;
  }

  private static void assertPassed(String command, Done done) {
    assertThat(done.exit()).as("./faultline %s%n%s", command, done.output()).isZero();
    assertThat(done.output()).contains(" 0 false alarms");
    if (command.startsWith("score link ")) {
      assertThat(done.output()).as("link cannot tell where a flaw matters").contains("| W01 | - |");
    }
  }
}
