package dev.faultline.maelstrom.process;

/** A line that a process printed, without its line break, or the end of the process. */
public sealed interface ProcessOutput {
  record Stdout(String line) implements ProcessOutput {}

  record Stderr(String line) implements ProcessOutput {}

  /**
   * The last output of a process.
   *
   * @param reason follows the node's name, as in "exited with status 2"
   */
  record Ended(EndCause cause, String reason) implements ProcessOutput {}
}
