package dev.faultline.cli.debug;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.time.Duration;

/**
 * @deprecated Use {@link DebuggerSession}.
 */
@Deprecated
public final class Session extends DebuggerSession {
  public Session(
      Scenario scenario,
      Protocols protocols,
      Duration hangTimeout,
      Screen screen,
      Archive archive) {
    super(scenario, protocols, hangTimeout, screen, archive);
  }
}
