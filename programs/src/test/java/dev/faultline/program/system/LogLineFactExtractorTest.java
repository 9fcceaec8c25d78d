package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.program.config.ProgramConfig;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogLineFactExtractorTest {

  @ParameterizedTest
  @CsvSource({"7, 7", "010, 10", "09, 9", "0x1f, 31"})
  void termsAreDecimalOrHexadecimal(String text, long term) {
    assertThat(LogLineFactExtractor.term(text)).isEqualTo(term);
  }

  @Test
  void triggersKnowTheFactsByTheNamesOfTheirClasses() {
    ProgramConfig config =
        ExplicitFuzzSettings.with(
            ProgramConfig.DEFAULT, "facts", new TreeMap<>(Map.of("leader", "a", "follower", "b")));

    assertThat(config.factNames())
        .containsExactly(
            LogLineFactExtractor.BecameFollower.class.getSimpleName(),
            LogLineFactExtractor.BecameLeader.class.getSimpleName(),
            LogLineFactExtractor.ProcessStarted.class.getSimpleName());
  }
}
