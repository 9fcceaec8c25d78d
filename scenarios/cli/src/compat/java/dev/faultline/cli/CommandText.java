package dev.faultline.cli;

import dev.faultline.cli.support.ShellCommand;

/**
 * Commands for users to copy into a shell.
 *
 * @deprecated Use {@link ShellCommand}.
 */
@Deprecated
public final class CommandText {
  private CommandText() {}

  /** Quotes a word for a POSIX shell. */
  public static String quoted(String word) {
    return ShellCommand.quoted(word);
  }
}
