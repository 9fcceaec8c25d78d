package dev.faultline.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a library calls inside a handler is a finding that names the call, or it is harmless. */
class EscapesTest {
  private static final String CLOCK = "reads the real clock";
  private static final String CHANCE = "uses unseeded randomness";
  private static final String THREAD = "starts a thread";
  private static final String SLEEP = "sleeps";

  private static final String FIXED_POOL = "Executors.newFixedThreadPool(1).submit(() -> 1);";

  /**
   * Code of a library.
   *
   * @param deed what it does, and after a colon the call that is named; empty when it is harmless
   */
  record Code(String java, String deed) {
    static Code harmless(String java) {
      return new Code(java, "");
    }

    @Override
    public String toString() {
      return java;
    }
  }

  private static final List<Code> CODES =
      List.of(
          new Code("System.nanoTime();", CLOCK + ": System.nanoTime()"),
          new Code("System.currentTimeMillis();", CLOCK + ": System.currentTimeMillis()"),
          new Code("Instant.now();", CLOCK + ": Instant.now()"),
          new Code("LocalDate.now(ZoneOffset.UTC);", CLOCK + ": LocalDate.now()"),
          new Code("LocalDateTime.now();", CLOCK + ": LocalDateTime.now()"),
          new Code("new Date();", CLOCK + ": new Date()"),
          new Code("Calendar.getInstance();", CLOCK + ": Calendar.getInstance()"),
          new Code("Clock.systemUTC().millis();", CLOCK + ": Clock.millis()"),
          new Code("Instant.now(Clock.systemUTC());", CLOCK + ": Instant.now()"),
          new Code("InstantSource.system().instant();", CLOCK + ": Clock.instant()"),
          new Code("WALL_CLOCK.instant();", CLOCK + ": Clock.instant()"),
          new Code(
              "LongSupplier s = System::nanoTime; s.getAsLong();", CLOCK + ": System.nanoTime()"),
          new Code(
              "LongSupplier s = (LongSupplier & RandomAccess) System::nanoTime; s.getAsLong();",
              CLOCK + ": System.nanoTime()"),
          new Code("Supplier<Date> s = Date::new; s.get();", CLOCK + ": new Date()"),
          new Code(
              "Supplier<Clock> s = Clock::systemUTC; s.get().millis();",
              CLOCK + ": Clock.millis()"),
          new Code("Math.random();", CHANCE + ": Math.random()"),
          new Code("new Random().nextInt(5);", CHANCE + ": Random.nextInt()"),
          new Code("DICE.nextInt(5);", CHANCE + ": Random.nextInt()"),
          new Code("new Dice().nextInt(6);", CHANCE + ": Random.nextInt()"),
          new Code(
              "Supplier<Random> s = Random::new; s.get().nextLong();",
              CHANCE + ": Random.nextLong()"),
          new Code(
              "ThreadLocalRandom.current().nextInt();", CHANCE + ": ThreadLocalRandom.current()"),
          new Code("new SplittableRandom().nextInt();", CHANCE + ": new SplittableRandom()"),
          new Code("new SecureRandom().nextInt();", CHANCE + ": Random.nextInt()"),
          new Code(
              "SecureRandom.getInstance(\"SHA1PRNG\").nextInt();", CHANCE + ": Random.nextInt()"),
          new Code("UUID.randomUUID();", CHANCE + ": UUID.randomUUID()"),
          new Code("new Thread(() -> {}).start();", THREAD + ": Thread.start()"),
          new Code("new Worker().start();", THREAD + ": Library.Worker.start()"),
          new Code(
              "Consumer<Thread> c = Thread::start; c.accept(new Thread());",
              THREAD + ": Thread.start()"),
          new Code(
              "Thread.startVirtualThread(() -> {});", THREAD + ": Thread.startVirtualThread()"),
          new Code(
              "Thread.ofVirtual().start(() -> {});", THREAD + ": Thread.Builder.OfVirtual.start()"),
          new Code("new Timer();", THREAD + ": new Timer()"),
          new Code(FIXED_POOL, THREAD + ": ExecutorService.submit()"),
          new Code(
              "Executors.newSingleThreadExecutor().execute(() -> {});",
              THREAD + ": Executors.DelegatedExecutorService.execute()"),
          new Code("POOL.execute(() -> {});", THREAD + ": Executor.execute()"),
          new Code(
              "Consumer<Runnable> c = POOL::execute; c.accept(() -> {});",
              THREAD + ": Executor.execute()"),
          new Code(
              "Executors.newScheduledThreadPool(1).schedule(() -> {}, 1, TimeUnit.DAYS);",
              THREAD + ": ScheduledExecutorService.schedule()"),
          new Code(
              "ForkJoinPool.commonPool().invoke(new Task());", THREAD + ": ForkJoinPool.invoke()"),
          new Code("new Task().fork();", THREAD + ": Library.Task.fork()"),
          new Code(
              "CompletableFuture.supplyAsync(() -> 1);",
              THREAD + ": CompletableFuture.supplyAsync()"),
          new Code(
              "CompletableFuture.completedFuture(1).thenAcceptAsync(i -> {});",
              THREAD + ": CompletableFuture.thenAcceptAsync()"),
          new Code(
              "new CompletableFuture<>().orTimeout(1, TimeUnit.DAYS);",
              THREAD + ": CompletableFuture.orTimeout()"),
          new Code(
              "new ExecutorCompletionService<>(Executors.newFixedThreadPool(1)).submit(() -> 1);",
              THREAD + ": ExecutorCompletionService.submit()"),
          new Code("Thread.sleep(1);", SLEEP + ": Thread.sleep()"),
          new Code("TimeUnit.MILLISECONDS.sleep(1);", SLEEP + ": TimeUnit.sleep()"),
          new Code("LockSupport.parkNanos(1);", SLEEP + ": LockSupport.parkNanos()"),
          new Code("synchronized (POOL) { POOL.wait(1); }", SLEEP + ": Object.wait()"),
          Code.harmless("if (DICE == null) { System.nanoTime(); }"),
          Code.harmless("LongSupplier never = System::nanoTime;"),
          Code.harmless("Library.copy((Supplier<Date> & java.io.Serializable) Date::new);"),
          Code.harmless("Clock.systemUTC().getZone();"),
          Code.harmless("Clock.fixed(Instant.EPOCH, ZoneOffset.UTC).millis();"),
          Code.harmless("new Date(0).getTime();"),
          Code.harmless("new Random();"),
          Code.harmless("new Random(7).nextInt();"),
          Code.harmless("new SecureRandom();"),
          Code.harmless("new Thread(() -> {});"),
          Code.harmless("Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));"),
          Code.harmless("Executors.newFixedThreadPool(1).shutdown();"),
          Code.harmless("new Engine().start();"),
          Code.harmless("Runnable r = Starter::start; r.run();"),
          Code.harmless("new Direct().execute(() -> {});"),
          Code.harmless("CompletableFuture.completedFuture(1).thenAccept(i -> {});"),
          Code.harmless("CompletableFuture.completedFuture(1).orTimeout(1, TimeUnit.DAYS);"),
          Code.harmless("Collections.shuffle(new ArrayList<>(List.of(1, 2, 3)));"),
          Code.harmless("List.of(1, 2, 3).parallelStream().forEach(i -> {});"),
          Code.harmless("IntStream.range(0, 99).parallel().sum();"),
          Code.harmless("new HashMap<>(Map.of(1, 2)).keySet().hashCode();"),
          Code.harmless("Initialized.touch();"),
          Code.harmless("Metrics.tick();"),
          Code.harmless("org.slf4j.Logging.log(\"\");"),
          Code.harmless(
              "org.slf4j.Logging.log(new Object() { public String toString() { return \"\" +"
                  + " System.nanoTime(); } });"));

