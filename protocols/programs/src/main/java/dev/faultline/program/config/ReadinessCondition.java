package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Require;
import java.util.Optional;

/** What a server's process must have done to be ready; both, if both are given. */
public record ReadinessCondition(
    @About("A TCP port on which it listens.") Optional<Integer> port,
    @About("A regular expression for a line that it logs.") Optional<String> log) {

  public ReadinessCondition {
    if (port.isEmpty() && log.isEmpty()) {
      throw new IllegalArgumentException("expected 'port' or 'log', got neither");
    }
    port.ifPresent(number -> Require.between("port", number, 1, 65_535));
    log.ifPresent(pattern -> Require.regularExpression("log", pattern));
  }
}
