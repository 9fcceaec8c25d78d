package dev.faultline.growth;

/**
 * Counts the steps that instrumented code reports. It is on the boot class path, where the JDK's
 * classes find it, and calls no method that could itself be instrumented.
 */
public final class StepCounter {
  /** Copying an element takes a fraction of the time of a call or an iteration. */
  private static final int ELEMENTS_PER_STEP = 8;

  /** The thread that does most of the work, and so counts without a lock. */
  private static final Thread MAIN = Thread.currentThread();

  private static long mainSteps;
  private static long otherSteps;

  private StepCounter() {}

  /** Counts a call, or an iteration of a loop. */
  public static void step() {
    add(1);
  }

  /** Counts a call of {@link System#arraycopy}, whose loop is native. */
  public static void copy(int elements) {
    add(elements / ELEMENTS_PER_STEP);
  }

  private static void add(int steps) {
    if (Thread.currentThread() == MAIN) {
      mainSteps += steps;
    } else {
      addOther(steps);
    }
  }

  private static synchronized void addOther(int steps) {
    otherSteps += steps;
  }

  /** Returns the steps of all threads so far. Only the main thread may ask. */
  public static synchronized long total() {
    return mainSteps + otherSteps;
  }
}
