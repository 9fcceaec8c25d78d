package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class NumericOptionsTest {
  private static final List<String> NO_NUMBERS = List.of(".nan", "1,5", "1e999", "9".repeat(30));

  @TempDir Path folder;

  /** The # in an argument stands for the number. */
  @ParameterizedTest
  @CsvSource({
    "run, --seed=#",
    "run, --hang-after=#s",
    "run, --set=network.loss=#",
    "fuzz, --seeds=#",
    "fuzz, --seeds=1..#",
    "fuzz, --time=#m",
    "fuzz, --jobs=#",
    "fuzz, --stop-after=#",
    "fuzz, --max-undecided=#%",
    "fuzz, --shard=1/#",
    "sweep, --seeds=#",
    "sweep, --vary=workload.rate=1/s..#/s:3",
    "sweep, --vary=workload.clients=1..#:3",
    "sweep, --vary=workload.clients=1..9:#",
    "trace, --from=#s"
  })
  void anOptionRefusesWhatIsNoNumberOrOutOfRangeInOneLine(String command, String argument) {
    Shell shell = Shell.in(folder);
    Path scenario = shell.scenario(Behaviour.SOUND);
    List<String> problems = new ArrayList<>();

    for (String number : NO_NUMBERS) {
      Answer answer = shell.probe(command, scenario, argument.replace("#", number));
      if (answer.code() != 64 || answer.err().lines().count() != 1) {
        problems.add(number + ": " + answer.code() + " " + answer.err());
      }
    }

    assertThat(problems).isEmpty();
  }
}
