package dev.faultline.maelstrom.kernel;

/** A thread of a node has received a SIGKILL that the node did not send. */
public final class KilledFromOutsideException extends RuntimeException {
  KilledFromOutsideException() {
    super("killed from outside");
  }
}
