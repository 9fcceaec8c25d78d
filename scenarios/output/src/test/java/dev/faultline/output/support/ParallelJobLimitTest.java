package dev.faultline.output.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParallelJobLimitTest {

  @Test
  void jobsAreLimitedByMemory() {
    List<String> warnings = new ArrayList<>();

    assertThat(ParallelJobLimit.apply(4, 16L << 30, warnings::add)).isEqualTo(4);
    assertThat(warnings).isEmpty();
    assertThat(ParallelJobLimit.apply(32, 8L << 30, warnings::add)).isEqualTo(7);
    assertThat(ParallelJobLimit.apply(2, 1L << 29, warnings::add)).isEqualTo(1);
    assertThat(warnings).hasSize(2);
  }
}