  /** What else stands in the library: the code comes after it, each on a line of its own. */
  private static final String LIBRARY =
      """
      package org.lib;
      import java.security.*; import java.time.*; import java.util.*; import java.util.concurrent.*;
      import java.util.concurrent.locks.*; import java.util.function.*; import java.util.stream.*;
      public class Library {
        static final Clock WALL_CLOCK = Clock.systemUTC();
        static final Random DICE = new Random();
        static final Executor POOL = pool();
        static Executor pool() {
          ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(1, task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
          });
          pool.prestartAllCoreThreads();
          return pool;
        }
        static class Dice extends Random {}
        static class Worker extends Thread {}
        static class Task extends RecursiveAction { protected void compute() {} }
        static class Metrics { static void tick() { System.nanoTime(); } }
        static class Starter { static void start() {} }
        static class Engine { void start() {} }
        static class Direct implements Executor { public void execute(Runnable task) { task.run(); } }
        static class Initialized {
          static final long START = System.nanoTime();
          static void touch() {}
        }
        static void copy(Object object) throws Exception {
          var bytes = new java.io.ByteArrayOutputStream();
          new java.io.ObjectOutputStream(bytes).writeObject(object);
          new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(bytes.toByteArray())) {
            protected Class<?> resolveClass(java.io.ObjectStreamClass type) throws ClassNotFoundException {
              return Class.forName(type.getName(), false, Library.class.getClassLoader());
            }
          }.readObject();
        }
        public static void call(int which) throws Exception {
          switch (which) {
      """;

