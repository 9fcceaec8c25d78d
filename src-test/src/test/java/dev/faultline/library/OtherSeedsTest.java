package dev.faultline.library;

import static dev.faultline.library.LibraryTest.PROTOCOLS;
import static dev.faultline.library.LibraryTest.load;
import static dev.faultline.library.LibraryTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A library scenario that passes does not owe that to its seed. */
@Tag("nightly")
class OtherSeedsTest {
  static Stream<Path> passing() throws IOException {
    return LibraryTest.selected().stream()
        .filter(file -> load(file).expect() instanceof Expectation.Pass);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("passing")
  void promisesHoldForOtherSeedsToo(Path file) {
    Scenario scenario = load(file);
    for (long seed = 101; seed <= 103; seed++) {
      RunResult result = run(scenario.withSeed(seed).prepare(PROTOCOLS));
      assertThat(result.verdict())
          .as("seed %d: %s %s", seed, result.violations(), result.undecided())
          .isEqualTo(Verdict.PASS);
    }
  }
}
