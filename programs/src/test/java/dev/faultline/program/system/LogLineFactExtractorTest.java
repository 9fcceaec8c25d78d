package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.config.ProgramConfig;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioLoader;
import java.util.List;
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
        (ProgramConfig)
            new ScenarioLoader(Protocols.installed())
                .parse(
                    "{system: {protocol: program, config: {main: Main, facts: {leader: a, follower: b}}}}",
                    "test.yaml",
                    List.of())
                .system()
                .config();

    assertThat(config.factNames())
        .containsExactly(
            LogLineFactExtractor.BecameFollower.class.getSimpleName(),
            LogLineFactExtractor.BecameLeader.class.getSimpleName(),
            LogLineFactExtractor.ProcessStarted.class.getSimpleName());
  }
}
