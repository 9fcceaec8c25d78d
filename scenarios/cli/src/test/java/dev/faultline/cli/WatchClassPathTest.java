package dev.faultline.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.outside.DisposableClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --watch} while the user rebuilds a protocol or a program. */
@Tag("system")
@Isolated("a change ends all worker JVMs of this JVM")
public class WatchClassPathTest {
  /** What the edited protocols have reported, by the folder of their test. */
  private static final Map<String, BlockingQueue<Call>> CALLS = new ConcurrentHashMap<>();

  private static final String HANDLER = "Durable fact = new Durable(version);";

  private record Call(WeakReference<ClassLoader> loader, Thread thread) {}

  @TempDir private Path folder;
  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  private Shell shell;
  private Path source;
  private String template;
  private Path jar;

  /** Is called by the edited protocol. */
  public static void report(String test, Class<?> caller) {
    CALLS
        .get(test)
        .add(new Call(new WeakReference<>(caller.getClassLoader()), Thread.currentThread()));
  }

  @BeforeEach
  void createProtocol() throws IOException {
    shell = Shell.in(folder);
    shell.run("new", "protocol", folder.resolve("mine").toString());
    source = folder.resolve("mine/src/mine/Mine.java");
    template = Files.readString(source);
    jar = folder.resolve("mine.jar");
    CALLS.put(test(), calls);
  }

  @AfterEach
  void forgetCalls() {
    CALLS.remove(test());
  }

  private String test() {
    return folder.getFileName().toString();
  }

  /** Returns a statement that reports its first execution in each class loader. */
  private String reportOnce() {
    return "if (!reported) { reported = true; %s.report(\"%s\", Mine.class); }"
        .formatted(getClass().getName(), test());
  }

  /** Builds the protocol with more code in the server's handler. */
  private void build(String code) throws IOException {
    assertThat(template).contains(HANDLER);
    Files.writeString(
        source,
        template
            .replace(HANDLER, HANDLER + code)
            .replace("public Mine()", "static boolean reported; public Mine()"));
    compileIntoJar(source, folder.resolve("mine/classes"));
  }

