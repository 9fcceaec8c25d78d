package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** The check that runs after the recovery phase, with the launch settings of a client. */
public record FinalCheckConfig(
    @About("The class that implements FinalCheck.") Optional<String> main,
    @About("The time for which a check that fails is repeated.") Duration within) {

  /** The name of the check and of its violation. */
  public static final String NAME = "program/final-check";

  @Defaults
  public static final FinalCheckConfig DEFAULT =
      new FinalCheckConfig(Optional.empty(), Duration.ofSeconds(30));

  public FinalCheckConfig {
    Require.withinADay("within", within);
  }
}
