package dev.faultline.output.terminal;

import java.util.function.LongFunction;

/** Words the time of recovery phases, which is not part of the simulated time that is printed. */
public final class RecoveryPhaseDurationFormatter {
  private static final long SHORT_NANOS = 10_000_000_000L;

  private RecoveryPhaseDurationFormatter() {}

  /** Returns an item to append if the recovery took over 10 s and a tenth of the fault phase. */
  public static String ifLong(long faultPhaseNanos, long recoveryNanos, LongFunction<String> time) {
    return recoveryNanos > Math.max(SHORT_NANOS, faultPhaseNanos / 10)
        ? " · " + time.apply(recoveryNanos) + " of recovery"
        : "";
  }
}