  private static final String LOGGING =
      """
      package org.slf4j;
      public class Logging {
        public static void log(Object what) {
          String line = System.currentTimeMillis() + " " + what;
          Thread writer = new Thread(() -> {});
          writer.start();
        }
      }
      """;

  @TempDir private static Path folder;
  private static InstrumentingClassLoader loader;
  private static Protocols protocols;

  @BeforeAll
  static void compile() throws IOException {
    String cases =
        IntStream.range(0, CODES.size())
            .mapToObj(i -> "case " + i + ": { " + CODES.get(i).java() + " break; }\n")
            .collect(Collectors.joining());
    Guest.compile(
        folder,
        Map.of("org/lib/Library.java", LIBRARY + cases + "}}}", "org/slf4j/Logging.java", LOGGING));
    Path harmless = folder.resolve("META-INF/faultline/harmless");
    Files.createDirectories(harmless.getParent());
    Files.writeString(harmless, "# for charts\n\norg.lib.Library$Metrics. # all of it\n");
    loader =
        new InstrumentingClassLoader(
            new URL[] {folder.toUri().toURL()}, EscapesTest.class.getClassLoader());
    protocols = Protocols.visibleTo(loader);
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  static Stream<Code> codes() {
    return CODES.stream();
  }

  @ParameterizedTest
  @MethodSource("codes")
  void isFoundOnceWithItsCallOrIsHarmless(Code code) {
    int which = CODES.indexOf(code);
    RunResult result = Guest.run(protocols, which);

    if (code.deed().isEmpty()) {
      assertThat(result.violations()).isEmpty();
      return;
    }
    long line = LIBRARY.lines().count() + which + 1;
    String call =
        code.deed().replace(": ", ": org.lib.Library.call (Library.java:" + line + ") calls ");
    assertThat(result.violations()).extracting(Violation::message).containsExactly("n1 " + call);
    assertThat(result.violations().getFirst().event()).isEqualTo(2);
    assertThat(result.violations().getFirst().stack().orElseThrow().lines().skip(1).findFirst())
        .hasValue("  at org.lib.Library.call(Library.java:" + line + ")");
    assertThat(Guest.run(protocols, which).violations()).isEqualTo(result.violations());
  }

  /** As in tests with JUnit that do without the agent. */
  @Test
  void threadsOfTheJdkAreFoundInClassesAsTheyWereWritten() throws IOException {
    try (URLClassLoader plain = new URLClassLoader(loader.getURLs(), loader.getParent())) {
      int which = codes().map(Code::java).toList().indexOf(FIXED_POOL);

      assertThat(Guest.run(Protocols.visibleTo(plain), which).violations())
          .extracting(Violation::message)
          .singleElement(STRING)
          .startsWith("n1 starts a thread: org.lib.Library.call (Library.java:")
          .endsWith(" calls AbstractExecutorService.submit()");
    }
  }
}
