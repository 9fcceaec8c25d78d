package dev.faultline.program.kernel;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A line for the user that a worker writes to its standard error. It depends on what the worker has
 * run before, so it must not be a part of any run.
 */
public final class WorkerNotice {

  private static final String PREFIX = "faultline: ";

  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  /** Must be called outside the simulated machine. */
  public static void print(String text) {
    System.err.println(PREFIX + text);
  }

  /** Returns whether a worker's line is a notice that no worker has written before. */
  public boolean isNew(String line) {
    return line.startsWith(PREFIX) && seen.add(line);
  }
}
