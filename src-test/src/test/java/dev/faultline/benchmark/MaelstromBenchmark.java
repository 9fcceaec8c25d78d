package dev.faultline.benchmark;

import dev.faultline.runtimes.NodeRuntime;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints how many times faster than real time the nodes of each runtime are simulated, with three
 * servers and 20 requests a second. Only the time under load counts as simulated, whereas the cost
 * includes the start of the nodes, the wait for the final reads, and the checks.
 */
public final class MaelstromBenchmark {
  private static final int WARM_UP = 2;
  private static final int ROUNDS = 5;
  private static final int DEFAULT_SECONDS = 60;

  /** Linux's USER_HZ. */
  private static final double TICKS_PER_SECOND = 100;

  private MaelstromBenchmark() {}

  /** Takes the simulated seconds of a run, and the names of runtimes; by default all. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int seconds = arguments.length == 0 ? DEFAULT_SECONDS : Integer.parseInt(arguments[0]);
    List<NodeRuntime> named = Stream.of(arguments).skip(1).map(MaelstromBenchmark::named).toList();
    for (NodeRuntime runtime : named.isEmpty() ? List.of(NodeRuntime.values()) : named) {
      measure(runtime, seconds);
    }
  }

  private static NodeRuntime named(String name) {
    return Stream.of(NodeRuntime.values())
        .filter(runtime -> runtime.toString().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "expected one of " + List.of(NodeRuntime.values()) + ", got " + name));
  }

  private static void measure(NodeRuntime runtime, int seconds)
      throws IOException, InterruptedException {
    Scenario scenario = runtime.scenario("duration=" + seconds + "s");
    double[] wall = new double[ROUNDS];
    double[] cpu = new double[ROUNDS];
    for (int round = -WARM_UP; round < ROUNDS; round++) {
      double cpuBefore = cpuSecondsWithChildren();
      long start = System.nanoTime();
      Scenarios.runPassing(scenario.withSeed(WARM_UP + round + 1L));
      if (round >= 0) {
        wall[round] = (System.nanoTime() - start) / 1e9;
        cpu[round] = cpuSecondsWithChildren() - cpuBefore;
      }
    }
    double[] simulated = new double[ROUNDS];
    Arrays.fill(simulated, seconds);
    Meter.printRatio(runtime + ": simulated / wall", simulated, wall);
    Meter.printRatio(runtime + ": simulated / CPU", simulated, cpu);
  }

  /** Of all threads of this JVM, and of the nodes that have ended. */
  private static double cpuSecondsWithChildren() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    // The fields utime, stime, cutime and cstime of proc(5). The name before them may hold spaces.
    return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
            .skip(11)
            .limit(4)
            .mapToLong(Long::parseLong)
            .sum()
        / TICKS_PER_SECOND;
  }
}
