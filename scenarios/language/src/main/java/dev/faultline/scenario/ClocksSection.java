package dev.faultline.scenario;

import dev.faultline.clock.ClockSettings;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import java.time.Duration;

/** The YAML keys of the clock settings. Each node draws its own drift and offset. */
public record ClocksSection(
    @About("The maximum clock drift, in either direction.") Drift drift,
    @About("The maximum initial offset of a wall clock, in either direction.") Duration offset) {
  public static ClocksSection of(ClockSettings settings) {
    return new ClocksSection(settings.drift(), settings.offset());
  }

  public ClockSettings settings() {
    return new ClockSettings(drift, offset);
  }
}
