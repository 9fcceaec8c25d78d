package dev.faultline.program.wire;

import java.util.List;

/**
 * What a process did until all its threads were blocked.
 *
 * @param wakeAt the monotonic time of its next timeout, or {@link #NEVER}
 */
public record WorkerResponse(List<ProcessOutputAction> outputs, long wakeAt) {
  public static final long NEVER = Long.MAX_VALUE;

  public static final WorkerResponse IDLE = new WorkerResponse(List.of(), NEVER);

  /** The response to destroying a process whose threads could not be unwound. */
  public static final WorkerResponse LEAK =
      new WorkerResponse(List.of(new ProcessOutputAction.Leak()), NEVER);
}
