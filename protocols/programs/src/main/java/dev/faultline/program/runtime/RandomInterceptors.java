package dev.faultline.program.runtime;

import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.SimulatedKernel;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Seeds all of the JDK's random generators from the run's seed. */
public final class RandomInterceptors {

  private static final String NATIVE = "sun.security.provider.NativePRNG$RandomIO.";
  private static final String SEEDS = "sun.security.provider.SeedGenerator.";
  private static final String LOCAL = "java.util.concurrent.ThreadLocalRandom.";
  private static final int SHA1_BYTES = 20;

  /** Without its first package, because libraries also shade it. */
  private static final String BYTE_BUDDY_NAMES = ".bytebuddy.utility.RandomString";

  private final SimulatedKernel kernel;
  private final Map<String, SplittableRandom> nameSeeds = new HashMap<>();

  public RandomInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /**
   * Byte Buddy puts random strings into the names of classes and their members, and a loader can be
   * reused only if its generated classes repeat. So these strings depend on neither the run's seed
   * nor the time. They still differ within a process, which is all that Byte Buddy needs.
   */
  @InterceptsJdkMethod("java.util.Random.seedUniquifier")
  long seedUniquifier() {
    if (!isCalledByByteBuddy()) {
      return seed();
    }
    SplittableRandom seeds =
        nameSeeds.computeIfAbsent(caller(), name -> new SplittableRandom(name.hashCode()));
    // Random's constructor applies the same XOR, which cancels this one.
    return seeds.nextLong() ^ kernel.timers().nanoTime();
  }

  @InterceptsJdkMethod("jdk.internal.util.random.RandomSupport.initialSeed")
  long seed() {
    return ofCaller().nextLong();
  }

  @PerProcessStatic({
    LOCAL + "seeder",
    "java.util.SplittableRandom.defaultGen",
    "jdk.internal.random.L128X1024MixRandom.defaultGen",
    "jdk.internal.random.L128X128MixRandom.defaultGen",
    "jdk.internal.random.L128X256MixRandom.defaultGen",
    "jdk.internal.random.L32X64MixRandom.defaultGen",
    "jdk.internal.random.L64X1024MixRandom.defaultGen",
    "jdk.internal.random.L64X128MixRandom.defaultGen",
    "jdk.internal.random.L64X128StarStarRandom.defaultGen",
    "jdk.internal.random.L64X256MixRandom.defaultGen",
    "jdk.internal.random.Xoroshiro128PlusPlus.defaultGen",
    "jdk.internal.random.Xoshiro256PlusPlus.DEFAULT_GEN"
  })
  AtomicLong seeder() {
    return new AtomicLong(kernel.random("seeders").nextLong());
  }

  @PerProcessStatic(LOCAL + "probeGenerator")
  AtomicInteger probes() {
    return new AtomicInteger();
  }

  @InterceptsJdkMethod(NATIVE + "implNextBytes")
  void nextBytes(Object source, byte[] bytes) {
    fill(bytes);
  }

  @InterceptsJdkMethod(NATIVE + "implGenerateSeed")
  byte[] generateSeed(@Nullable Object source, int length) {
    byte[] bytes = new byte[length];
    fill(bytes);
    return bytes;
  }

  /** The original writes to the real /dev/random. */
  @InterceptsJdkMethod(NATIVE + "implSetSeed")
  void addEntropy() {}

  @InterceptsJdkMethod(SEEDS + "generateSeed")
  void fill(byte[] bytes) {
    ofCaller().nextBytes(bytes);
  }

  @InterceptsJdkMethod(SEEDS + "getSystemEntropy")
  byte[] systemEntropy() {
    return generateSeed(null, SHA1_BYTES);
  }

  /**
   * Each class has its own generator, so that what the JDK draws only once changes no other draw.
   */
  private SplittableRandom ofCaller() {
    return kernel.random(caller());
  }

  private static String caller() {
    return firstOnStack(name -> !name.contains("Random") && !name.contains("PRNG"));
  }

  private static boolean isCalledByByteBuddy() {
    return firstOnStack(name -> !name.equals("java.util.Random")).endsWith(BYTE_BUDDY_NAMES);
  }

  /** Returns the name of the innermost matching class that is not the simulator's. */
  private static String firstOnStack(Predicate<String> matches) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .filter(name -> !name.startsWith("dev.faultline.program.") && matches.test(name))
                .findFirst())
        .orElse("");
  }
}
