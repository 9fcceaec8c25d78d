package dev.faultline.program.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuestStackTraceFormatterTest {
  @Test
  void aCauseDoesNotRepeatTheOuterFrames() {
    Exception cause = new Exception("inner");
    cause.setStackTrace(frames("read", "start", "main"));
    Exception thrown = new Exception("outer", cause);
    thrown.setStackTrace(frames("wrap", "start", "main"));
    assertThat(GuestStackTraceFormatter.of(thrown))
        .containsOnlyOnce("App.main")
        .endsWith("inner\n  at App.read(App.java:1)\n  at App.start(App.java:1)\n");
  }

  private static StackTraceElement[] frames(String... methods) {
    return Stream.of(methods)
        .map(method -> new StackTraceElement("App", method, "App.java", 1))
        .toArray(StackTraceElement[]::new);
  }
}
