package dev.faultline.outside;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of a call into the JDK when a class is rewritten; its {@link Outside} method has the
 * name that comes with it.
 */
enum Treatment {
  /** It stays as it is. */
  NONE(""),
  /** Announced before: it reads the clock. */
  CLOCK("clock"),
  /** Announced before: it draws chance. */
  CHANCE("chance"),
  /** Announced before: it sleeps. */
  SLEEP("sleep"),
  /** Announced before: it starts a thread, or hands work to one. */
  THREAD("thread"),
  /** Announced with its receiver, on which it depends what the call does. */
  RECEIVER("receiver"),
  /** The same, of a future that may be done. */
  DEADLINE("deadline"),
  /** It gives something that may never be used: what comes back is watched in its place. */
  RESULT("watched"),
  /** Our method takes its place. */
  SHUFFLE("shuffle"),
  /** Something is made that may never be used: a class of ours is made in its place. */
  REPLACED("");

  private static final Map<String, Treatment> METHODS =
      byMethod(
          Map.of(
              CLOCK,
              """
              java/lang/System.currentTimeMillis java/lang/System.nanoTime
              java/util/Calendar.getInstance
              """,
              CHANCE,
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

  /** Only with exactly these arguments. */
  private static final Map<String, Treatment> SIGNATURES =
      byMethod(
          Map.of(
              CLOCK,
              """
              java/util/Date.<init>()V
              java/util/GregorianCalendar.<init>()V
              """,
              CHANCE,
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

  /** Whoever's method it seems to be: subclasses and interfaces lead to those of the JDK. */
  private static final Map<String, Treatment> INHERITED =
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

  Treatment(String hook) {
    this.hook = hook;
  }

  /** The method of {@link Outside}. */
  String hook() {
    return hook;
  }

  private static Map<String, Treatment> byMethod(Map<Treatment, String> methods) {
    Map<String, Treatment> byMethod = new HashMap<>();
    methods.forEach((treatment, names) ->
        Arrays.stream(names.strip().split("\\s+")).forEach(name -> byMethod.put(name, treatment)));
    return Map.copyOf(byMethod);
  }

  /** Does it take a look at the receiver to say what a call does? */
  boolean isUpToReceiver() {
    return this == RECEIVER || this == DEADLINE;
  }

  /** What becomes of a call. All names are those of class files. */
  static Treatment of(String owner, String name, String descriptor) {
    @Nullable Treatment known = METHODS.get(owner + "." + name);
    if (known == null) {
      known = SIGNATURES.get(owner + "." + name + descriptor);
    }
    if (known == null) {
      known = INHERITED.get(name + descriptor);
    }
    return known == null ? byRule(owner, name, descriptor) : known;
  }

  private static Treatment byRule(String owner, String name, String descriptor) {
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

  /** Is it a method by which executors of the JDK take tasks? */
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
