package dev.faultline.outside;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a JDK call is rewritten, with the name of the corresponding hook in {@link
 * NondeterminismHooks}.
 */
enum JdkCallKind {
  /** The call is not changed. */
  NONE(""),
  /** A clock read; a hook is inserted before the call. */
  CLOCK("clock"),
  /** A use of unseeded randomness; a hook is inserted before the call. */
  RANDOMNESS("chance"),
  /** A sleep; a hook is inserted before the call. */
  SLEEP("sleep"),
  /** A thread start or task submission; a hook is inserted before the call. */
  THREAD("thread"),
  /** A call whose effect depends on its receiver; the hook gets the receiver. */
  RECEIVER("receiver"),
  /** A timeout on a future that may be complete; the hook gets the future. */
  DEADLINE("deadline"),
  /** A factory call; its result is wrapped, so that only a use of it is reported. */
  RESULT("watched"),
  /** A shuffle, which is replaced by a seeded one. */
  SHUFFLE("shuffle"),
  /** A constructor; an instrumented subclass is created, so that only a use is reported. */
  REPLACED("");

  private static final Map<String, JdkCallKind> METHODS =
      byMethod(
          Map.of(
              CLOCK,
              """
              java/lang/System.currentTimeMillis java/lang/System.nanoTime
              java/util/Calendar.getInstance
              """,
              RANDOMNESS,
              """
              java/lang/Math.random java/lang/StrictMath.random java/util/UUID.randomUUID
              java/util/concurrent/ThreadLocalRandom.current
              java/util/random/RandomGenerator.getDefault java/util/random/RandomGenerator.of
              """,
              SLEEP,
              """
              java/lang/Thread.sleep java/util/concurrent/TimeUnit.sleep
              java/util/concurrent/locks/LockSupport.park
              java/util/concurrent/locks/LockSupport.parkNanos
              java/util/concurrent/locks/LockSupport.parkUntil
              """,
              THREAD,
              """
              java/lang/Thread.startVirtualThread java/lang/Thread$Builder.start
              java/lang/Thread$Builder$OfPlatform.start java/lang/Thread$Builder$OfVirtual.start
              java/util/Timer.<init> java/util/Timer.schedule java/util/Timer.scheduleAtFixedRate
              java/util/concurrent/CompletableFuture.delayedExecutor
              """,
              RESULT,
              """
              java/time/Clock.system java/time/Clock.systemDefaultZone java/time/Clock.systemUTC
              java/time/Clock.tickMillis java/time/Clock.tickMinutes java/time/Clock.tickSeconds
              java/time/InstantSource.system
              java/security/SecureRandom.getInstance java/security/SecureRandom.getInstanceStrong
              """,
              DEADLINE,
              """
              java/util/concurrent/CompletableFuture.completeOnTimeout
              java/util/concurrent/CompletableFuture.orTimeout
              """));

  /** The actions for methods that are matched by owner, name and JVM descriptor. */
  private static final Map<String, JdkCallKind> SIGNATURES =
      byMethod(
          Map.of(
              CLOCK,
              """
              java/util/Date.<init>()V
              java/util/GregorianCalendar.<init>()V
              """,
              RANDOMNESS,
              """
              java/util/SplittableRandom.<init>()V
              """,
              SHUFFLE,
              "java/util/Collections.shuffle(Ljava/util/List;)V",
              REPLACED,
              """
              java/util/Random.<init>()V java/util/Random.<init>(J)V
              java/security/SecureRandom.<init>()V java/security/SecureRandom.<init>([B)V
              """));

  /** The actions for methods that are matched on any owner, because subtypes inherit them. */
  private static final Map<String, JdkCallKind> INHERITED =
      byMethod(
          Map.of(
              SLEEP,
              "wait()V wait(J)V wait(JI)V",
              RECEIVER,
              """
              start()V
              execute(Ljava/lang/Runnable;)V
              fork()Ljava/util/concurrent/ForkJoinTask;
              """));

  private final String hook;

  JdkCallKind(String hook) {
    this.hook = hook;
  }

  String hook() {
    return hook;
  }

  private static Map<String, JdkCallKind> byMethod(Map<JdkCallKind, String> methods) {
    Map<String, JdkCallKind> byMethod = new HashMap<>();
    methods.forEach((action, names) ->
        Arrays.stream(names.strip().split("\\s+")).forEach(name -> byMethod.put(name, action)));
    return Map.copyOf(byMethod);
  }

  /** Returns whether the hook needs the receiver to classify the call. */
  boolean needsReceiver() {
    return this == RECEIVER || this == DEADLINE;
  }

  /** Returns the action for a call. All names are in the internal form of class files. */
  static JdkCallKind of(String owner, String name, String descriptor) {
    @Nullable JdkCallKind known = METHODS.get(owner + "." + name);
    if (known == null) {
      known = SIGNATURES.get(owner + "." + name + descriptor);
    }
    if (known == null) {
      known = INHERITED.get(name + descriptor);
    }
    return known == null ? byRule(owner, name, descriptor) : known;
  }

  private static JdkCallKind byRule(String owner, String name, String descriptor) {
    if (owner.startsWith("java/time/") && name.equals("now")) {
      return descriptor.contains("Ljava/time/Clock;") ? NONE : CLOCK;
    }
    if (owner.startsWith("java/util/concurrent/Complet") && name.endsWith("Async")) {
      boolean isStatic = Set.of("supplyAsync", "runAsync").contains(name);
      return descriptor.contains("Executor;)") ? NONE : isStatic ? THREAD : RECEIVER;
    }
    if (isTask(name, descriptor)) {
      return RECEIVER;
    }
    return isParallel(owner, name, descriptor) ? RESULT : NONE;
  }

  /** Returns whether a method submits tasks to a JDK executor. */
  private static boolean isTask(String name, String descriptor) {
    return switch (name) {
      case "submit", "invoke" ->
          List.of(
                  "java/lang/Runnable",
                  "java/util/concurrent/Callable",
                  "java/util/concurrent/ForkJoinTask")
              .stream()
              .anyMatch(task -> descriptor.startsWith("(L" + task + ";"));
      case "invokeAll", "invokeAny" -> descriptor.startsWith("(Ljava/util/Collection;");
      case "schedule", "scheduleAtFixedRate", "scheduleWithFixedDelay" ->
          descriptor.contains("JLjava/util/concurrent/TimeUnit;)Ljava/util/concurrent/");
      default -> false;
    };
  }

  private static boolean isParallel(String owner, String name, String descriptor) {
    return switch (name) {
      case "parallelStream" -> descriptor.equals("()Ljava/util/stream/Stream;");
      case "parallel" -> owner.startsWith("java/util/stream/");
      default -> owner.equals("java/util/stream/StreamSupport");
    };
  }
}
