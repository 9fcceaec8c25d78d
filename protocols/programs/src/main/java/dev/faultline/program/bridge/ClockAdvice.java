package dev.faultline.program.bridge;

/** Gives guests their node's clocks. */
public final class ClockAdvice {

  private ClockAdvice() {}

  @BytecodeAdvice(insteadOf = "java.lang.System.nanoTime")
  public static long nanoTime() {
    return InstrumentationHooks.isInGuest()
        ? InstrumentationHooks.guest.nanoTime()
        : System.nanoTime();
  }

  @BytecodeAdvice(insteadOf = "java.lang.System.currentTimeMillis")
  public static long currentTimeMillis() {
    return InstrumentationHooks.isInGuest()
        ? InstrumentationHooks.guest.epochNanos() / 1_000_000
        : System.currentTimeMillis();
  }

  /** The source of {@code Instant.now()}. */
  @BytecodeAdvice(insteadOf = "jdk.internal.misc.VM.getNanoTimeAdjustment")
  public static long nanosSince(long epochSecond) {
    return InstrumentationHooks.isInGuest()
        ? InstrumentationHooks.guest.epochNanos() - epochSecond * 1_000_000_000
        : JdkInternals.nanosSince(epochSecond);
  }

  /**
   * The order of {@code Set.of} and {@code Map.of} is seeded from the clock unless this is nonzero.
   */
  @BytecodeAdvice(insteadOf = "jdk.internal.misc.CDS.getRandomSeedForDumping")
  public static long collectionOrderSeed() {
    return 0x5DEECE66DL;
  }
}
