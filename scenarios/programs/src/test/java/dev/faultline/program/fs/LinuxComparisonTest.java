package dev.faultline.program.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class LinuxComparisonTest {

  @Test
  void randomOperationsHaveTheResultsAndErrorsOfARealFolder(@TempDir Path folder) throws Exception {
    List<String> real = RandomFileOperations.run(folder.toRealPath());
    List<String> simulated = ProgramRun.of(RandomFileOperations.class).withoutViolation().log();
    assertThat(simulated.size()).isEqualTo(real.size());
    assertThat(
            IntStream.range(0, real.size())
                .filter(i -> !simulated.get(i).equals("n1 " + real.get(i)))
                .limit(10)
                .mapToObj(i -> "Linux: " + real.get(i) + "\nsimulated: " + simulated.get(i) + "\n"))
        .isEmpty();
  }
}
