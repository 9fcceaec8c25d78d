package dev.faultline.benchmark;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.capability.CodeProfiler;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the seeds of a campaign over programs in one worker, or repeats their stored scenarios in
 * reverse order and without profiling. It prints each fingerprint, which includes all bytes sent,
 * and on standard error any violation, the CPU time and the worker's memory.
 */
public final class ProgramsBenchmark {
  private static final int RUNS_PER_REPORT = 25;
  private static final Options WITH_CONTENTS = Options.DEFAULT.withContents(true);

  private final Protocols protocols;
  private final Path folder;
  private int runs;
  private long events;
  private Duration reportedCpu = Duration.ZERO;

  private ProgramsBenchmark(Protocols protocols, Path folder) {
    this.protocols = protocols;
    this.folder = folder;
  }

  /**
   * Takes {@code campaign} or {@code repeat}, a folder for the scenarios, the number of seeds, a
   * scenario, a jar and any overrides.
   */
  public static void main(String[] arguments) throws IOException {
    Protocols protocols =
        Protocols.visibleTo(new URLClassLoader(new URL[] {Path.of(arguments[4]).toUri().toURL()}));
    ProgramsBenchmark benchmark =
        new ProgramsBenchmark(protocols, Files.createDirectories(Path.of(arguments[1])));
    int seeds = Integer.parseInt(arguments[2]);
    if (arguments[0].equals("repeat")) {
      benchmark.repeat(seeds);
    } else {
      List<String> overrides = List.of(arguments).subList(5, arguments.length);
      benchmark.campaign(
          new ScenarioLoader(protocols).load(Path.of(arguments[3]), overrides), seeds);
    }
  }

  private void campaign(Scenario base, int seeds) throws IOException {
    Strategy strategy = Search.RANDOM.over(new Swarm(protocols).scenarios(base));
    for (int seed = 1; seed <= seeds; seed++) {
      Strategy.Trial trial = strategy.next(seed);
      Scenario scenario = trial.scenario();
      Files.writeString(
          file(seed), new ScenarioWriter(protocols).print(scenario, Optional.empty()));
      SimulationFactory factory = factory(scenario);
      FactCounts census = new FactCounts(factory.prepared().deployment().sometimes());
      RunResult result =
          factory.start(WITH_CONTENTS, List.of(census, new CodeProfiler(census.code()))).run();
      strategy.learn(trial, new SeedRun(scenario, result, census));
      result
          .violations()
          .forEach(each ->
              System.err.println(
                  "seed " + scenario.seed() + ": " + each.check() + ": " + each.message()));
      report(seed, result);
    }
  }

  private void repeat(int seeds) throws IOException {
    for (int seed = seeds; seed >= 1; seed--) {
      Scenario scenario = new ScenarioLoader(protocols).load(file(seed), List.of());
      report(seed, factory(scenario).start(WITH_CONTENTS).run());
    }
  }

  private SimulationFactory factory(Scenario scenario) {
    return new SimulationFactory(scenario, protocols, SimulationStartListener.NONE);
  }

  private Path file(int seed) {
    return folder.resolve(seed + ".yaml");
  }

  private void report(int seed, RunResult result) throws IOException {
    System.out.printf(Locale.ROOT, "%d %016x %d%n", seed, result.fingerprint(), result.events());
    events += result.events();
    if (++runs % RUNS_PER_REPORT != 0) {
      return;
    }
    List<ProcessHandle> workers =
        ProcessHandle.current()
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("/java"))
            .toList();
    Duration cpu = cpuWith(workers);
    System.err.printf(
        Locale.ROOT,
        "%d runs: %.2f CPU s and %d events each%n",
        runs,
        cpu.minus(reportedCpu).toMillis() / 1000.0 / RUNS_PER_REPORT,
        events / RUNS_PER_REPORT);
    for (ProcessHandle worker : workers) {
      reportMemory(worker.pid());
    }
    events = 0;
    reportedCpu = cpuWith(workers);
  }

  private static Duration cpuWith(List<ProcessHandle> workers) {
    return Stream.concat(Stream.of(ProcessHandle.current()), workers.stream())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static void reportMemory(long pid) throws IOException {
    // The histogram follows a full collection, and ends with the total number of objects and bytes.
    Process histogram =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/jcmd",
                Long.toString(pid),
                "GC.class_histogram")
            .start();
    long heapBytes =
        Long.parseLong(
            histogram
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .toList()
                .getLast()
                .split(" +")[2]);
    long residentKib =
        Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
            .filter(line -> line.startsWith("VmRSS"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .sum();
    System.err.printf(
        Locale.ROOT,
        "  worker %d: %d MiB of live heap, %d MiB resident%n",
        pid,
        heapBytes >> 20,
        residentKib >> 10);
  }
}
