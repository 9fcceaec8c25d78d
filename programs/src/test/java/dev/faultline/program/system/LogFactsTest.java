package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFactsTest {

  @ParameterizedTest
  @CsvSource({"7, 7", "010, 10", "09, 9", "0x1f, 31"})
  void termsAreDecimalOrHexadecimal(String text, long term) {
    assertThat(LogFacts.term(text)).isEqualTo(term);
  }
}
