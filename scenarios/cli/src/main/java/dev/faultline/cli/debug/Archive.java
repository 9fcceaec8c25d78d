package dev.faultline.cli.debug;

import java.io.IOException;

/** Keeps scenarios. */
public interface Archive {
  /**
   * Keeps one.
   *
   * @param file its name
   * @param text the scenario in YAML
   * @return the command that runs it
   * @throws IOException when it cannot be written; the message says all
   */
  String keep(String file, String text) throws IOException;
}
