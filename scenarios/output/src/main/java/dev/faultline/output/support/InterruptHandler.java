package dev.faultline.output.support;

/** Lets a command handle Ctrl-C, so that it can report partial results. */
public interface InterruptHandler {
  /** Makes Ctrl-C set {@link #happened} and wait for the command, instead of exiting at once. */
  void listen();

  /** Returns whether the user has interrupted the command. */
  boolean happened();
}
