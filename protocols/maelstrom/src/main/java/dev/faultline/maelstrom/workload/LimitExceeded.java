package dev.faultline.maelstrom.workload;

import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.trace.Fact;

/**
 * The nodes have exceeded a limit of the simulator. Maelstrom has no such limits, so they may still
 * be correct.
 */
public record LimitExceeded(String description) implements Fact {
  /** Ends the run as undecided. */
  public static void report(Context<?> context, String description) {
    context.report(new LimitExceeded(description));
    RunScopedState.exceedLimit(context, description);
  }

  @Override
  public String describe() {
    return "ended the run: " + description;
  }
}
