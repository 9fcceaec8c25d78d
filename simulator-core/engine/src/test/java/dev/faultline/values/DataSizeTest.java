package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataSizeTest {
  @ParameterizedTest
  @CsvSource({
    "0B, 0, 0B",
    "1.5 KB, 1500, 1500B",
    "64MiB, 67108864, 64MiB",
    "2000MB, 2000000000, 2GB",
    "256kB, 256000, 256kB"
  })
  void readsAndWritesDecimalAndBinaryUnits(String written, long bytes, String printed) {
    assertThat(DataSize.parse(written)).isEqualTo(new DataSize(bytes)).hasToString(printed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"100", "1Mb", "-1B", "2PB"})
  void refusesAnythingElse(String written) {
    assertThatThrownBy(() -> DataSize.parse(written)).hasMessageStartingWith("expected a size");
  }
}
