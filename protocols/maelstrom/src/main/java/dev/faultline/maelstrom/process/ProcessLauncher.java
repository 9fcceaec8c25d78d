package dev.faultline.maelstrom.process;

/** Creates the processes of nodes. */
public interface ProcessLauncher {
  /**
   * Checks that this machine can run a program, without running it.
   *
   * @throws IllegalArgumentException with one line that says what is needed
   */
  default void check(LaunchSpec spec) {}

  NodeProcess launch(LaunchSpec spec);
}
