package dev.faultline.node;

import dev.faultline.values.NumberFormats;
import org.apiguardian.api.API;

/** How an incarnation of a node ends. */
@API(status = API.Status.STABLE)
public enum Termination {
  /** The machine lost power: unsynced writes may be lost, and its peers hear nothing. */
  CRASH,
  /** The process was killed: unsynced writes survive, and its connections are reset. */
  KILL,
  /** The process exited after it was asked to stop; otherwise like a kill. */
  EXIT;

  String describe(int lostWrites) {
    String loss =
        ", losing "
            + lostWrites
            + " unsynced "
            + NumberFormats.plural(lostWrites, "write", "writes");
    return switch (this) {
      case CRASH -> "crashed" + (lostWrites == 0 ? "" : loss);
      case KILL -> "was killed";
      case EXIT -> "stopped";
    };
  }
}
