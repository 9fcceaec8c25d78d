package dev.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.spark.Project.Output;
import dev.faultline.spark.shared.ZipArchives;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged jar under Spark's own launcher, against the same command on one machine. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SparkSubmitTest {
  private static final List<String> QUICK =
      List.of(
          "spark.executor.extraJavaOptions=" + LocalSpark.QUICK,
          "spark.faultline.javaOptions=" + LocalSpark.QUICK);

  /** What the JVM and Spark's launcher print before they call the application. */
  private static final Pattern BEFORE_MAIN =
      Pattern.compile("\\A(WARNING: .*\\R|.* WARN NativeCodeLoader: .*\\R)*");

  @TempDir private static Path machines;
  private static LocalSpark spark;

  @TempDir private Path folder;
  private Project project;
  private final List<Process> started = new ArrayList<>();

  @BeforeAll
  static void startCluster() throws IOException {
    spark = new LocalSpark(machines);
    spark.startWorker();
    ZipArchives.unpack(LocalSpark.JAR, "faultline/", machines.resolve("faultline"));
  }

  @AfterAll
  static void stopCluster() {
    spark.close();
  }

  @BeforeEach
  void createProject() throws IOException {
    project = Project.in(folder);
  }

  @AfterEach
  void stopProcesses() {
    started.forEach(LocalSpark::kill);
  }

  /** The paths are relative, so an executor cannot open the driver's files. */
  private List<String> fuzz(FragileProtocol.Mode mode, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("fuzz", project.scenario(mode).getFileName().toString()));
    words.addAll(
        List.of(
            "--classpath=classes" + File.pathSeparator + "libraries.jar", "--out=out", "--json"));
    words.addAll(List.of(options));
    return words;
  }

  @Tag("nightly")
  @Test
  void aCampaignIsThatOfOneMachineAlthoughAWorkerIsKilled() throws Exception {
    List<String> command = fuzz(FragileProtocol.Mode.THROWING, "--seeds=500", "--hang-after=1m");
    Output alone = onOneMachine(command);
    Map<String, String> expected = project.takeResults();
    Process second = spark.startWorker();
    started.add(second);

    Process driver;
    try (ServerSocket pauses = LocalSpark.listen()) {
      String pause = " -D" + FragileProtocol.PAUSE_PORT + "=" + pauses.getLocalPort();
      driver =
          submit(spark.url(), command, "spark.faultline.javaOptions=" + LocalSpark.QUICK + pause);
      killInTheMiddleOfARange(second, pauses);
    }
    Output output = await(driver);

    assertThat(output.withoutTimes()).as(output.err()).isEqualTo(alone.withoutTimes());
    assertThat(project.takeResults()).isEqualTo(expected);
    assertThat(output.code()).isEqualTo(alone.code()).isOne();
    assertThat(expected.keySet()).anyMatch(name -> name.endsWith("minimal.yaml"));
    assertThat(output.err()).contains("progress: throwing: ", " failed: ");
    assertThat(folder.resolve("tmp")).isDirectoryNotContaining("glob:**/faultline-spark-*");
  }

  /** Keeps the other worker paused meanwhile, so that it cannot finish the campaign alone. */
  private static void killInTheMiddleOfARange(Process worker, ServerSocket pauses)
      throws IOException {
    List<Socket> paused = new ArrayList<>();
    while (worker.isAlive()) {
      paused.add(pauses.accept());
      long pid = new DataInputStream(paused.getLast().getInputStream()).readLong();
      if (worker.descendants().anyMatch(process -> process.pid() == pid)) {
        LocalSpark.kill(worker);
      }
    }
    for (Socket socket : paused) {
      socket.close();
    }
  }

  @Tag("nightly")
  @Test
  void aSweepOfALibraryScenarioIsThatOfOneMachine() throws Exception {
    // Without -v, the lines of progress depend on the time taken.
    List<String> command =
        List.of(
            "sweep",
            "raft/leader-crashes",
            "--vary=system.nodes=3,5",
            "--jobs=1",
            "--out=out",
            "-v");
    Output alone = onOneMachine(command);
    Map<String, String> expected = project.takeResults();

    Output output = await(submit(spark.url(), command));

    assertThat(output).isEqualTo(alone);
    assertThat(project.takeResults())
        .isEqualTo(expected)
        .containsKey("raft-leader-crashes/sweep-nodes/goodput.png");
  }

  @Tag("nightly")
  @Test
  void aRangeWhoseExecutorIsLostIsRepeatedAndBlamesNoSeed() throws Exception {
    List<String> command =
        fuzz(FragileProtocol.Mode.SOUND, "--seeds=40", "--no-canary", "--hang-after=1m");
    Process driver;
    try (ServerSocket pauses = LocalSpark.listen()) {
      String pause = " -D" + FragileProtocol.PAUSE_PORT + "=" + pauses.getLocalPort();
      driver =
          submit(
              spark.url(),
              command,
              "spark.task.maxFailures=1",
              "spark.faultline.javaOptions=" + LocalSpark.QUICK + pause);
      try (Socket paused = pauses.accept()) {
        long pid = new DataInputStream(paused.getInputStream()).readLong();
        ProcessHandle worker = ProcessHandle.of(pid).orElseThrow();
        worker.parent().orElseThrow().destroyForcibly();
        assertThat(paused.getInputStream().read())
            .as("a worker ends with its executor")
            .isEqualTo(-1);
      }
    }
    Output output = await(driver);

    assertThat(output.err()).contains("repeating the range", "its executor was lost");
    assertThat(output.campaign().at("/seeds/passed").asLong()).isEqualTo(40);
    assertThat(output.code()).isZero();
  }

  @Test
  void aMasterThatDoesNotAnswerGetsOneLine() throws Exception {
    try (ServerSocket silent = LocalSpark.listen()) {
      String master = "spark://" + LocalSpark.HOST + ":" + silent.getLocalPort();
      new OutputFiles(note -> {})
          .write(folder.resolve("fuzz.xml"), "<testsuites/>", ChecksumComment.JUNIT_XML);
      List<String> command = List.of("fuzz", "raft/calm", "--out=out", "--junit-xml=fuzz.xml");

      await(submit(master, command, "spark.faultline.timeout=5s"))
          .assertOneLine(70, master + " did not answer within 5 s");
    }
    assertThat(folder.resolve("out")).doesNotExist();
    assertThat(folder.resolve("fuzz.xml")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"spark.faultline.timeout=soon", "spark.faultline.timeuot=1m"})
  void aBadSettingGetsOneLine(String setting) throws Exception {
    await(submit("local", List.of("fuzz", "raft/calm"), setting))
        .assertOneLine(64, setting.split("=")[0] + ": expected");
  }

  @Test
  void aJdkThatIsTooOldGetsOneLine() throws Exception {
    assertThatThrownBy(
            () -> UnpackedInstallation.requireJdk(Runtime.Version.parse("17.0.15"), "an executor"))
        .hasMessageStartingWith("needs a JDK 21 or newer; an executor has 17.");
    try (DataInputStream code =
        new DataInputStream(SparkMain.class.getResourceAsStream("SparkMain.class"))) {
      assertThat(code.readLong() & 0xffff).as("the class file version of Java 17").isEqualTo(61);
    }
  }

  @Tag("nightly")
  @Test
  void aDriverOrExecutorOnJdk17GetsOneLine() throws Exception {
    // Not every machine has such a JDK.
    for (Path old : jdk17().stream().toList()) {
      List<String> command = List.of("fuzz", "raft/calm", "--out=out");
      await(start(LocalSpark.submit(old, folder, "local", LocalSpark.QUICK, List.of(), command)))
          .assertOneLine(70, "needs a JDK 21 or newer; the driver has 17");
      await(submit(spark.url(), command, "spark.executorEnv.JAVA_HOME=" + old))
          .assertOneLine(70, "needs a JDK 21 or newer; an executor has 17");
    }
  }

  private static Optional<Path> jdk17() throws IOException {
    Path installed = Path.of("/usr/lib/jvm");
    try (Stream<Path> all = Files.isDirectory(installed) ? Files.list(installed) : Stream.empty()) {
      return all.filter(jdk -> jdk.getFileName().toString().contains("-17-"))
          .filter(jdk -> Files.isExecutable(jdk.resolve("bin/java")))
          .findFirst();
    }
  }

  private Process submit(String master, List<String> command, String... settings)
      throws IOException {
    List<String> all = Stream.concat(QUICK.stream(), Stream.of(settings)).toList();
    return start(LocalSpark.submit(LocalSpark.JDK, folder, master, LocalSpark.QUICK, all, command));
  }

  private Output onOneMachine(List<String> command) throws Exception {
    Path faultline = machines.resolve("faultline");
    List<String> words = new ArrayList<>(List.of(LocalSpark.JDK.resolve("bin/java").toString()));
    words.addAll(List.of(LocalSpark.QUICK.split(" ")));
    words.add("-Dfaultline.library=" + faultline.resolve("library"));
    words.addAll(
        List.of("-cp", faultline.resolve("lib") + File.separator + "*", "dev.faultline.cli.Main"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
    builder.environment().remove("GITHUB_ACTIONS");
    return await(start(builder));
  }

  private Process start(ProcessBuilder builder) throws IOException {
    builder.redirectOutput(folder.resolve("stdout").toFile());
    builder.redirectError(folder.resolve("stderr").toFile());
    started.add(builder.start());
    return started.getLast();
  }

  private Output await(Process process) throws Exception {
    int code = process.waitFor();
    String err = Files.readString(folder.resolve("stderr"));
    return new Output(
        code,
        Files.readString(folder.resolve("stdout")),
        BEFORE_MAIN.matcher(err).replaceFirst(""));
  }
}
