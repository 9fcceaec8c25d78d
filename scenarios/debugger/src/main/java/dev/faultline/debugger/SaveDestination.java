package dev.faultline.debugger;

import java.io.IOException;

/** The destination of the debugger's {@code save} command. */
public interface SaveDestination {
  /**
   * Saves a scenario.
   *
   * @param file the file name
   * @param text the scenario in YAML
   * @return the command that runs it
   * @throws IOException when it cannot be written; the message is shown to the user
   */
  String keep(String file, String text) throws IOException;
}
