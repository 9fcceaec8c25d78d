package dev.faultline.scenario;

import dev.faultline.scenario.tree.Secrets;

/**
 * Reports an invalid scenario. The message is one line for the user: the position, what was
 * expected, what was found, and the nearest valid spelling.
 */
public final class ScenarioException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message is shown to the user unchanged. */
  public ScenarioException(String message) {
    super(Secrets.masked(message));
  }
}
