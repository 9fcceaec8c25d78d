package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationRounderTest {
  @ParameterizedTest
  @CsvSource({
    "recovery after 5.173816s,     < 10s,   recovery after 5.17 s",
    "in 1.177857s..11.177857s,     < 800ms, in 1.18 s..11.18 s",
    "p99 is 626.9ms,               < 1s,    p99 is 627 ms",
    "p99 626.9ms is not < 600.55ms, < 600.55ms, p99 627 ms is not < 600.55ms",
    "n1s and 100.5ms,              < 1s,    n1s and 101 ms"
  })
  void roundsEachDuration(String text, String limit, String rounded) {
    assertThat(DurationRounder.in(text, limit)).isEqualTo(rounded);
  }

  @ParameterizedTest
  @CsvSource({
    "recovery after 10.001s,  <= 10s",
    "recovery after 999.9ms,  < 1s",
    "from 5.001s to 5.002s,   < 1s"
  })
  void keepsDurationsThatWouldReadAsEqual(String text, String limit) {
    assertThat(DurationRounder.in(text, limit)).isEqualTo(text);
  }
}
