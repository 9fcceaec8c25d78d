package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import java.util.Optional;

/**
 * @deprecated Use {@link MinimalScenarioFormatter}.
 */
@Deprecated
public final class MinimalText {
  private MinimalText() {}

  public static String of(Minimal minimal, Protocols protocols, String command) {
    return MinimalScenarioFormatter.of(minimal, protocols, command);
  }

  public static String of(
      Minimal minimal, Protocols protocols, String command, Optional<String> goOn) {
    return MinimalScenarioFormatter.of(minimal, protocols, command, goOn);
  }
}
