package dev.faultline.benchmark;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Runs the seeds of a campaign over programs that standard input lists, all in one worker. It
 * prints each fingerprint, which includes all bytes sent, and on standard error the time and the
 * worker's memory.
 */
public final class ProgramsBenchmark {
  private static final int RUNS_PER_REPORT = 50;

  private ProgramsBenchmark() {}

  /** Takes a scenario, a jar and any overrides. */
  public static void main(String[] arguments) throws IOException {
    Protocols protocols =
        Protocols.visibleTo(new URLClassLoader(new URL[] {Path.of(arguments[1]).toUri().toURL()}));
    Scenario base =
        new ScenarioLoader(protocols)
            .load(Path.of(arguments[0]), List.of(arguments).subList(2, arguments.length));
    int runs = 0;
    long began = System.nanoTime();
    for (String seed :
        new String(System.in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
      PreparedRun run =
          new Swarm(protocols).scenario(base, Long.parseLong(seed)).prepare(protocols);
      RunResult result =
          new Simulation(run.deployment(), run.settings(), Options.DEFAULT.withContents(true))
              .run();
      System.out.printf(Locale.ROOT, "%s %016x %d%n", seed, result.fingerprint(), result.events());
      if (++runs % RUNS_PER_REPORT == 0) {
        System.err.printf(
            Locale.ROOT,
            "%d runs: %.2f s each%n",
            runs,
            (System.nanoTime() - began) / 1e9 / RUNS_PER_REPORT);
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
          if (child.info().command().orElse("").endsWith("/java")) {
            reportMemory(child.pid());
          }
        }
        began = System.nanoTime();
      }
    }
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
