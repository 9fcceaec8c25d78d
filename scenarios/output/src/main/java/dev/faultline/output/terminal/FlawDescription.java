package dev.faultline.output.terminal;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.Optional;

/** Says which known bug a scenario switches on, since its id means nothing to a reader. */
public final class FlawDescription {
  private FlawDescription() {}

  /** Returns a sentence; empty if the scenario has no flaw. */
  public static String of(Scenario scenario, Protocols protocols) {
    return protocols.require(scenario.system().protocol()).flaws().stream()
        .filter(flaw -> scenario.system().flaw().equals(Optional.of(flaw.id())))
        .map(flaw -> "Flaw " + flaw.id() + ": " + flaw.about())
        .findFirst()
        .orElse("");
  }
}
