package dev.faultline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --watch} while the user edits scenarios and the files that they name. */
@Tag("system")
@Isolated("a change ends all worker JVMs of this JVM")
class WatchTest {
  private static final String SCENARIO =
      """
      name: edited
      duration: 2s
      system: { protocol: raft, nodes: 3 }
      network: { latency: 1ms }
      workload: { clients: 2, rate: 20/s }
      checks: [{ latency: { p50: "< 30ms" } }, { latency: { p50: "< 1h" } }]
      """;
  private static final String SLOWER = SCENARIO.replace("latency: 1ms", "latency: 20ms");

  @TempDir private Path folder;
  private Shell shell;
  private String file;
  private String out;

  @BeforeEach
  void open() throws IOException {
    shell = Shell.in(folder);
    file = folder.resolve("edited.yaml").toString();
    out = "--out=" + folder.resolve("out");
    save("edited.yaml", SCENARIO);
  }

  /** Replaces a file in one step, so that each edit starts exactly one run. */
  private void save(String name, String text) throws IOException {
    Files.move(shell.write(".saving", text), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  @Test
  void anEditGivesTheFilesOfASeparateCommandAndSaysWhatChanged() throws Exception {
    Path results = shell.results("edited", 1);
    List<String> names = List.of("report.html", "history.jsonl", "scenario.yaml", "latency.svg");
    List<String> watched;
    String second;
    try (RunningWatch watch = new RunningWatch(shell, "run", file, out)) {
      assertThat(watch.next()).startsWith("PASS  edited").doesNotContain("changed");
      save("edited.yaml", SLOWER);
      second = watch.next();
      watched = names.stream().map(results::resolve).map(Shell::read).toList();

      assertThat(watch.get("report.html").body()).asString(UTF_8).isEqualTo(watched.getFirst());
      assertThat(watch.stop()).isEqualTo(1);
    }
    Answer separate = shell.run("run", file, out);

    assertThat(second)
        .contains("faultline: edited.yaml changed\n")
        .contains(separate.out().substring(separate.out().indexOf('\n')))
        .containsPattern("changed +verdict +PASS → VIOLATION\n +check latency.p50 +held → broken\n")
        .containsPattern("p50 of successes +\\d\\.\\d+ ms → \\d{3} ms");
    assertThat(names.stream().map(results::resolve).map(Shell::read)).isEqualTo(watched);
  }

  @Test
  void aCheckThatCannotBeEvaluatedNoLongerCountsAsHeld() throws Exception {
    try (RunningWatch watch = new RunningWatch(shell, "run", file, "--no-files")) {
      watch.next();
      save("edited.yaml", SCENARIO.replace("duration: 2s", "duration: 1us"));

      assertThat(watch.next()).containsPattern("check latency.p50 +held → undecided\n");
    }
  }

  @Test
  void anErrorIsShownAndTheNextResultIsComparedWithTheLastOne() throws Exception {
    try (RunningWatch watch = new RunningWatch(shell, "run", file, "--no-files")) {
      watch.next();
      save("edited.yaml", SCENARIO.replace("duration", "duraton"));
      assertThat(watch.next()).contains("edited.yaml:2:1", "duration").doesNotContain("PASS");
      Files.delete(Path.of(file));
      assertThat(watch.next()).contains("there is no such file");
      save("edited.yaml", SCENARIO + "# a comment\n");

      assertThat(watch.next()).containsPattern("changed +none of the main figures");
      assertThat(watch.stop()).isZero();
    }
  }

  @Test
  void aDataFileIsWatchedEvenBeforeItExists() throws Exception {
    save("edited.yaml", SCENARIO.replace("1ms", "{ empirical: { file: rtt.csv, unit: ms } }"));
    try (RunningWatch watch = new RunningWatch(shell, "run", file, "--no-files")) {
      assertThat(watch.next()).contains("there is no file 'rtt.csv'");
      save("rtt.csv", "1\n2\n");
      assertThat(watch.next()).contains("rtt.csv changed", "PASS  edited", "2 files");
      save("rtt.csv", "20\n21\n");

      assertThat(watch.next()).contains("PASS → VIOLATION");
    }
  }

  @Test
  void aFurtherScenarioIsWatchedEvenBeforeItExists() throws Exception {
    String other = folder.resolve("other.yaml").toString();
    try (RunningWatch watch = new RunningWatch(shell, "compare", file, other, "--no-files")) {
      assertThat(watch.next()).contains("other.yaml: there is no such file");
      save("other.yaml", SCENARIO.replace("edited", "other"));

      assertThat(watch.next()).contains("other.yaml changed").doesNotContain("no such file");
    }
  }

  @Test
  void anArgumentFileIsReadOnce() throws Exception {
    Path arguments = shell.write("arguments", "--seed=7 --no-files");
    try (RunningWatch watch = new RunningWatch(shell, "run", file, "@" + arguments)) {
      watch.next();
      Files.delete(arguments);
      save("edited.yaml", SLOWER);

      assertThat(watch.next()).contains("VIOLATION  edited  seed 7");
    }
  }

  @Test
  void compareNamesTheRunOfEachChange() throws Exception {
    try (RunningWatch watch =
        new RunningWatch(shell, "compare", file, "--with", "network.latency=2ms", out)) {
      watch.next();
      save("edited.yaml", SLOWER);

      assertThat(watch.next())
          .containsPattern("changed +edited: verdict +PASS → VIOLATION")
          .doesNotContainPattern("2ms: verdict");
      assertThat(watch.get("report.html").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aSweepNamesThePointOfEachChangeAndServesItsPage() throws Exception {
    try (RunningWatch watch =
        new RunningWatch(shell, "sweep", file, "--vary", "workload.rate=10/s,20/s", out)) {
      watch.next();
      save("edited.yaml", SLOWER);

      assertThat(watch.next()).containsPattern("changed +10/s: checks +hold → .*latency.p50");
      assertThat(watch.get("report.html").body())
          .isEqualTo(Files.readAllBytes(folder.resolve("out/edited/sweep-rate/report.html")));
    }
  }

  @Test
  void aCampaignShowsWhichChecksBreakOrHoldAgain() throws Exception {
    String flawed = SCENARIO.replace("nodes: 3", "nodes: 3, flaw: R01");
    try (RunningWatch watch =
        new RunningWatch(
            shell,
            "fuzz",
            file,
            "--seeds=12",
            "--no-shrink",
            "--no-likelihood",
            "--no-canary",
            out)) {
      assertThat(watch.next()).contains("PASS  edited");
      assertThat(watch.get("report.html").body()).asString(UTF_8).contains("\"verdict\":\"PASS\"");
      save("edited.yaml", flawed);
      assertThat(watch.next())
          .contains("PASS → VIOLATION")
          .containsPattern("check raft/\\S+ +- → broken by");
      assertThat(watch.get("report.html").body())
          .asString(UTF_8)
          .contains("\"verdict\":\"VIOLATION\"");
      save("edited.yaml", SCENARIO);

      assertThat(watch.next()).containsPattern("check raft/\\S+ +broken by .* → -");
      assertThat(watch.get("report.html").body()).asString(UTF_8).contains("\"verdict\":\"PASS\"");
    }
  }

  @Test
  void theServerListensOnLoopbackAndRefusesOtherHostNamesAndFiles() throws Exception {
    try (RunningWatch watch = new RunningWatch(shell, "run", file, out)) {
      watch.next();

      assertThat(watch.address()).hasHost("127.0.0.1");
      assertThat(statusLine(watch, "GET /", "localhost:8000")).contains(" 200 ");
      assertThat(statusLine(watch, "HEAD /events", "localhost")).contains(" 200 ");
      assertThat(statusLine(watch, "POST /", "localhost")).contains(" 405 ");
      assertThat(statusLine(watch, "GET /report.html", "localhost.example.com")).contains(" 403 ");
      assertThat(statusLine(watch, "GET /result.json", "localhost")).contains(" 404 ");
      assertThat(statusLine(watch, "GET /../../../edited.yaml", "localhost")).contains(" 404 ");
    }
  }

  private static String statusLine(RunningWatch watch, String methodAndPath, String host)
      throws IOException {
    try (Socket socket = new Socket(watch.address().getHost(), watch.address().getPort())) {
      String request = methodAndPath + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .lines()
          .findFirst()
          .orElseThrow();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run --port=8000 | --port has no effect without --watch",
        "run --watch --port=70000 | --port: expected a number from 1 to 65535, got 70000",
        "run --watch --real=kafka | --watch cannot be combined with --real",
        "fuzz --watch --shard=1/2 | --watch cannot be combined with --shard",
        "compare --watch | expected 2 to",
        "run --watch --trace --no-files | --trace cannot be combined with --no-files"
      })
  void aWrongCommandLineEndsAtOnce(String words, String message) {
    Answer answer = shell.run((words + " " + file).split(" "));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).startsWith("faultline: " + message).hasLineCount(1);
    assertThat(answer.out()).isEmpty();
  }

  @Test
  void aMissingScenarioOrAPortInUseEndsAtOnce() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
      Answer port = shell.run("run", file, "--watch", "--port=" + taken.getLocalPort());
      Answer missing = shell.run("run", file + ".typo", "--watch");

      assertThat(port.code()).isEqualTo(64);
      assertThat(port.err()).contains("--port: cannot listen on port " + taken.getLocalPort());
      assertThat(missing.code()).isEqualTo(64);
      assertThat(missing.err()).contains("there is no such file").hasLineCount(1);
    }
  }
}
