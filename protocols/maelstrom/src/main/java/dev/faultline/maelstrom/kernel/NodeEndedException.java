package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.ProcessOutput;

/** Ends a node's program, and with it the run. */
public final class NodeEndedException extends RuntimeException {
  private final EndCause cause;
  private final String reason;

  public NodeEndedException(EndCause cause, String reason) {
    super(reason, null, false, false);
    this.cause = cause;
    this.reason = reason;
  }

  /** Reports something that a program did and that is not simulated, as in "called connect". */
  public static NodeEndedException unsupported(String action) {
    return new NodeEndedException(EndCause.UNSUPPORTED, action + ", which is not simulated");
  }

  public ProcessOutput.Ended toOutput() {
    return new ProcessOutput.Ended(cause, reason);
  }
}