  /** Replaces the jar in one step, so that each build starts exactly one run. */
  private void compileIntoJar(Path file, Path classes) throws IOException {
    Path next = folder.resolve("next.jar");
    tool(
        "javac",
        "-proc:none",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        classes.toString(),
        file.toString());
    tool("jar", "cf", next.toString(), "-C", classes.toString(), ".");
    Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private RunningWatch watch(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add(1, folder.resolve("mine/mine.yaml").toString());
    arguments.addAll(
        List.of("--classpath", jar.toString(), "--out", folder.resolve("out").toString()));
    return new RunningWatch(shell, arguments.toArray(String[]::new));
  }

  private Call nextCall() throws InterruptedException {
    Call call = calls.poll(RunningWatch.TIMEOUT_SECONDS, SECONDS);
    assertThat(call).isNotNull();
    return call;
  }

  private static void assertEnds(Thread thread) throws InterruptedException {
    assertThat(thread.join(Duration.ofSeconds(RunningWatch.TIMEOUT_SECONDS))).isTrue();
  }

  @Test
  void eachRunHasTheCurrentClassesAndUnloadsThoseBefore() throws Exception {
    String failing = reportOnce() + "if (version == 7) throw new IllegalStateException(\"%s\");";
    build(reportOnce());
    try (RunningWatch watch = watch("run")) {
      assertThat(watch.next()).contains("PASS  mine");
      build(failing.formatted("one edit"));
      assertThat(watch.next())
          .contains("mine.jar changed", "one edit", "PASS → VIOLATION")
          .containsPattern("check \\S+ +- → broken")
          .containsPattern("simulated +10 s → .*, stopped early");
      // The JDK's caches may refer to the classes that were the last to pass, or to fail.
      build(failing.formatted("another edit"));
      assertThat(watch.next()).contains("another edit");
      build(reportOnce());
      assertThat(watch.next()).contains("VIOLATION → PASS");
      List<Call> earlier = List.of(nextCall(), nextCall());
      System.gc();

      assertThat(earlier).allMatch(call -> call.loader().refersTo(null));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"run", "compare --with=network.loss=2%", "sweep", "fuzz --seeds=4 --no-canary"})
  void aRebuildStopsAnEndlessLoopAndLeavesNoFailure(String command) throws Exception {
    build(reportOnce() + "for (int i = 0; version >= 0; i++) {}");
    try (RunningWatch watch = watch((command + " --hang-after=1h").split(" "))) {
      Thread looping = nextCall().thread();
      build("");

      assertThat(watch.next())
          .contains("mine.jar changed; cancelled the run")
          .doesNotContain("VIOLATION", "error", "interrupted");
      assertEnds(looping);
      assertThat(watch.stop()).isZero();
    }
  }

  @Test
  void aHungRunPrintsNoVerdictWhenItsLoopIsStopped() throws Exception {
    build(reportOnce() + "for (int i = 0; version >= 0; i++) {}");
    try (RunningWatch watch = watch("run", "--hang-after=1s", "--no-files")) {
      assertThat(watch.next()).contains("never returned").doesNotContain("checkOpen");
      assertEnds(nextCall().thread());
      build("");

      assertThat(watch.next()).contains("PASS  mine").doesNotContain("VIOLATION");
    }
  }

  @Test
  void aTruncatedClassIsBadInput() throws Exception {
    build("");
    Path classes = folder.resolve("mine/classes");
    Files.write(classes.resolve("mine/Mine.class"), new byte[0]);

    Shell.Answer answer =
        shell.run("run", folder.resolve("mine/mine.yaml").toString(), "-cp", classes.toString());

    assertThat(answer.err()).contains("mine/Mine.class is truncated or damaged").hasLineCount(1);
    assertThat(answer.code()).isEqualTo(64);
  }

  @Test
  void aRebuiltJarWithoutClassesHasItsNewResources() throws Exception {
    for (String text : List.of("one", "another")) {
      Path next = folder.resolve("next.jar");
      Path resources = shell.write("resources/a.txt", text).getParent();
      tool("jar", "cf", next.toString(), "-C", resources.toString(), ".");
      Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
      URL[] roots = {jar.toUri().toURL()};
      try (DisposableClassLoader loader =
              new DisposableClassLoader(roots, getClass().getClassLoader());
          InputStream resource = loader.getResource("a.txt").openStream()) {
        assertThat(resource).hasContent(text);
      }
    }
  }

  @Test
  void anEditCancelsALongRunAndEndsItsSimulation() throws Exception {
    Path scenario = folder.resolve("mine/mine.yaml");
    String text = Files.readString(scenario);
    Files.writeString(scenario, text.replace("duration: 10s", "duration: 2000h\nhistory: summary"));
    build(reportOnce());
    try (RunningWatch watch = watch("run")) {
      Thread simulating = nextCall().thread();
      Files.move(shell.write("next", text), scenario, StandardCopyOption.ATOMIC_MOVE);

      assertThat(watch.next()).contains("mine.yaml changed; cancelled the run", "10 s simulated");
      assertEnds(simulating);
    }
  }

  private void buildProgram(int number) throws IOException {
    String program =
        """
        public class Main {
          public static void main(String[] arguments) throws Exception {
            System.out.println("build %d");
            Thread.sleep(100_000);
          }
        }
        """;
    compileIntoJar(shell.write("Main.java", program.formatted(number)), folder.resolve("program"));
  }

  @Test
  void aProgramThatWasRebuiltWhileItsScenarioHadAnErrorRunsInNewWorkers() throws Exception {
    String text =
        """
        duration: 1s
        system: { protocol: program, nodes: 1, config: { main: Main, classpath: [mine.jar] } }
        """;
    Path scenario = shell.write("program.yaml", text);
    buildProgram(1);
    try (RunningWatch watch =
        new RunningWatch(shell, "run", scenario.toString(), "--out=" + shell.file("out"))) {
      watch.next();
      Files.move(shell.write("next", "{"), scenario, StandardCopyOption.ATOMIC_MOVE);
      watch.next();
      buildProgram(2);
      Files.move(shell.write("next", text), scenario, StandardCopyOption.ATOMIC_MOVE);
      watch.next();

      assertThat(shell.results("program", 1).resolve("logs/n1.log")).content().contains("build 2");
    }
  }

  @Test
  void aRebuiltProgramRunsInNewWorkers() throws Exception {
    Path scenario =
        shell.write(
            "program.yaml",
            "duration: 1s\nsystem: { protocol: program, nodes: 1, config: { main: Main } }\n");
    Path log = shell.results("program", 1).resolve("logs/n1.log");
    buildProgram(1);
    try (RunningWatch watch =
        new RunningWatch(
            shell,
            "run",
            scenario.toString(),
            "-cp",
            jar.toString(),
            "--out=" + shell.file("out"))) {
      watch.next();
      assertThat(log).content().contains("build 1");
      buildProgram(2);
      watch.next();

      assertThat(log).content().contains("build 2");
    }
  }
}
