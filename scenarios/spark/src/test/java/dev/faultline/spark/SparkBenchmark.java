package dev.faultline.spark;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures campaigns on a standalone cluster of two workers with one core each; see the README. */
public final class SparkBenchmark {
  private static final Pattern WALL = Pattern.compile("\"wallMillis\" ?: (\\d+)");
  private static final Pattern PROGRESS = Pattern.compile("progress: tiny: ([0-9 ]+) of");
  private static final Pattern HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
  private static final int RANGES = 400;

  /** What spark-submit gives a driver. */
  private static final String DEFAULT_OPTIONS = "-Xmx1g";

  /** The length of a range in a long campaign. */
  private static final double RANGE_SECONDS = 10;

  /** Seeds that cost as little as possible. */
  private static final String TINY =
      """
      duration: 1ms
      recovery: false
      system: { protocol: raft, nodes: 1 }
      fuzz: { keep: [system, network, disk, clocks, workload, faults, checks], faults: [] }
      """;

  private final Path folder;
  private final LocalSpark spark;

  private SparkBenchmark(Path folder, LocalSpark spark) {
    this.folder = folder;
    this.spark = spark;
  }

  /** Takes an empty folder, the name of a measurement, and optionally its number of seeds. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    Optional<Long> seeds = Stream.of(arguments).skip(2).map(Long::valueOf).findFirst();
    try (LocalSpark spark = new LocalSpark(folder)) {
      spark.startWorker();
      spark.startWorker();
      SparkBenchmark benchmark = new SparkBenchmark(folder, spark);
      switch (arguments[1]) {
        case "throughput" -> benchmark.throughput(seeds.orElse(4_000L));
        case "overhead" -> benchmark.overhead();
        case "memory" -> benchmark.memory(seeds.orElse(1_000_000L));
        default -> throw new IllegalArgumentException("expected throughput, overhead or memory");
      }
    }
  }

  /** Runs the same campaign three times in one command, and compares the last one. */
  private void throughput(long seeds) throws Exception {
    String raft =
        Files.readString(LocalSpark.ROOT.resolve("scenarios/library/raft/minority-partition.yaml"))
            .replaceFirst("(?m)^name: .*", "");
    List<String> command = campaigns(raft, seeds, "first", "second", "third");
    List<String> local = new ArrayList<>(List.of(LocalSpark.ROOT.resolve("faultline").toString()));
    local.addAll(command);
    // With a time limit, the launcher tunes the JVM for a long campaign, like the workers.
    local.addAll(List.of("--jobs=2", "--time=24h"));
    List<Long> alone = wallMillis(new ProcessBuilder(local).directory(folder.toFile()));
    List<Long> cluster = wallMillis(submit(DEFAULT_OPTIONS, command));
    System.out.printf(Locale.ROOT, "--jobs 2:    %s ms for %d seeds each%n", alone, seeds);
    System.out.printf(Locale.ROOT, "two workers: %s ms%n", cluster);
    System.out.printf(
        Locale.ROOT,
        "after warm-up: %.0f %% of --jobs 2%n",
        100.0 * alone.getLast() / cluster.getLast());
  }

  /** Runs four campaigns in ranges of one tiny seed, and measures the CPU time of the third. */
  private void overhead() throws Exception {
    List<String> command = campaigns(TINY, RANGES, "first", "second", "third", "fourth");
    Process driver = start(DEFAULT_OPTIONS + " -Dfaultline.spark.maxRangeSize=1", command);
    awaitLine(driver, "progress: second:");
    printHeap(driver, RANGES + " ranges");
    awaitLine(driver, "progress: third:");
    long inDriver = -cpuNanos(Stream.of(driver.toHandle()));
    long inAll = -cpuNanos(ProcessHandle.current().descendants());
    awaitLine(driver, "progress: fourth:");
    inDriver += cpuNanos(Stream.of(driver.toHandle()));
    inAll += cpuNanos(ProcessHandle.current().descendants());
    printHeap(driver, 3 * RANGES + " ranges");
    LocalSpark.kill(driver);
    System.out.printf(
        Locale.ROOT,
        "CPU time for each range: %.1f ms in the driver, %.1f ms in the executor and its worker%n",
        inDriver / 1e6 / RANGES,
        (inAll - inDriver) / 1e6 / RANGES);
    System.out.printf(
        Locale.ROOT,
        "assuming ranges of %.0f s, no failing seeds, no network delay, and the same cost for each range on any cluster:%n",
        RANGE_SECONDS);
    for (int cores : new int[] {100, 1_000}) {
      double rangesPerSecond = cores / RANGE_SECONDS;
      System.out.printf(
          Locale.ROOT,
          "computed for %d cores: %.0f ranges/s, %.2f cores of the driver, %.1f %% of the executors for seeds%n",
          cores,
          rangesPerSecond,
          rangesPerSecond * inDriver / 1e9 / RANGES,
          100 * RANGE_SECONDS / (RANGE_SECONDS + (inAll - inDriver) / 1e9 / RANGES));
    }
  }

  /** Passes on the driver's log up to a line with this text. */
  private static void awaitLine(Process driver, String text) throws IOException {
    BufferedReader log = driver.errorReader();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      System.err.println(line);
      if (line.contains(text)) {
        return;
      }
    }
    throw new IllegalStateException("the driver ended before it printed '" + text + "'");
  }

  private static long cpuNanos(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(each -> each.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  /** Prints the driver's live heap at each line of progress. */
  private void memory(long seeds) throws Exception {
    Process driver = start(LocalSpark.QUICK, campaigns(TINY, seeds, "tiny"));
    BufferedReader log = driver.errorReader();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      Matcher progress = PROGRESS.matcher(line);
      if (progress.find()) {
        printHeap(driver, progress.group(1) + " seeds");
      } else {
        System.out.println(line);
      }
    }
  }

  /** Prints the size of the driver's heap after a full collection, unless it has ended. */
  private static void printHeap(Process driver, String when) throws IOException {
    String jcmd = LocalSpark.JDK.resolve("bin/jcmd").toString();
    Matcher heap =
        HEAP.matcher(
            output(new ProcessBuilder(jcmd, Long.toString(driver.pid()), "GC.class_histogram")));
    if (heap.find()) {
      System.out.printf(
          Locale.ROOT,
          "after %s: %.1f MB live in the driver%n",
          when,
          Long.parseLong(heap.group(1)) / 1e6);
    }
  }

  private List<String> campaigns(String scenario, long seeds, String... names) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("fuzz", "--seeds=" + seeds, "--no-canary", "--json"));
    for (String name : names) {
      command.add(Files.writeString(folder.resolve(name + ".yaml"), scenario).toString());
    }
    return command;
  }

  /** Discards the report, which would block the driver once it has filled the pipe. */
  private Process start(String driverOptions, List<String> command) throws IOException {
    return submit(driverOptions, command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
  }

  private ProcessBuilder submit(String driverOptions, List<String> command) throws IOException {
    return LocalSpark.submit(
        LocalSpark.JDK, folder, spark.url(), driverOptions, List.of(), command);
  }

  private static List<Long> wallMillis(ProcessBuilder command) throws IOException {
    return WALL.matcher(output(command))
        .results()
        .map(each -> Long.valueOf(each.group(1)))
        .toList();
  }

  private static String output(ProcessBuilder command) throws IOException {
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
