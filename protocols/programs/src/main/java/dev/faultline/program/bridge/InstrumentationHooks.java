package dev.faultline.program.bridge;

import org.jspecify.annotations.Nullable;

/** The entry points of generated code, and the state that says which process is running. */
public final class InstrumentationHooks {

  /** The prefix of the members that rewriting adds. Reflection does not show them. */
  public static final String PREFIX = "faultline$";

  public static int switchPointsLeft;
  public static int iterationsLeft;
  public static boolean watchesSwitchPoints;

  /** A power of two. */
  public static final int RECENT_BLOCKS = 1 << 16;

  /** Basic blocks that the process has run, each at the index of its lowest bits. */
  public static int[] recentBlocks = new int[RECENT_BLOCKS];

  @SuppressWarnings("NullAway.Init") // Only read while a process is running.
  static CurrentGuestProcess guest;

  @SuppressWarnings("NullAway.Init")
  private static boolean[] initialized;

  /** The platform thread that runs the guest's threads; null between events. */
  private static @Nullable Thread carrier;

  private static int hostDepth;

  private InstrumentationHooks() {}

  /** Makes the calling thread the carrier of a process. It must not hold a monitor. */
  public static void enter(CurrentGuestProcess process, boolean[] initializedClasses) {
    guest = process;
    initialized = initializedClasses;
    carrier = Thread.currentThread();
  }

  public static void exit() {
    carrier = null;
  }

  static boolean isOnCarrier() {
    return carrier != null && carrier == JdkInternals.currentCarrierThread();
  }

  /** Returns whether the caller sees the simulated machine. */
  public static boolean isInGuest() {
    return hostDepth == 0 && isOnCarrier();
  }

  /**
   * Begins a section that sees the real machine and cannot be preempted. Work that a JVM does only
   * once runs in one, or else a worker's first run would differ from its second.
   */
  public static void enterHost() {
    if (isOnCarrier() && hostDepth++ == 0) {
      JdkInternals.pin();
    }
  }

  public static void exitHost() {
    if (isOnCarrier() && --hostDepth == 0) {
      JdkInternals.unpin();
    }
  }

  /**
   * Suspends the open host sections if a class loader is a guest's own, and returns their number.
   * The thread stays pinned.
   */
  public static int enterLoader(Object loader) {
    if (hostDepth == 0 || !isOnCarrier()) {
      return 0;
    }
    String type = loader.getClass().getName();
    if (type.startsWith("jdk.internal.")
        || type.startsWith("sun.")
        || type.equals("dev.faultline.program.loader.GuestClassLoader")) {
      return 0;
    }
    int suspended = hostDepth;
    hostDepth = 0;
    return suspended;
  }

  public static void exitLoader(int suspended) {
    if (suspended > 0) {
      hostDepth = suspended;
    }
  }

  public static @Nullable Object call(int handler, Object[] arguments) throws Throwable {
    return guest.call(handler, arguments);
  }

  /** Runs a method of an assertion library; returns null to let the original run. */
  public static @Nullable Object callAssertionLibrary(
      String owner, String method, @Nullable Object[] arguments) {
    return isOnCarrier() ? guest.callAssertionLibrary(owner, method, arguments) : null;
  }

  public static void unsupported(String method) throws Throwable {
    if (isInGuest()) {
      throw guest.unsupported(method);
    }
  }

  public static @Nullable Object getStatic(@Nullable Object shared, String field) throws Throwable {
    return isInGuest() ? guest.getStatic(field) : shared;
  }

  public static void putStatic(@Nullable Object value, String field) throws Throwable {
    guest.putStatic(field, value);
  }

  public static void initialize(int classId) {
    if (!initialized[classId]) {
      guest.initialize(classId);
    }
  }

  /** For code of a guest's own loader, which may have another class of the name that it uses. */
  public static void initializeThrough(Class<?> named, int classId) {
    if (!initialized[classId] && guest.isOnClassPath(named)) {
      guest.initialize(classId);
    }
  }

  /** For a class that is neither the JDK's nor on the class path. */
  public static void initializeGenerated(Class<?> type) {
    if (JdkInternals.generatedState(type) != GeneratedClassAdvice.INITIALIZED) {
      guest.initialize(type);
    }
  }

  public static void switchPoint() {
    if (--switchPointsLeft < 0) {
      guest.preempt();
    }
  }

  public static void beforeSwitchPoint(String frame) {
    if (watchesSwitchPoints) {
      guest.atSwitchPoint(frame, false);
    }
  }

  public static void afterSwitchPoint(String frame) {
    if (watchesSwitchPoints) {
      guest.atSwitchPoint(frame, true);
    }
  }

  public static void cover(int block) {
    if (recentBlocks[block & (RECENT_BLOCKS - 1)] != block) {
      guest.cover(block);
    }
  }

  public static void iterate() {
    if (--iterationsLeft < 0) {
      guest.busyLoop();
    }
  }

  /** Returns the length of a new array, whose elements have {@code 1 << shift} bytes. */
  public static int arrayLength(int length, int shift) {
    long bytes = (long) length << shift;
    if (bytes >= MemoryAdvice.MIN_HEAP_BYTES) {
      MemoryAdvice.allocateHugeArray(bytes);
    }
    return length;
  }

  public static void requireAlive() {
    if (isInGuest()) {
      guest.requireAlive();
    }
  }

  public static int nextIdentityHash(Object object) {
    if (isInGuest()) {
      return guest.nextIdentityHash(object.getClass());
    }
    // The JDK hashes the thread that first loads a native library. Zero leaves the code unassigned.
    return object instanceof Thread thread && JdkInternals.guestId(thread) != 0 ? 0 : 1;
  }

  /** Unboxes any integral value; null is a static field that was never assigned. */
  public static long longValue(@Nullable Object boxed) {
    if (boxed instanceof Number number) {
      return number.longValue();
    }
    if (boxed instanceof Character character) {
      return character;
    }
    return Boolean.TRUE.equals(boxed) ? 1 : 0;
  }

  public static double doubleValue(@Nullable Object boxed) {
    return boxed instanceof Number number ? number.doubleValue() : 0;
  }
}
