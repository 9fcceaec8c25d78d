package dev.faultline.simulation.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogLineFactExtractorTest {

  @ParameterizedTest
  @CsvSource({"7, 7", "010, 10", "09, 9", "0x1f, 31"})
  void termsAreDecimalOrHexadecimal(String text, long term) {
    assertThat(LogLineFactExtractor.term(text, "unsupported")).isEqualTo(term);
  }

  @Test
  void triggersKnowTheFactsOfLeadershipByTheirClassesAndOthersByTheirNames() {
    assertThat(LogLineFactExtractor.factNames(Map.of("leader", "a", "follower", "b", "own", "c")))
        .containsExactlyInAnyOrder("BecameLeader", "BecameFollower", "own");
  }
}
