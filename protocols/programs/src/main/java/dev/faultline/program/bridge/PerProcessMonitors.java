package dev.faultline.program.bridge;

import java.util.concurrent.TimeUnit;

/**
 * Gives each process its own monitors for the objects that all share: strings, cached boxes and the
 * JDK's classes.
 */
public final class PerProcessMonitors {
  private PerProcessMonitors() {}

  /** Returns the object that a {@code synchronized} statement locks instead. */
  public static Object of(Object object) {
    return mayBeShared(object) ? InstrumentationHooks.guest.monitorOf(object) : object;
  }

  private static boolean mayBeShared(Object object) {
    return object instanceof String
        || object instanceof Boolean
        || object instanceof Character
        || ((object instanceof Byte
                || object instanceof Short
                || object instanceof Integer
                || object instanceof Long)
            && ((Number) object).longValue() == ((Number) object).byteValue())
        || (object instanceof Class<?> type && type.getModule().isNamed());
  }

  /** Code that javac did not compile may have locked the object itself. */
  private static Object locked(Object object) {
    return mayBeShared(object) && !Thread.holdsLock(object) ? of(object) : object;
  }

  public static boolean holdsLock(Object object) {
    return Thread.holdsLock(locked(object));
  }

  public static void wait(Object object) throws InterruptedException {
    wait(object, 0, 0);
  }

  public static void wait(Object object, long millis) throws InterruptedException {
    wait(object, millis, 0);
  }

  @SuppressWarnings("WaitNotInLoop") // The loop is the caller's.
  public static void wait(Object object, long millis, int nanos) throws InterruptedException {
    locked(object).wait(millis, nanos);
  }

  public static void notify(Object object) {
    locked(object).notify();
  }

  public static void notifyAll(Object object) {
    locked(object).notifyAll();
  }

  public static void timedWait(TimeUnit unit, Object object, long timeout)
      throws InterruptedException {
    unit.timedWait(locked(object), timeout);
  }
}
