package dev.faultline.program.launcher;

import dev.faultline.program.kernel.WorkerNotice;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A line for the user about a fault phase that unexpectedly runs in lockstep. */
public final class LockstepNotice {
  private static final Set<String> PRINTED = ConcurrentHashMap.newKeySet();

  private LockstepNotice() {}

  /** Tells the user of a reason once, even if its detail differs between runs. */
  public static void print(String reason, String detail) {
    if (PRINTED.add(reason)) {
      WorkerNotice.print("runs are slower, because " + reason + ": " + detail);
    }
  }
}
