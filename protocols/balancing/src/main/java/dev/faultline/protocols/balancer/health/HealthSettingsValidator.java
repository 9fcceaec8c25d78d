package dev.faultline.protocols.balancer.health;

import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;

/** The range checks that the health settings share. */
final class HealthSettingsValidator {
  private HealthSettingsValidator() {}

  static void period(String what, Duration value) {
    if (value.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(
          what + " must be at least 1ms, got " + Durations.format(value));
    }
    Require.withinADay(what, value);
  }

  static void failures(String what, int count) {
    requireNotEjectingAll(what, count > 0, count, "at least 1");
  }

  static void requireNotEjectingAll(String what, boolean isValid, Object value, String expected) {
    if (!isValid) {
      throw new IllegalArgumentException(
          what + ": " + value + " would eject every server; expected " + expected);
    }
  }
}
