package dev.faultline.output.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserLauncherTest {
  @ParameterizedTest
  @CsvSource({"Linux, xdg-open", "FreeBSD, xdg-open", "Mac OS X, open", "Windows 11, rundll32"})
  @DisplayName("each system has its own program that opens a page")
  void openers(String system, String program) {
    assertThat(BrowserLauncher.opener(system)).first().isEqualTo(program);
  }
}
