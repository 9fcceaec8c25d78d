package dev.faultline.runtimes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.recording.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A seed determines everything that a real node reads from its clocks, generators and threads. */
class RuntimeDeterminismTest {
  private static final int FEW_SEEDS = 2;
  private static final int MANY_SEEDS = Integer.getInteger("faultline.runtimes.seeds", 200);
  private static final Pattern RANDOM_NUMBERS = Pattern.compile("random=\\S+( secure=\\S+)?");
  private static final String[] SHORT_RUN_WITH_FAULTS = {
    "duration=2s",
    "faults=[{ at: 0s, partitionNemesis: { interval: 300ms } }]",
    "system.config.preemption=10%",
    "system.config.preemptionDelay=2ms"
  };

  private record Run(long seed, long fingerprint, List<String> stderr) {
    String firstRandomNumbers() {
      return stderr.stream()
          .flatMap(line -> RANDOM_NUMBERS.matcher(line).results())
          .map(MatchResult::group)
          .findFirst()
          .orElseThrow(() -> new AssertionError("seed " + seed + " logged no random numbers"));
    }
  }

  @Tag("system")
  @ParameterizedTest
  @EnumSource(names = {"PYTHON_THREADS", "PYTHON_ASYNCIO", "NODE_JS"})
  void aFewSeedsRepeat(NodeRuntime runtime) throws Exception {
    assertSeedsRepeat(runtime, 2, FEW_SEEDS);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void manySeedsRepeat(NodeRuntime runtime) throws Exception {
    assertSeedsRepeat(runtime, 3, MANY_SEEDS);
  }

  private static void assertSeedsRepeat(NodeRuntime runtime, int nodes, int count)
      throws Exception {
    Scenario scenario =
        runtime.scenario(Scenarios.prepend("system.nodes=" + nodes, SHORT_RUN_WITH_FAULTS));
    List<Scenario> seeds = LongStream.rangeClosed(1, count).mapToObj(scenario::withSeed).toList();
    List<Run> first;
    List<Run> second;
    // The two passes compete for the processors, and a seed follows different runs in each.
    try (ExecutorService other = Executors.newSingleThreadExecutor()) {
      Future<List<Run>> reversed = other.submit(() -> runAll(runtime, seeds.reversed()));
      first = runAll(runtime, seeds);
      second = reversed.get().reversed();
    }

    List<String> differences = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (!first.get(i).equals(second.get(i))) {
        differences.add(difference(first.get(i), second.get(i)));
      }
    }
    assertThat(differences)
        .as("%s: %d of %d seeds differ", runtime, differences.size(), count)
        .isEmpty();
    assertThat(first).extracting(Run::fingerprint).doesNotHaveDuplicates();
    // The workload alone would make the fingerprints differ.
    assertThat(first).extracting(Run::firstRandomNumbers).doesNotHaveDuplicates();
  }

  private static List<Run> runAll(NodeRuntime runtime, List<Scenario> scenarios) {
    return scenarios.stream().map(scenario -> run(runtime, scenario)).toList();
  }

  private static Run run(NodeRuntime runtime, Scenario scenario) {
    List<String> stderr = new ArrayList<>();
    Recording recording = new Recording();
    recording.streamLogs(line -> stderr.add(line.toString()));
    RunResult result = Scenarios.run(scenario, options -> options.taping(recording));
    assertThat(result.verdict())
        .as("%s, seed %d: %s %s", runtime, result.seed(), result.violations(), result.undecided())
        .isEqualTo(Verdict.PASS);
    return new Run(result.seed(), result.fingerprint(), stderr);
  }

  private static String difference(Run one, Run other) {
    for (int i = 0; i < Math.min(one.stderr().size(), other.stderr().size()); i++) {
      if (!one.stderr().get(i).equals(other.stderr().get(i))) {
        return "\nseed "
            + one.seed()
            + ":\n  "
            + one.stderr().get(i)
            + "\n  "
            + other.stderr().get(i);
      }
    }
    return "\nseed " + one.seed() + ": only in its fingerprint or the length of stderr";
  }
}
