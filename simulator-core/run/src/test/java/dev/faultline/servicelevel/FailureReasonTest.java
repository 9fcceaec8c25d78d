package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.OperationClass;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureReasonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TIMED_OUT | | timed out | false
          FAILED | answered with 503 | failed: answered with 503 | false
          TIMED_OUT | 503 | timed out after 503 | false
          TIMED_OUT | timed out at charge | timed out at charge | false
          TIMED_OUT | connection reset | with an unknown outcome: connection reset | false
          TIMED_OUT | threw IOException | with an unknown outcome: threw IOException | false
          TIMED_OUT | answered with 13 | with an unknown outcome: answered with 13 | true
          """)
  void aReasonSaysWhetherTheOutcomeIsKnown(
      OperationClass type, String error, String words, boolean isIndefinite) {
    FailureReason reason = new FailureReason(type, Optional.ofNullable(error));

    assertThat(reason.describe()).isEqualTo(words);
    assertThat(reason.withLastError()).isEqualTo(words.replace(" after ", ", last error: "));
    assertThat(reason.isIndefiniteReply()).isEqualTo(isIndefinite);
  }

  @ParameterizedTest
  @CsvSource({"60, ''", "61, …"})
  void anErrorIsCutAfterSixtyCharacters(int length, String suffix) {
    assertThat(new FailureReason(OperationClass.FAILED, Optional.of("x".repeat(length))).describe())
        .isEqualTo("failed: " + "x".repeat(60) + suffix);
  }
}
