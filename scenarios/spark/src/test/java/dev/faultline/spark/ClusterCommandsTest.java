package dev.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.command.find.FuzzCommand;
import dev.faultline.cli.command.run.SweepCommand;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.spark.FragileProtocol.Mode;
import dev.faultline.spark.Project.Output;
import dev.faultline.spark.runtime.Driver;
import dev.faultline.spark.shared.RemoteTaskRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** The commands with real worker JVMs, and threads in place of Spark's tasks. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterCommandsTest {
  private static final int SEEDS = 12;

  @TempDir private Path folder;
  private Project project;

  /** The number of requests after which the cluster fails, or the user presses Ctrl-C. */
  private int failAfter = Integer.MAX_VALUE;

  private int interruptAfter = Integer.MAX_VALUE;
  private boolean failsToClose;
  private final AtomicInteger requests = new AtomicInteger();

  @BeforeEach
  void createProject() throws IOException {
    project = Project.in(folder);
  }

  private List<String> command(String name, Mode mode, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(List.of(name, project.scenario(mode).toString(), "--json"));
    words.addAll(
        List.of("--classpath=" + folder.resolve("classes"), "--out=" + folder.resolve("out")));
    words.addAll(name.equals("fuzz") ? List.of("--no-shrink", "--no-canary") : List.of());
    words.addAll(List.of(options));
    return words;
  }

  /** Returns the seeds that misbehave among the first ones. */
  private List<String> fragileSeeds(int seeds) throws IOException {
    JsonNode finding =
        onOneMachine(command("fuzz", Mode.THROWING, "--seeds=" + seeds))
            .campaign()
            .at("/findings/0");
    List<String> found = finding.at("/seeds").valueStream().map(JsonNode::asString).toList();
    assertThat(found).isNotEmpty().hasSize(finding.at("/count").asInt());
    return found;
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(
      strings = {"--stop-after=40 --strategy=pct", "--stop-after=1 --base-seed=" + Long.MAX_VALUE})
  void stopAfterGivesTheResultOfOneMachine(String options) throws IOException {
    List<String> command = command("fuzz", Mode.THROWING, options.split(" "));
    command.add("--seeds=1000000000");
    Output alone = onOneMachine(command);
    Map<String, String> expected = project.takeResults();

    Output output = onCluster(command);

    assertThat(output.withoutTimes()).as(output.err()).isEqualTo(alone.withoutTimes());
    assertThat(project.takeResults()).isEqualTo(expected);
    assertThat(output.code()).isOne();
  }

  @Test
  void aFatalSeedCountsTowardsStopAfter() throws IOException {
    List<String> command = command("fuzz", Mode.ALWAYS_EXITING, "--seeds=3", "--stop-after=1");

    assertThat(onCluster(command).campaign().at("/findings")).hasSize(1);
  }

  @Test
  void aTimeLimitCountsConsecutiveSeeds() throws IOException {
    JsonNode campaign = onCluster(command("fuzz", Mode.SOUND, "--time=2s")).campaign();

    assertThat(campaign.at("/end").asString()).isEqualTo("time-up");
    assertThat(campaign.at("/seeds/passed").asLong()).isPositive();
    assertThat(campaign.at("/notes").toString()).doesNotContain("consecutive");
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LOOPING  | 2s | hang  | never returned
          EXITING  | 2s | hang  | called System.exit
          HOARDING | 1m | crash | ran out of memory
          HALTING  | 1m | crash | its JVM ended with exit code 9
          """)
  void aFatalSeedIsReportedAndAllOthersAreCounted(
      Mode mode, String hangAfter, String kind, String message) throws IOException {
    List<String> fatal = fragileSeeds(SEEDS);

    Output output =
        onCluster(command("fuzz", mode, "--seeds=" + SEEDS, "--hang-after=" + hangAfter));

    JsonNode campaign = output.campaign();
    assertThat(campaign.at("/findings").valueStream().map(each -> each.at("/name").asString()))
        .containsExactlyElementsOf(fatal.stream().map(seed -> kind + "-seed-" + seed).toList());
    assertThat(campaign.at("/findings/0/message").asString()).contains(message);
    assertThat(campaign.at("/seeds/passed").asInt()).isEqualTo(SEEDS - fatal.size());
    assertThat(campaign.at("/verdict").asString()).isEqualTo("violation");
    assertThat(campaign.at("/again").asString()).contains("--seeds 1.." + SEEDS);
    assertThat(output.err()).contains(message);
    assertThat(output.code()).isOne();
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"fuzz", "sweep"})
  void aLeakThatNoSingleSeedRepeatsGivesNoPass(String name) throws IOException {
    assertThat(fragileSeeds(2 * SEEDS)).hasSizeGreaterThan(1);

    Output output = onCluster(command(name, Mode.LEAKING, "--seeds=" + 2 * SEEDS));

    assertThat(name.equals("fuzz") ? output.campaign().at("/doubts").toString() : output.err())
        .as(output.toString())
        .contains("ran out of memory", "did not recur");
    assertThat(output.code()).isEqualTo(70);
  }

  @Test
  void aClusterThatCannotBeClosedGetsOneLine() throws IOException {
    failsToClose = true;

    Output output = onCluster(command("fuzz", Mode.SOUND, "--seeds=1"));

    assertThat(output.err()).endsWith("cannot stop" + System.lineSeparator());
    assertThat(output.code()).isEqualTo(70);
  }

  @Tag("nightly")
  @Test
  void aCampaignEndsAfterTenFatalSeeds() throws IOException {
    List<String> command = command("fuzz", Mode.ALWAYS_EXITING, "--seeds=1000000");
    command.remove("--no-canary");

    Output output = onCluster(command);

    assertThat(output.campaign().at("/findings").size()).isEqualTo(10);
    assertThat(output.campaign().at("/notes").toString())
        .contains("giving up on the campaign after 10 seeds");
    assertThat(output.code()).as(output.err()).isOne();
  }

  @Test
  void aSweepReportsAFatalRunAndKeepsTheOthers() throws IOException {
    List<String> fatal = fragileSeeds(SEEDS);

    Output output = onCluster(command("sweep", Mode.EXITING, "--seeds=" + SEEDS));

    fatal.forEach(seed ->
        assertThat(output.err())
            .contains("seed " + seed + " called System.exit", "--seed " + seed));
    assertThat(Files.readString(folder.resolve("out/exiting/sweep/runs.journal")).strip())
        .hasLineCount(SEEDS - fatal.size());
    assertThat(output.code()).isOne();
  }

  @Test
  void aSweepResumesAndNeedsNoFiles() throws IOException {
    List<String> command = command("sweep", Mode.THROWING, "--seeds=" + SEEDS);
    command.remove("--json");
    onOneMachine(command("sweep", Mode.THROWING, "--seeds=2"));

    assertThat(onCluster(command).out()).containsPattern("reused +2 runs");
    command.add("--no-files");
    Output output = onCluster(command);
    assertThat(output.out()).isEqualTo(onOneMachine(command).out());
    assertThat(output.err()).contains("a run violated an invariant: faultline run ");
    assertThat(output.code()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fuzz", "sweep"})
  void aClusterThatFailsLeavesTheResultsSoFarAndNoPass(String name) throws IOException {
    failAfter = 8;

    Output output = onCluster(command(name, Mode.SOUND, "--seeds=10000"));

    assertThat(output.out()).isNotEmpty().doesNotContain("\"pass\"");
    assertThat(output.err()).endsWith("faultline: the cluster is gone" + System.lineSeparator());
    assertThat(output.code()).isEqualTo(70);
  }

  @Test
  void anInterruptedCampaignIsUndecided() throws IOException {
    interruptAfter = 8;

    Output output = onCluster(command("fuzz", Mode.SOUND, "--seeds=1000000000"));

    assertThat(output.campaign().at("/end").asString()).isEqualTo("interrupted");
    assertThat(output.code()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fuzz  | --shard=1/2         | --shard cannot be used on a cluster
          sweep | --shard=1/2         | --shard cannot be used on a cluster
          fuzz  | --strategy=coverage | its seeds depend on earlier ones
          fuzz  | --seeds=0           | expected at least one seed
          run   | --seed=1            | expected the command fuzz or sweep
          """)
  void badInputGetsOneLineAndStartsNothing(String name, String option, String message)
      throws IOException {
    onCluster(command(name, Mode.SOUND, option)).assertOneLine(64, message);

    assertThat(requests).hasValue(0);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  private Output onCluster(List<String> command) throws IOException {
    Path scratch = Files.createTempDirectory(folder, "cluster");
    ThreadTasks tasks = new ThreadTasks(scratch.resolve("data"));
    return run(environment ->
        Driver.executeAndClose(tasks, scratch, environment, command.toArray(String[]::new)));
  }

  private Output onOneMachine(List<String> command) {
    return run(environment -> {
      Object subcommand =
          command.getFirst().equals("fuzz")
              ? new FuzzCommand(environment, Optional.empty())
              : new SweepCommand(environment, Optional.empty());
      return new CommandLine(subcommand)
          .setCaseInsensitiveEnumValuesAllowed(true)
          .execute(command.stream().skip(1).toArray(String[]::new));
    });
  }

  private Output run(Function<CliEnvironment, Integer> command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    InterruptHandler interruption =
        new InterruptHandler() {
          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            return requests.get() > interruptAfter;
          }
        };
    int code =
        command.apply(
            new CliEnvironment(
                InputStream.nullInputStream(),
                new PrintWriter(out),
                new PrintWriter(err),
                new TerminalStyle(false, true),
                false,
                Optional.empty(),
                folder,
                "faultline",
                "9.9",
                Map.of(VerbosityOptions.VARIABLE, "1"),
                interruption,
                CommandListener.NONE));
    return new Output(code, out.toString(), err.toString());
  }

  /** One executor with two slots. */
  private final class ThreadTasks implements RemoteTaskRunner {
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final AtomicInteger cancellations = new AtomicInteger();
    private final WorkerPool workers;

    ThreadTasks(Path data) {
      workers =
          new WorkerPool(
              System.getProperty("java.class.path"), List.of(LocalSpark.QUICK.split(" ")), data);
    }

    @Override
    public void connect() {}

    @Override
    public void ship(Path zip) throws IOException {
      workers.unpack(zip);
    }

    @Override
    public int slots() throws IOException {
      if (requests.get() > failAfter) {
        throw new IOException("the cluster is gone");
      }
      return 2;
    }

    @Override
    public void submit(List<Request> all, BiConsumer<Integer, Reply> replies) {
      int before = cancellations.get();
      requests.addAndGet(all.size());
      IntStream.range(0, all.size())
          .forEach(i -> threads.execute(() -> replies.accept(i, run(all.get(i), before))));
    }

    private Reply run(Request request, int before) {
      try {
        BooleanSupplier cancelled = () -> cancellations.get() > before;
        return cancelled.getAsBoolean()
            ? new Reply(Status.FAILED, "cancelled")
            : workers.run(request, cancelled);
      } catch (IOException e) {
        return new Reply(Status.FAILED, e.getMessage());
      }
    }

    @Override
    public void cancelAll() {
      cancellations.incrementAndGet();
    }

    @Override
    public void close() {
      threads.close();
      workers.close();
      if (failsToClose) {
        throw new IllegalStateException("cannot stop");
      }
    }
  }
}
