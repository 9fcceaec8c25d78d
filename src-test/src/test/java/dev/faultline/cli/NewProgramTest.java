package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess.Done;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The project that {@code new program} generates, and the reports of programs. */
@Tag("system")
class NewProgramTest {
  private static final String BUG = "--set=system.config.properties.skipFsync=true";
  private static final String DEADLOCK =
      """
      public class Deadlock {
        public static void main(String[] args) {
          new Thread(() -> lock(30, "a", "b"), "flusher").start();
          lock(30, "b", "a");
        }

        static void lock(int depth, Object first, Object second) {
          if (depth > 0) {
            lock(depth - 1, first, second);
          }
          synchronized (first) {
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
            System.out.println("waiting for " + second);
            synchronized (second) {}
          }
        }
      }
      """;

  @TempDir private static Path folder;

  @BeforeAll
  static void generate() throws IOException {
    assertThat(InProcess.run("new", "program", path("store")).exit()).isZero();
    Files.writeString(folder.resolve("store/src/main/java/Deadlock.java"), DEADLOCK);
    // The server compiles without Faultline.
    compile("store/src/main", path("store"));
    compile("store/src/test", System.getProperty("java.class.path"));
  }

  @Test
  void itsJUnitTestsPass() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader original = thread.getContextClassLoader();
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    try (var loader =
        new URLClassLoader(new URL[] {folder.resolve("store").toUri().toURL()}, original)) {
      thread.setContextClassLoader(loader);
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(loader, "com.example.store.StoreTest"))
                  .enableImplicitConfigurationParameters(false)
                  .build(),
              results);
    } finally {
      thread.setContextClassLoader(original);
    }
    assertThat(results.getSummary().getFailures()).map(each -> each.getException()).isEmpty();
    assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(2);
  }

  @Test
  void itPassesACampaign() {
    Done campaign = run("fuzz", "--seeds=2", "--jobs=1", "--out", path("campaign"));

    assertThat(campaign.exit()).as(campaign.output()).isZero();
  }

  @Test
  void thePlantedBugIsExplained() {
    assertThat(run("explain", BUG).output())
        .containsSubsequence(
            "n1 received data containing",
            "no fsync completed before its crash",
            "n1 crashes, losing",
            "not synced",
            "From the log of n1",
            "* crashed, losing",
            "| recovered")
        .doesNotContain("warning");
  }

  @Test
  void aFailureShowsItsRequestsAndHasTheLogs() throws IOException {
    assertThat(run("explain", BUG).output())
        .containsPattern("c\\d to n1, about \\S+ P\\w+ /k\\d+ -> 200 OK");
    assertThat(run("trace", BUG, "--from=1s", "--to=2s").output())
        .containsPattern("c\\d sends Data\\[connection \\d+: GET /k\\d+] to n1")
        .containsPattern("c\\d handles Data\\[connection \\d+: HTTP GET -> 200 OK] from n1")
        .doesNotContain("HTTP/1.1");

    String[] campaign = {BUG, "--seeds=4", "--jobs=1", "--no-shrink", "--out", path("failing")};
    assertThat(run("fuzz", campaign).exit()).isOne();
    try (Stream<Path> files = Files.walk(folder.resolve("failing"))) {
      Path failure = files.filter(file -> file.endsWith("found.yaml")).findFirst().orElseThrow();
      assertThat(failure.resolveSibling("logs/n1.log")).content().contains("listening on port");
    }
  }

  @Test
  void aRunAndAWhatIfReplayWriteLogs() throws IOException {
    Done run = run("run", "--out", path("run"));
    assertThat(run.exit()).as(run.output()).isZero();
    assertThat(folder.resolve("run/store/seed-1/report.html"))
        .content()
        .contains("\"nodeLogs\":\"");
    assertThat(folder.resolve("run/store/seed-1/logs/n1.log"))
        .content()
        .containsSubsequence(
            "0.000000 n1 * started",
            "n1 | listening on port 8080",
            "3.000000 n1 * crashed",
            "3.500000 n1 * started",
            "5.000000 n1 * was killed");

    InProcess.run(
        "replay", path("run/store/seed-1"), BUG, "-cp", path("store"), "--out", path("what-if"));
    try (Stream<Path> files = Files.walk(folder.resolve("what-if"))) {
      assertThat(files.filter(file -> file.endsWith("logs/n1.log"))).hasSize(2);
    }
  }

  @Test
  void aDeadlockShowsEveryFrameOfEveryThread() {
    String main = "--set=system.config.main=Deadlock";
    String explanation = run("explain", main).output();

    for (String output : List.of(explanation, run("run", main, "--no-files").output())) {
      assertThat(output).contains("thread \"main\"", "thread \"flusher\"");
      assertThat(output.lines().filter(line -> line.contains("at Deadlock.lock("))).hasSize(62);
    }
    assertThat(explanation)
        .containsSubsequence("wait for each other", "| waiting for a", "* failed: program/deadlock")
        .doesNotContain("throws", "crashed", "timer");
  }

  private static Done run(String command, String... options) {
    Stream<String> common =
        Stream.of(command, path("store/scenarios/crashes.yaml"), "-cp", path("store"));
    return InProcess.run(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
  }

  private static void compile(String sources, String classPath) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", path("store")));
    try (Stream<Path> files = Files.walk(folder.resolve(sources))) {
      files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }
}
